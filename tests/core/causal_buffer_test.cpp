#include "core/order/causal_buffer.hpp"

#include <catch2/catch.hpp>
#include <map>
#include <set>

#include "core/base/rng.hpp"

using core::CausalBuffer;
using core::Duration;
using core::EventId;
using core::EventRef;
using core::Instant;

namespace {

constexpr Duration kHold = Duration::s(5);
const core::MemberSet kAll = core::MemberSet::all(16);  // heard
constexpr std::uint64_t kMostCauses = 3;
constexpr std::string_view kLate = "its causes did not come within hold_timeout";
constexpr std::string_view kDependant = "depends on a rejected event";

EventRef event_of(EventId id, std::vector<EventId> depends_on = {}) {
  return std::make_shared<const core::Event>(
      core::Event{.id = id, .depends_on = std::move(depends_on), .type = "", .payload = "", .rejects = {}});
}

Instant at(std::int64_t s) {
  return Instant{} + Duration::s(s);
}

// What the buffer must do, word by word: looks at everything held, again and again, until nothing changes.
struct Definition {
  struct Held {
    EventRef event;
    Instant since;
  };
  std::map<EventId, Held> held;
  std::map<std::uint64_t, std::uint64_t> last;
  std::map<EventId, std::string> verdicts;  // empty: ordered

  [[nodiscard]] bool is_head(EventId id) const {
    const auto found = last.find(id.origin);
    return id.number == (found == last.end() ? 0 : found->second) + 1;
  }
  void decide(EventId id, std::string_view reason) {
    verdicts[id] = reason;
    last[id.origin] = id.number;
    held.erase(id);
  }
  // Null: its causes are missing.
  [[nodiscard]] std::optional<std::string_view> verdict(const core::Event& event) const {
    bool all = true;
    for (const EventId cause : event.depends_on) {
      const auto found = verdicts.find(cause);
      if (found != verdicts.end() && !found->second.empty()) return kDependant;
      all = all && found != verdicts.end();
    }
    return all ? std::optional{std::string_view{}} : std::nullopt;
  }
  bool decide_one() {
    for (const auto& [id, waits] : held)
      if (const auto reason = verdict(*waits.event); is_head(id) && reason) {
        decide(id, *reason);
        return true;
      }
    return false;
  }
  void offer(const EventRef& event, Instant now) {
    if (verdicts.contains(event->id)) return;
    held.try_emplace(event->id, Held{event, now});
    while (decide_one()) continue;
  }
  // One head of each origin at a time, lowest origin first.
  void expire(Instant now) {
    std::set<std::uint64_t> origins;
    for (const auto& [id, waits] : held) origins.insert(id.origin);
    for (const std::uint64_t origin : origins) {
      const auto head = std::ranges::find_if(
          held, [&](const auto& entry) { return entry.first.origin == origin && is_head(entry.first); });
      if (head == held.end() || head->second.since + kHold > now) continue;
      decide(EventId{head->first}, kLate);
      while (decide_one()) continue;
    }
  }
  [[nodiscard]] Instant due() const {
    Instant due = Instant::never();
    for (const auto& [id, waits] : held)
      if (is_head(id)) due = std::min(due, waits.since + kHold);
    return due;
  }
};

// Events of a few origins that depend on anything: earlier, later, themselves, each other, what never comes.
std::vector<EventRef> random_events(core::Rng& rng, std::uint64_t most_causes) {
  const std::uint64_t origins = 1 + rng.below(5), numbers = 1 + rng.below(8);
  std::vector<EventRef> events;
  for (std::uint64_t origin = 0; origin < origins; ++origin)
    for (std::uint64_t number = 1; number <= numbers; ++number) {
      std::vector<EventId> depends_on;
      for (std::uint64_t i = rng.below(most_causes + 1); i > 0; --i)
        depends_on.push_back({rng.below(origins), 1 + rng.below(rng.below(4) == 0 ? numbers + 2 : number)});
      if (rng.below(20) != 0) events.push_back(event_of({origin, number}, depends_on));  // else it never comes
    }
  return events;
}

// Events that depend on many earlier ones, all of which come.
std::vector<EventRef> causal_story(core::Rng& rng) {
  std::map<std::uint64_t, std::uint64_t> last;
  std::vector<EventRef> events;
  for (std::uint64_t i = 1 + rng.below(40); i > 0; --i) {
    const std::uint64_t origin = rng.below(6);
    std::vector<EventId> depends_on;
    for (std::uint64_t causes = rng.below(5); causes > 0 && !events.empty(); --causes)
      depends_on.push_back(events[rng.below(events.size())]->id);
    events.push_back(event_of({origin, ++last[origin]}, depends_on));
  }
  return events;
}

void shuffle(core::Rng& rng, std::vector<EventRef>& events) {
  for (std::size_t i = events.size(); i > 1; --i) std::swap(events[i - 1], events[rng.below(i)]);
}

// Each verdict comes after those of its predecessor and its causes, once.
void check_sequence(const std::vector<CausalBuffer::Verdict>& verdicts) {
  std::map<EventId, bool> ordered;
  std::map<std::uint64_t, std::uint64_t> last;
  for (const auto& [event, reason, held_since, first_copy] : verdicts) {
    REQUIRE(event->id.number == ++last[event->id.origin]);
    if (reason.empty())
      for (const EventId cause : event->depends_on) REQUIRE((ordered.contains(cause) && ordered[cause]));
    ordered[event->id] = reason.empty();
  }
}

}  // namespace

TEST_CASE("an event waits for its origin's previous number and for its causes") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  const EventRef a1 = event_of({1, 1}), a2 = event_of({1, 2}), b1 = event_of({2, 1}, {{1, 2}});
  buffer.offer(b1, at(0), out);
  buffer.offer(a2, at(0), out);
  CHECK(out.empty());
  CHECK_FALSE(buffer.empty());
  buffer.offer(a1, at(1), out);
  REQUIRE(out.size() == 3);
  CHECK(out[0].event == a1);
  CHECK(out[1].event == a2);
  CHECK(out[2].event == b1);
  CHECK(buffer.empty());
  buffer.offer(a1, at(2), out);  // again, late
  CHECK(out.size() == 3);
}

TEST_CASE("what the log has decided before counts") {
  core::ClientTable decided;
  decided.apply(*event_of({1, 1}));
  decided.apply({.id = EventId::made_in(3, 1),
                 .depends_on = {},
                 .type = std::string{core::kRejected},
                 .payload = "",
                 .rejects = {1, 2}});
  CausalBuffer buffer{decided};
  std::vector<CausalBuffer::Verdict> out;
  buffer.offer(event_of({1, 2}), at(0), out);
  CHECK(out.empty());
  CHECK(buffer.empty());
  buffer.offer(event_of({1, 3}, {{1, 1}}), at(0), out);
  buffer.offer(event_of({2, 1}, {{1, 2}}), at(0), out);
  REQUIRE(out.size() == 2);
  CHECK(out[0].reason.empty());
  CHECK(out[1].reason == kDependant);
}

TEST_CASE("the buffer tells what an event waits for, and since when it was held") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  const EventRef effect = event_of({2, 2}, {{1, 1}, {2, 1}});
  CHECK(buffer.offer(effect, at(1), out));
  CHECK(buffer.awaited_by(*effect) == std::vector<EventId>{{2, 1}, {1, 1}});
  CHECK_FALSE(buffer.offer(effect, at(2), out));  // a repeat
  CHECK_FALSE(buffer.offer(event_of({2, 1}), at(2), out));
  CHECK(buffer.awaited_by(*effect) == std::vector<EventId>{{1, 1}});
  CHECK_FALSE(buffer.offer(event_of({1, 1}), at(3), out));
  REQUIRE(out.size() == 3);
  CHECK(out[0].held_since == Instant::never());
  CHECK(out[1].held_since == Instant::never());
  CHECK(out[2].held_since == at(1));
}

TEST_CASE("missing causes: rejected exactly hold_timeout after arrival, and not for a missing predecessor") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  buffer.offer(event_of({1, 2}, {{9, 9}}), at(0), out);  // its number 1 is missing
  CHECK(buffer.due(kHold) == Instant::never());
  buffer.expire(at(100), kHold, kAll, out);
  CHECK(out.empty());
  buffer.offer(event_of({2, 1}, {{9, 9}}), at(101), out);
  CHECK(buffer.due(kHold) == at(106));
  buffer.expire(at(106) - Duration{1}, kHold, kAll, out);
  CHECK(out.empty());
  buffer.expire(at(106), kHold, kAll, out);
  REQUIRE(out.size() == 1);
  CHECK(out[0].event->id == EventId{2, 1});
  CHECK(out[0].reason == kLate);
  buffer.offer(event_of({1, 1}), at(107), out);
  CHECK(buffer.due(kHold) == at(5));  // holds overlap: number 2 has waited long enough already
  buffer.expire(at(107), kHold, kAll, out);
  REQUIRE(out.size() == 3);
  CHECK(out[2].event->id == EventId{1, 2});
}

// The events of member 1 come one a second: each would be waited for anew.
TEST_CASE("events of a member that is gone are waited for once, not once for each event that depends on them") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  core::MemberSet heard = kAll;
  heard.erase(9);
  buffer.offer(event_of({1, 1}, {{9, 1}}), at(10), out);
  buffer.expire(at(15) - Duration{1}, kHold, heard, out);
  CHECK(out.empty());
  buffer.expire(at(15), kHold, heard, out);
  CHECK(out.size() == 1);
  buffer.offer(event_of({1, 2}, {{9, 2}}), at(16), out);
  CHECK(buffer.due(kHold) <= at(16));
  buffer.expire(at(16), kHold, heard, out);
  CHECK(out.size() == 2);
  buffer.offer(event_of({1, 3}, {{9, 2}}), at(17), out);
  buffer.expire(at(17), kHold, kAll, out);  // it is back: its events may come
  CHECK(out.size() == 2);
  CHECK(buffer.due(kHold) == at(22));
  buffer.offer(event_of({9, 1}), at(18), out);
  buffer.offer(event_of({9, 2}), at(18), out);
  CHECK(out.size() == 5);
  buffer.offer(event_of({1, 4}, {{9, 3}}), at(19), out);
  buffer.expire(at(24) - Duration{1}, kHold, heard, out);  // gone again: that is another wait
  CHECK(out.size() == 5);
  buffer.expire(at(24), kHold, heard, out);
  CHECK(out.size() == 6);
}

TEST_CASE("a cycle ends: the first is late, the others depend on it") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  for (std::uint64_t origin = 1; origin <= 3; ++origin)
    buffer.offer(event_of({origin, 1}, {{origin % 3 + 1, 1}}), at(static_cast<std::int64_t>(origin)), out);
  buffer.offer(event_of({4, 1}, {{4, 1}}), at(1), out);  // of itself
  CHECK(out.empty());
  buffer.expire(at(6), kHold, kAll, out);
  REQUIRE(out.size() == 4);
  CHECK(std::ranges::count(out, kLate, &CausalBuffer::Verdict::reason) == 2);
  CHECK(std::ranges::count(out, kDependant, &CausalBuffer::Verdict::reason) == 2);
  CHECK(buffer.empty());
}

TEST_CASE("no origin holds more than its share") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  buffer.offer(event_of({1, 1}, {{2, 1}}), at(0), out);
  for (std::uint64_t number = 2; number <= CausalBuffer::kMostPerOrigin + 10; ++number)
    buffer.offer(event_of({1, number}), at(0), out);
  buffer.offer(event_of({2, 1}), at(0), out);  // another origin is not disturbed, and frees what is held
  CHECK(out.size() == 1 + CausalBuffer::kMostPerOrigin);
}

TEST_CASE("in whatever order events come, they leave in causal order") {
  for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
    CAPTURE(seed);
    core::Rng rng{seed};
    std::vector<EventRef> events = causal_story(rng);
    shuffle(rng, events);
    CausalBuffer buffer;
    std::vector<CausalBuffer::Verdict> out;
    for (const EventRef& event : events) {
      buffer.offer(event, at(0), out);
      buffer.offer(events[rng.below(events.size())], at(0), out);  // early, again or late: changes nothing
    }
    REQUIRE(buffer.empty());
    for (const auto& verdict : out) REQUIRE(verdict.reason.empty());
    REQUIRE(out.size() == events.size());
    check_sequence(out);
  }
}

TEST_CASE("the causal buffer does what its definition says") {
  for (std::uint64_t seed = 0; seed < 3'000; ++seed) {
    CAPTURE(seed);
    core::Rng rng{seed};
    std::vector<EventRef> events = random_events(rng, kMostCauses);
    shuffle(rng, events);
    for (std::size_t i = rng.below(events.size() + 1); i > 0; --i) events.push_back(events[rng.below(events.size())]);
    CausalBuffer buffer;
    Definition definition;
    std::vector<CausalBuffer::Verdict> out;
    Instant now;
    const auto compare = [&] {
      REQUIRE(out.size() == definition.verdicts.size());
      for (const auto& [event, reason, held_since, first_copy] : out)
        REQUIRE(definition.verdicts.at(event->id) == reason);
      REQUIRE(buffer.due(kHold) <= definition.due());  // early is harmless, late is not
      REQUIRE(buffer.empty() == definition.held.empty());
    };
    const auto expire = [&] {
      buffer.expire(now, kHold, kAll, out);
      definition.expire(now);
      compare();
      REQUIRE(buffer.due(kHold) == definition.due());
    };
    for (const EventRef& event : events) {
      now = now + Duration::ms(static_cast<std::int64_t>(rng.below(1'500)));
      if (rng.below(4) == 0) expire();
      buffer.offer(event, now, out);
      definition.offer(event, now);
      compare();
    }
    while (buffer.due(kHold) != Instant::never()) {
      now = std::max(now, buffer.due(kHold));
      expire();
    }
    check_sequence(out);
  }
}

TEST_CASE("a rejected cause rejects its dependants at once, whatever else they wait for") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  buffer.offer(event_of({1, 1}, {{9, 9}}), at(0), out);
  buffer.offer(event_of({2, 1}, {{8, 8}, {1, 1}}), at(4), out);  // registered as waiting for 8:8 only
  buffer.expire(at(5), kHold, kAll, out);
  REQUIRE(out.size() == 2);
  CHECK(out[1].reason == kDependant);
}

TEST_CASE("an event may depend on an entry of the group itself") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  const auto entry = [](std::uint64_t number) {
    return core::Event{.id = EventId::made_in(3, number), .depends_on = {}, .type = "", .payload = "", .rejects = {}};
  };
  buffer.on_own_entry(entry(1));
  buffer.offer(event_of({1, 1}, {EventId::made_in(3, 1)}), at(0), out);
  CHECK(out.size() == 1);
  buffer.offer(event_of({1, 2}, {EventId::made_in(3, 2)}), at(0), out);
  CHECK(out.size() == 1);
  buffer.on_own_entry(entry(2));
  buffer.expire(at(5), kHold, kAll, out);
  REQUIRE(out.size() == 2);
  CHECK(out[1].reason.empty());
}

TEST_CASE("the missing numbers within a range are named") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  using Gaps = std::vector<CausalBuffer::Range>;
  CHECK(buffer.gaps(1, {1, 0}).empty());
  CHECK(buffer.gaps(1, {1, 3}) == Gaps{{1, 3}});
  buffer.offer(event_of({1, 4}, {}), at(0), out);
  buffer.offer(event_of({1, 7}, {}), at(0), out);
  CHECK(buffer.gaps(1, {1, 7}) == Gaps{{1, 3}, {5, 6}});
  CHECK(buffer.gaps(1, {4, 5}) == Gaps{{5, 5}});
  CHECK(buffer.gaps(1, {6, 8}) == Gaps{{6, 6}, {8, 8}});
  buffer.offer(event_of({1, 1}, {}), at(0), out);
  CHECK(buffer.gaps(1, {1, 3}) == Gaps{{2, 3}});         // number 1 is decided
  buffer.offer(event_of({1, 2}, {{2, 9}}), at(0), out);  // held for a cause, not for a number
  CHECK(buffer.gaps(1, {1, 3}) == Gaps{{3, 3}});
}

TEST_CASE("an event that its client has submitted before is rejected, and has no result of its own") {
  CausalBuffer buffer;
  std::vector<CausalBuffer::Verdict> out;
  const auto numbered = [](EventId id, std::uint64_t number) {
    core::Event event = *event_of(id);
    event.client = "c", event.client_number = number;
    return std::make_shared<const core::Event>(std::move(event));
  };
  buffer.offer(numbered({1, 1}, 4), at(0), out);
  buffer.offer(numbered({2, 1}, 4), at(0), out);
  buffer.offer(numbered({2, 2}, 3), at(0), out);  // overtaken by number 4
  buffer.offer(numbered({2, 3}, 5), at(0), out);
  REQUIRE(out.size() == 4);
  CHECK(out[0].reason.empty());
  CHECK(out[1].reason == core::kRepeated);
  CHECK(out[2].reason == core::kRepeated);
  CHECK(out[3].reason.empty());
  core::ClientTable table;
  table.apply(*out[0].event, 7);
  table.apply(core::rejection_of(*out[1].event, out[1].reason, EventId::made_in(1, 1)), 8);
  REQUIRE(table.result_of("c", 4) != nullptr);
  CHECK(table.result_of("c", 4)->event == EventId{1, 1});
  CHECK(table.result_of("c", 4)->seq == 7);
  CHECK(table.result_of("c", 5) == nullptr);
}
