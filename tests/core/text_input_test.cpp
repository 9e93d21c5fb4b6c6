// UTF-8 reads the same with a mark and with CRLF, whole or line by line; anything else is named.
#include "core/base/text_input.hpp"

#include <array>
#include <catch2/catch.hpp>
#include <sstream>

#include "core/base/rng.hpp"

namespace {

std::string by_lines(const std::string& bytes) {
  using Line = core::TextInput::Line;
  std::istringstream in{bytes};
  core::TextInput input{in};
  std::string text, line;
  for (Line read = input.read_line(line, 100); read != Line::none; read = input.read_line(line, 100))
    text += line + (read == Line::whole ? "\n" : "");
  return text;
}

std::string flaw(std::string_view bytes) {
  const std::optional<core::TextFlaw> found = core::flaw_in(core::plain_lines(std::string{bytes}));
  return found ? std::to_string(found->line) + ": " + found->what : "";
}

}  // namespace

TEST_CASE("text reads the same with a mark and with CRLF, also across the pieces in which it is read") {
  core::Rng rng{53};
  for (int round = 0; round < 50; ++round) {
    const char* const line_end = std::array{"\n", "\r\n", "\r\r\n"}[rng.below(3)];
    std::string saved = rng.below(2) == 0 ? "\uFEFF" : "", expected;
    for (std::uint64_t left = rng.below(30'000); left > 0; --left) {
      const char* const piece = std::array{"a", "ä", "€", "😀", " ", "\n"}[left % 20 == 0 ? 5 : rng.below(6)];
      saved += *piece == '\n' ? line_end : piece;
      expected += piece;
    }
    CAPTURE(round);
    REQUIRE((core::plain_lines(saved) == expected));
    REQUIRE((by_lines(saved) == expected));
    REQUIRE(flaw(saved).empty());
  }
}

TEST_CASE("other encodings and line ends are named, with their line") {
  using namespace std::string_view_literals;
  CHECK(flaw("\xFF\xFEx\0"sv) == std::string{"1: "} + core::kNotUtf8);
  CHECK(flaw("x\0\r\0\n\0"sv) == std::string{"1: "} + core::kNotUtf8);
  CHECK(flaw("a\r\nZo\xEB\r\n") == std::string{"2: "} + core::kNotUtf8);
  CHECK(flaw("a\nb\rc\r") == std::string{"2: "} + core::kLoneReturn);
}

TEST_CASE("a line that is too long is not read to its end") {
  std::istringstream in{"short\r\n" + std::string(1 << 20, 'x')};
  core::TextInput input{in};
  std::string line;
  CHECK(input.read_line(line, 100) == core::TextInput::Line::whole);
  CHECK(line == "short");
  CHECK(input.read_line(line, 100) == core::TextInput::Line::too_long);
  CHECK(in.tellg() < 100'000);
}
