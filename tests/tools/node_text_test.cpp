// The text that passes between a user's node and its host, against the JSON library.
#include <bellwether/node.hpp>
#include <catch2/catch.hpp>

#include "sim/judge/operations/wire.hpp"
#include "tools/programs/hosted/hosted_object.hpp"

namespace {

using Texts = std::vector<std::string>;

Texts odd_texts() {
  Texts texts{"", "n1", "a \"b\" c\\", "\t\n\x01\x7f", "Zürich"};
  for (std::size_t size = 110; size < 130; ++size) texts.emplace_back(size, '"');  // around the writer's first room
  texts.emplace_back(100'000, 'x');
  return texts;
}

}  // namespace

TEST_CASE("a line for a node is what the JSON library would write") {
  const core::Json body{{"type", "read"}, {"key", "a\"b"}};
  for (const std::string& name : odd_texts()) {
    const core::Json line{{"id", 7}, {"src", name}, {"dest", name + "2"}, {"body", body}};
    CHECK(tools::write_line(7, name, name + "2", body) == line.dump());
  }
}

TEST_CASE("a node writes valid JSON of any text, and reads it back") {
  const Texts texts = odd_texts();
  for (const std::string& text : texts) CHECK(core::Json::parse(bellwether::detail::encoded(text)).text() == text);
  const std::string list = bellwether::detail::encoded(texts);
  CHECK(core::Json::parse(list).get<Texts>() == texts);
  CHECK(bellwether::detail::Reader{list}.value<Texts>() == texts);
}

TEST_CASE("a node refuses JSON that is cut off anywhere") {
  using Lists = std::map<std::string, Texts>;
  const std::string whole = R"( { "a\"" : [ "b\\" , "" ] } )";
  CHECK(bellwether::detail::Reader{whole}.value<Lists>() == Lists{{"a\"", {"b\\", ""}}});
  for (std::size_t size = 0; size <= whole.rfind('}'); ++size) {
    const std::vector<char> cut(whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(size));
    bellwether::detail::Reader reader{{cut.data(), cut.size()}};
    CHECK_THROWS_AS(reader.value<Lists>(), std::invalid_argument);
  }
}

TEST_CASE("a node refuses a number that its type cannot hold") {
  using bellwether::detail::Reader;
  enum class Small : std::uint8_t {};
  for (const char* text : {"2.5", "2.0", "1e3", "1E3", "7x", "2147483648", "-2147483649"})
    CHECK_THROWS_AS(Reader{text}.value<int>(), std::invalid_argument);
  CHECK_THROWS_AS(Reader{"[1,2.5]"}.value<std::vector<int>>(), std::invalid_argument);
  CHECK_THROWS_AS(Reader{"-1"}.value<unsigned>(), std::invalid_argument);
  CHECK_THROWS_AS(Reader{"1e60"}.value<float>(), std::invalid_argument);
  CHECK_THROWS_AS(Reader{"0.5"}.value<std::chrono::seconds>(), std::invalid_argument);
  CHECK_THROWS_AS(Reader{"256"}.value<Small>(), std::invalid_argument);
  CHECK(Reader{"255"}.value<Small>() == Small{255});
  CHECK(Reader{"[1 ,-2,3]"}.value<std::vector<int>>() == std::vector{1, -2, 3});
  CHECK(Reader{"[2.5,1e3]"}.value<std::vector<double>>() == std::vector{2.5, 1000.0});
}

TEST_CASE("a node reads escaped characters as the JSON library does") {
  using bellwether::detail::Reader;
  const std::string text = R"("\u0041\u007f\u0080 Z\u00FCrich \u07ff\u0800\uffff \ud800\udc00\udbff\udfff\n")";
  CHECK(Reader{text}.value<std::string>() == core::Json::parse(text).text());
  for (const char* wrong : {R"("\u12")", R"("\u12x4")", R"("\ud83d")", R"("\ud83d\u0041")", R"("\ude00\ude00")"})
    CHECK_THROWS_AS(Reader{wrong}.value<std::string>(), std::invalid_argument);
}

TEST_CASE("a byte that is not UTF-8 is found at any place") {
  constexpr std::size_t kSize = 19;
  for (std::size_t place = 0; place < kSize; ++place) {
    CHECK(tools::is_utf8(std::string(kSize, 'x').insert(place, "ü")));
    CHECK_FALSE(tools::is_utf8(std::string(kSize, 'x').replace(place, 1, "\xff")));
  }
}
