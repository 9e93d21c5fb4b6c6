#include "tools/runs/figures/run_times.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/judge/facts/node_spans.hpp"
#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

class DeliveryTimes {
 public:
  explicit DeliveryTimes(Distribution& times) : times_{times} {}

  void on(const Record& record) {
    switch (record.kind) {
      case Kind::start:
      case Kind::restart:
        return running_.insert(record.node);
      case Kind::crash:
        running_.erase(record.node);
        return on_crash(record.node);
      case Kind::submit:
        open_.try_emplace(record.id, Open{record.at, running_});
        return;
      case Kind::deliver:
        return on_deliver(record);
      case Kind::reject:
        open_.erase(record.id);
        return;
      case Kind::snapshot:
        return on_snapshot(record);
      case Kind::role:
        if (record.role != core::Role::leader || std::exchange(had_leader_, true)) return;
        for (auto& [id, event] : open_) event.submitted = record.at;
        return;
      default:
        return;
    }
  }

  [[nodiscard]] std::size_t open(const sim::Scenario& scenario) const {
    const auto must_deliver = [&](std::size_t node) {
      return !scenario.test || deliverers_.count() == 0 ||
             is_expected_among(deliverers_, static_cast<core::Member>(node), scenario);
    };
    return static_cast<std::size_t>(
        std::ranges::count_if(open_, [&](const auto& event) { return event.second.awaited.any(must_deliver); }));
  }

 private:
  struct Open {
    core::Instant submitted;
    sim::BitSet awaited;
    core::Seq seq = 0;     // 0: no node has delivered it
    core::Instant last{};  // when an awaited node last got it
  };
  using Events = std::map<core::EventId, Open>;

  void on_deliver(const Record& record) {
    deliverers_.insert(record.node);
    const auto event = open_.find(record.id);
    if (event == open_.end()) return;
    event->second.seq = record.seq;
    arrive(event, record);
  }

  void on_snapshot(const Record& record) {
    for (auto next = open_.begin(); next != open_.end();) {
      const auto event = next++;
      if (event->second.seq != 0 && event->second.seq <= record.seq) arrive(event, record);
    }
  }

  void on_crash(core::Member node) {
    for (auto next = open_.begin(); next != open_.end();) stop_waiting(next++, node);
  }

  void arrive(Events::iterator event, const Record& record) {
    if (!event->second.awaited.has(record.node)) return;
    event->second.last = record.at;
    stop_waiting(event, record.node);
  }

  void stop_waiting(Events::iterator event, core::Member node) {
    Open& open = event->second;
    open.awaited.erase(node);
    if (open.awaited.count() > 0) return;
    if (open.last != core::Instant{}) times_.add(open.last - open.submitted);
    open_.erase(event);
  }

  Distribution& times_;
  sim::BitSet running_, deliverers_;
  Events open_;
  bool had_leader_ = false;
};

// Counts the suspicions that are taken back.
class SuspicionWatch {
 public:
  explicit SuspicionWatch(RunTimes& times) : times_{times} {}

  void on(const Record& record) {
    if (record.kind == Kind::suspect) suspected_.insert({record.peer, record.node});
    if (record.kind == Kind::trust) times_.taken_back += suspected_.erase({record.peer, record.node});
    if (record.kind != Kind::start && record.kind != Kind::restart) return;
    std::erase_if(suspected_, [&](core::Link link) { return link.from == record.node || link.to == record.node; });
  }

 private:
  RunTimes& times_;
  std::set<core::Link> suspected_;
};

core::Duration uptime_of(const sim::NodeSpans& nodes, core::Instant end) {
  core::Duration sum;
  for (const sim::NodeSpan& span : nodes.all())
    if (span.state == sim::NodeState::running || span.state == sim::NodeState::paused)
      sum = sum + (std::min(span.to, end) - span.from);
  return sum;
}

// It leaves out the overtime of a test.
class TimesSink : public core::RecordSink {
 public:
  explicit TimesSink(const sim::Scenario& scenario)
      : scenario_{scenario},
        until_{has_clients(scenario) ? core::Instant{} + scenario.duration : core::Instant::never()},
        nodes_{scenario.group.size()} {}

  [[nodiscard]] bool needs_messages() const override { return false; }

  void on(const Record& record) override {
    if (record.at >= until_) return;
    deliveries_.on(record);
    nodes_.on(record);
    suspicions_.on(record);
    if (record.kind == Kind::release) times_.held.add(core::Duration{static_cast<std::int64_t>(record.number)});
  }

  RunTimes end(core::Instant at) {
    times_.uptime = uptime_of(nodes_, std::min(at, until_));
    times_.undelivered = deliveries_.open(scenario_);
    return std::move(times_);
  }

 private:
  const sim::Scenario& scenario_;
  core::Instant until_;
  RunTimes times_;
  sim::NodeSpans nodes_;
  SuspicionWatch suspicions_{times_};
  DeliveryTimes deliveries_{times_.delivery};
};

}  // namespace

Runner with_times(Runner runner) {
  return [runner = std::move(runner)](const Job& job, std::span<core::RecordSink* const> sinks) {
    TimesSink times{*job.scenario};
    std::vector<core::RecordSink*> all(sinks.begin(), sinks.end());
    all.push_back(&times);
    std::optional<Result> result = runner(job, all);
    if (result) result->times = std::make_shared<const RunTimes>(times.end(result->outcome.end));
    return result;
  };
}

}  // namespace tools
