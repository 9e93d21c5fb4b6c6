// The text that passes between a user's node and its host, against the JSON library.
#include <bellwether/node.hpp>
#include <catch2/catch.hpp>

#include "sim/history/wire.hpp"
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

TEST_CASE("a byte that is not UTF-8 is found at any place") {
  constexpr std::size_t kSize = 19;
  for (std::size_t place = 0; place < kSize; ++place) {
    CHECK(tools::is_utf8(std::string(kSize, 'x').insert(place, "ü")));
    CHECK_FALSE(tools::is_utf8(std::string(kSize, 'x').replace(place, 1, "\xff")));
  }
}
