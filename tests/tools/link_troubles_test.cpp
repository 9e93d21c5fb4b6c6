// `fuzz --faults loss,delay,reorder,duplicate`: each draws its own trouble of links, and no other.
#include <catch2/catch.hpp>

#include "sim/scenario/decode.hpp"
#include "sim/search/styles/search.hpp"

namespace {

using sim::FaultKind;
using sim::FaultKinds;

sim::Scenario shared_objects(const std::string& network = "{loss: 0%}") {
  auto scenario = std::get<sim::Scenario>(sim::decode(
      "{version: 1, nodes: 3, program: ./p.so, workload: [{test: lin-kv}], network: " + network + "}", "t.yaml"));
  scenario.test->in_process = true;
  return scenario;
}

std::vector<sim::Scenario> runs_with(const FaultKinds& kinds) {
  sim::ProgramSearch search{shared_objects()};
  search.kinds = with_link_troubles(kinds, search.given);
  search.probe.messages = {{{.kind = core::Kind::recv, .plus = {}, .type = "Vote"}, 9}};
  std::vector<sim::Scenario> runs(300);
  for (std::size_t i = 0; i < runs.size(); ++i) runs[i] = draw_run(search, i + 1);
  return runs;
}

FaultKinds troubles_drawn(const FaultKinds& kinds) {
  const sim::LinkModel given = shared_objects().network;
  FaultKinds drawn;
  for (const sim::Scenario& run : runs_with(kinds)) {
    const sim::LinkModel& network = run.network;
    drawn.merge(sim::troubles_of({{}, network.loss_ppm, network.duplicate_ppm, network.reorder_ppm, {}}));
    if (network.latency != given.latency) drawn.insert(FaultKind::delay);
    for (const sim::Fault& fault : run.faults)
      if (const sim::LinkPatch* const patch = patch_of(fault.action)) drawn.merge(troubles_of(*patch));
  }
  return drawn;
}

}  // namespace

TEST_CASE("each trouble of links can be drawn alone") {
  for (const FaultKind trouble : sim::kLinkTroubles) {
    CAPTURE(name_of(trouble));
    CHECK(troubles_drawn({trouble}) == FaultKinds{trouble});
  }
  CHECK(troubles_drawn({FaultKind::pause}).empty());
  CHECK(troubles_drawn({FaultKind::link}) == FaultKinds{FaultKind::loss, FaultKind::delay, FaultKind::reorder});
}

TEST_CASE("duplicates are named as left out, unless the file has them") {
  const auto left_out = [](const sim::Scenario& file) { return kinds_left_out(file, kinds_allowed_by(file)); };
  CHECK(left_out(shared_objects()).starts_with("left out: duplicate, crash"));
  CHECK(left_out(shared_objects("{duplicate: 1%}")).starts_with("left out: crash"));
}

TEST_CASE("without loss, no delay has a tail that outlasts the run") {
  for (const sim::Scenario& run : runs_with({FaultKind::delay, FaultKind::reorder})) {
    CHECK(run.network.latency.shape != sim::Latency::Shape::lognormal);
    for (const sim::Fault& fault : run.faults)
      if (const sim::LinkPatch* const patch = patch_of(fault.action); patch != nullptr && patch->latency)
        CHECK(patch->latency->shape != sim::Latency::Shape::lognormal);
  }
}
