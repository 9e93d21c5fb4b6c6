// In a live run, the record of a fault comes before its effects, however late the run writes it.
#include "tools/live/emulator/trace_merger.hpp"

#include <catch2/catch.hpp>

#include "net/port/clock.hpp"

namespace {

using core::Kind;

struct MergedRun final : tools::NodeOutputListener {
  tools::SharedMemoryLog log{2, 0};
  tools::TraceMerger merger{2, log};

  MergedRun() { log.set_origin(net::machine_time()); }
  void on_record(core::Record& /*record*/) override {}
  void on_lamp_command(const core::LampCommand& /*command*/) override {}
  void on_member_line(sim::MemberLine /*line*/) override {}

  void let_time_pass() const {
    const core::Instant before = log.now();
    while (log.now() == before) continue;
  }

  void node_writes(core::Member node, Kind kind) {
    let_time_pass();
    log.write_record(node, tools::to_bytes(core::Record{.at = log.begin_record(node), .kind = kind, .node = node}));
    log.end_record(node);
    let_time_pass();
  }

  std::vector<Kind> kinds() {
    merger.collect({}, *this);
    std::vector<Kind> merged;
    while (const auto next = merger.next()) merged.push_back(next->record.kind);
    return merged;
  }
};

}  // namespace

TEST_CASE("a live crash comes after the node's last record, and before what others notice of it") {
  MergedRun run;
  const core::Instant killed_at = run.log.now();
  run.node_writes(0, Kind::commit);
  run.node_writes(1, Kind::suspect);
  run.merger.collect_last(0, run);
  run.merger.on_stop({.kind = Kind::crash, .node = 0}, killed_at);
  CHECK(run.kinds() == std::vector{Kind::commit, Kind::crash, Kind::suspect});
}

TEST_CASE("a live node that stops by itself holds back later records until its crash is written") {
  MergedRun run;
  const std::vector<core::Member> both{0, 1};
  run.log.begin_record(0);
  run.node_writes(1, Kind::suspect);
  run.merger.collect(both, run);
  CHECK(!run.merger.next());
  run.merger.on({.kind = Kind::heal});
  const core::Instant ended_at = run.log.complete_until({both.data(), 1});
  run.merger.collect_last(0, run);
  run.merger.on_stop({.kind = Kind::crash, .node = 0}, ended_at);
  CHECK(run.kinds() == std::vector{Kind::crash, Kind::suspect, Kind::heal});
}

TEST_CASE("a live fault has the time of its first change, and the next record its own") {
  MergedRun run;
  run.merger.on_change();
  run.node_writes(1, Kind::drop);
  run.merger.on_change();
  run.merger.on({.kind = Kind::fault});
  run.merger.on({.kind = Kind::resume, .node = 0});
  CHECK(run.kinds() == std::vector{Kind::fault, Kind::drop, Kind::resume});
}
