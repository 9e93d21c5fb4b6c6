#include "net/wire/json_value.hpp"

#include <catch2/catch.hpp>

#include "net/wire/limits.hpp"

TEST_CASE("brackets count for the depth of JSON outside of strings only, however a string ends") {
  const std::string deep = std::string(net::kMaxJsonDepth, '[') + std::string(net::kMaxJsonDepth, ']');
  const std::string text = GENERATE("", "a", R"(\")", R"(\\)", R"(\\\")", R"(\"\\\\)");
  CAPTURE(text);
  CHECK(net::parse_received("[\"" + text + deep + "\"]").is_array());
  CHECK(net::parse_received("[\"" + text + "\"," + deep + "]").is_null());
  CHECK(net::parse_received("[\"" + text).is_null());
}
