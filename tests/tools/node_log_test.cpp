// What a node logs about others: strangers must not fill its disk.
#include <catch2/catch.hpp>
#include <vector>

#include "net/member/node_log.hpp"

TEST_CASE("of many different complaints, a node logs a few") {
  std::vector<std::string> texts;
  tools::ThrottledLog log([&](const std::string& text) { texts.push_back(text); });
  for (int i = 0; i < 1'000; ++i) log("nonsense " + std::to_string(i));
  CHECK(texts.size() == 20);
  log("nonsense 0");
  CHECK(texts.size() == 20);
}
