#include "core/json/json.hpp"

#include <catch2/catch.hpp>
#include <map>

using core::Json;

TEST_CASE("json: braces make an object of pairs, and a list of anything else") {
  const Json kept = {1, 2};
  const Json json{{"z", kept}, {"a", {{"b", true}}}, {"n", nullptr}, {"l", Json::array({{"k", -1.5}})}};
  CHECK(json.dump() == R"({"z":[1,2],"a":{"b":true},"n":null,"l":[["k",-1.5]]})");
  CHECK(kept.size() == 2);
  CHECK(Json::parse(json.dump(2)) == json);
  CHECK(Json::parse(R"([{"b":{"d":1,"c":2},"a":3}])").with_sorted_keys().dump() == R"([{"a":3,"b":{"c":2,"d":1}}])");
}

TEST_CASE("json: numbers and containers come back as they were") {
  CHECK(Json(UINT64_MAX).get<std::uint64_t>() == UINT64_MAX);
  CHECK(Json(INT64_MIN).dump() == "-9223372036854775808");
  CHECK(Json(2U) == 2.0);
  CHECK(Json(-1) < 0U);
  CHECK(Json(true) != 1);
  using Lists = std::map<std::string, std::vector<int>>;
  const Lists lists{{"a", {1, -2}}, {"b", {}}};
  CHECK(Json(lists).dump() == R"({"a":[1,-2],"b":[]})");
  CHECK(Json(lists).get<Lists>() == lists);
}

TEST_CASE("json: parts are changed in place, and survive the growth of their object") {
  Json json;
  for (int i = 0; i < 40; ++i) json[std::to_string(i)]["list"].push_back(i);
  for (Json& field : json) field = field["list"];
  for (const auto& [key, list] : json.items()) CHECK(list.dump() == "[" + key + "]");
  json.erase("7");
  CHECK(json.size() == 39);
  CHECK(std::as_const(json)["7"].is_null());
  CHECK(json.value("7", 5) == 5);
}

TEST_CASE("json: every misuse is an Error") {
  Json text = "\xFF";
  CHECK_THROWS_AS(Json::parse("{"), Json::Error);
  CHECK_THROWS_AS(text.dump(), Json::Error);
  CHECK_THROWS_AS(text.get<int>(), Json::Error);
  CHECK_THROWS_AS(text.get<std::vector<std::string>>(), Json::Error);
  CHECK_THROWS_AS(text["a"], Json::Error);
  CHECK_THROWS_AS(text[0], Json::Error);
  CHECK_THROWS_AS(text.value("a", 1), Json::Error);
  CHECK_THROWS_AS(text.push_back(1), Json::Error);
  CHECK_THROWS_AS(Json::object().at("a"), Json::Error);
  CHECK_THROWS_AS(Json::array().back(), Json::Error);
  CHECK(text.dump_ascii() == R"("\ufffd")");
  CHECK(Json::parse_or_discard("{").is_discarded());
}

TEST_CASE("json: an object of any size keeps the order of its keys, and finds each") {
  const std::size_t size = GENERATE(1U, 16U, 17U, 33U, 5'000U);
  const auto key = [](std::size_t i) { return "k" + std::to_string(i * 7919 % 10'007); };
  Json built;
  for (std::size_t i = 0; i < size; ++i) built[key(i)] = i;
  std::string text = built.dump();
  text.insert(text.size() - 1, ",\"" + key(0) + "\":0");  // a repeated key keeps its place
  Json parsed = Json::parse(text);
  REQUIRE(parsed == built);
  parsed.erase(key(0));
  const Json copy = parsed;
  REQUIRE(copy.size() == size - 1);
  CHECK_FALSE(copy.contains(key(0)));
  CHECK_THROWS_AS(copy.at(key(size)), Json::Error);
  for (std::size_t i = 1; i < size; ++i) REQUIRE(copy.find(key(i)) == std::next(copy.begin(), static_cast<int>(i) - 1));
  parsed.clear();
  CHECK_FALSE(parsed.contains(key(size - 1)));
}
