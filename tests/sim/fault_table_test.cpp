// The table of faults says what the code does.
#include <catch2/catch.hpp>
#include <set>

#include "sim/scenario/faults.hpp"
#include "sim/search/random/swarm.hpp"

TEST_CASE("each struct of a fault has a row, and each row is found by its action") {
  std::set<std::size_t> structs;
  for (const sim::FaultType& type : sim::fault_types()) {
    CAPTURE(type.name());
    CHECK(&sim::type_of(type.blank) == &type);
    CHECK((sim::patch_of(type.blank) != nullptr) == type.has(sim::effect::kDegradeLinks));
    structs.insert(type.blank.index());
  }
  CHECK(structs.size() == std::variant_size_v<sim::Action>);
}

TEST_CASE("each kind of a search allows the fault that it is named after") {
  for (std::size_t i = 0; i < sim::kFaultKindNames.size(); ++i) {
    const auto kind = static_cast<sim::FaultKind>(i);
    const bool is_of_link = std::ranges::count(sim::kLinkTroubles, kind) > 0;
    CHECK(sim::type_of(kind).search == (is_of_link ? sim::FaultKind::link : kind));
  }
}

TEST_CASE("fuzz draws just the faults of which the table says so") {
  std::set<const sim::FaultType*> drawn;
  for (std::uint64_t seed = 1; seed <= 2'000; ++seed)
    for (const sim::Fault& fault : sim::swarm(seed).faults) drawn.insert(&sim::type_of(fault.action));
  for (const sim::FaultType& type : sim::fault_types()) {
    CAPTURE(type.name());
    CHECK(drawn.contains(&type) == type.drawn);
  }
}
