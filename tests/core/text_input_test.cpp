// However a text was saved, and however it arrives, it reads the same.
#include "core/base/text_input.hpp"

#include <array>
#include <catch2/catch.hpp>
#include <sstream>

#include "core/base/rng.hpp"

namespace {

struct SavedCharacter {
  std::string_view utf8;
  std::u16string_view utf16;
  char32_t point;
};

constexpr std::array<SavedCharacter, 6> kSavedCharacters{{{"a", u"a", U'a'},
                                                          {"ä", u"ä", U'ä'},
                                                          {"€", u"€", U'€'},
                                                          {"😀", u"😀", U'😀'},
                                                          {"ഊ", u"ഊ", U'ഊ'},  // its bytes are CR and LF
                                                          {" ", u" ", U' '}}};

struct SavedText {
  std::size_t unit;
  bool big_endian;
  std::string bytes{};

  void add(const SavedCharacter& character) {
    if (unit == 1) bytes += character.utf8;
    if (unit == 4) add_unit(character.point);
    if (unit == 2)
      for (const char16_t half : character.utf16) add_unit(half);
  }
  void add_unit(char32_t value) {
    for (std::size_t i = 0; i < unit; ++i) bytes += static_cast<char>(value >> 8 * (big_endian ? unit - 1 - i : i));
  }
};

}  // namespace

TEST_CASE("text reads the same in every encoding, with every line end, and cut anywhere") {
  core::Rng rng{53};
  for (int round = 0; round < 2'000; ++round) {
    SavedText saved{.unit = std::size_t{1} << rng.below(3), .big_endian = rng.below(2) == 0};
    const std::string_view line_end = std::array{"\n", "\r\n", "\r"}[rng.below(3)];
    if (rng.below(2) == 0) saved.add({"\uFEFF", u"\uFEFF", U'\uFEFF'});
    saved.add(kSavedCharacters[0]);
    std::string expected = "a";
    for (std::uint64_t left = rng.below(20); left > 0; --left) {
      const std::uint64_t choice = rng.below(kSavedCharacters.size() + 2);
      if (choice < kSavedCharacters.size())
        saved.add(kSavedCharacters[choice]);
      else
        for (const char c : line_end) saved.add_unit(static_cast<char32_t>(c));
      expected += choice < kSavedCharacters.size() ? kSavedCharacters[choice].utf8 : "\n";
    }
    core::TextDecoder decoder;
    std::string text;
    for (std::size_t at = 0, size = 0; at < saved.bytes.size(); at += size)
      decoder.add(std::string_view{saved.bytes}.substr(at, size = 1 + rng.below(5)), text);
    decoder.finish(text);
    CAPTURE(round, saved.unit, saved.big_endian);
    REQUIRE(text == expected);
  }
}

TEST_CASE("broken UTF-16 does not become valid text") {
  using namespace std::string_view_literals;
  CHECK(core::decoded_text("\xFF\xFEx\0y"sv) == "x\xFF");
  CHECK(core::decoded_text("\xFF\xFEx\0\x3D\xD8y\0"sv) == "x\xFFy");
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
