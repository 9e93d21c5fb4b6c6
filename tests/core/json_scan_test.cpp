#include "core/base/json_scan.hpp"

#include <catch2/catch.hpp>
#include <string>

using core::scan_json;

TEST_CASE("a scan of JSON ends after the first list or object, whatever its strings contain") {
  CHECK(scan_json(R"({"a": [1]} [)") == 10);
  CHECK(scan_json(R"(["]\"]", "\\"] x)") == 14);
  CHECK(scan_json("17") == 2);
  CHECK(scan_json(R"(["open)") == 6);
}

TEST_CASE("each limit of a JSON text is allowed, and one more is not") {
  CHECK(scan_json("[[[]]]", {.depth = 3}));
  CHECK_FALSE(scan_json("[[[[]]]]", {.depth = 3}));
  CHECK_FALSE(scan_json(std::string(100'000, '['), {.depth = SIZE_MAX}));
  CHECK(scan_json(R"({"a": {"x": 1, "y": 2}, "b": {"x": 1}})", {.keys = 2}));
  CHECK_FALSE(scan_json(R"({"a": {}, "b": {}, "c": 1})", {.keys = 2}));
  CHECK(scan_json(R"(["a", {}])", {.parts = 3}));
  CHECK_FALSE(scan_json(R"(["a", {}, []])", {.parts = 3}));
  CHECK(scan_json("[1, 2, 3]", {.values = 2}));
  CHECK_FALSE(scan_json("[1, 2, [3, 4]]", {.values = 2}));
}
