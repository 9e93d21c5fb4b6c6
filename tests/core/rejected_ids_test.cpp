#include "core/order/rejected_ids.hpp"

#include <catch2/catch.hpp>

#include "core/app/payload.hpp"

TEST_CASE("rejected ids are read from the list that releases have stored") {
  const std::set<core::EventId> listed{{1, 2}, {1, 3}, {1, 7}, {2, 1}};
  const auto ids = core::value_in<core::RejectedIds>(core::bytes_of(listed)).value();
  for (std::uint64_t number = 0; number < 9; ++number) CHECK(ids.contains({1, number}) == listed.contains({1, number}));
}

TEST_CASE("many rejected ids take few bytes, and none is forgotten") {
  constexpr std::uint64_t kLast = 300'000;
  const std::uint64_t step = GENERATE(1U, 2U);
  core::RejectedIds ids;
  for (std::uint64_t number = 2; number <= kLast; number += step) ids.insert({1, number});
  const std::string bytes = core::bytes_of(ids);
  CHECK(bytes.size() < (step == 1 ? 20U : 61'000U));
  CHECK_FALSE(core::value_in<std::set<core::EventId>>(bytes));
  ids = core::value_in<core::RejectedIds>(bytes).value();
  CHECK_FALSE(ids.contains({1, 1}));
  for (std::uint64_t number = 2; number <= kLast; number += 998) CHECK(ids.contains({1, number}));
  CHECK(ids.contains({1, kLast - 10'001}) == (step == 1));
}
