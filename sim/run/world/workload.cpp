#include "sim/run/world/workload.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <utility>

#include "core/apps/key_value/key_value.hpp"
#include "core/base/check.hpp"
#include "sim/run/world/target_resolver.hpp"

namespace sim {
namespace {

bool is_constant(const Target& target) {
  return std::all_of(target.begin(), target.end(),
                     [](const Atom& atom) { return atom.who == Atom::Who::member || atom.who == Atom::Who::all; });
}

// A random operation of the key-value store. There are so few values that compare-and-set often finds the expected one.
core::Submission draw_operation(core::Rng rng, std::uint32_t keys) {
  constexpr std::uint64_t kValues = 3;
  const std::string key = "k" + std::to_string(1 + rng.below(keys));
  const auto value = [&] { return " " + std::to_string(1 + rng.below(kValues)); };
  switch (rng.below(4)) {
    case 0:
      return *core::key_value_event("put " + key + value());
    case 1:
      return *core::key_value_event("get " + key);
    default:
      const std::string expected = value();
      return *core::key_value_event("cas " + key + expected + value());
  }
}

core::Submission filling_put(const SubmitLoad& load, std::uint64_t submission) {
  std::string payload = "k" + std::to_string(1 + submission % load.kv_keys) + " " + std::to_string(submission);
  payload.resize(std::max<std::size_t>(payload.size(), load.size), '.');
  return {{}, "kv.put", std::move(payload)};
}

}  // namespace

Workload::Workload(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, const Network& network,
                   Machines& machines, LoadClients& clients, DecisionLog* decisions)
    : scenario_{scenario},
      seed_{seed},
      timeline_{timeline},
      network_{network},
      machines_{machines},
      clients_{clients},
      decisions_{decisions},
      planned_(scenario.events.size()),
      logged_(scenario.workload.size() + scenario.events.size()) {
  for (const SubmitLoad& spec : scenario.workload) {
    Load load;
    load.next = {.depends_on = {}, .type = "message", .payload = std::string(spec.size, '.')};
    if (is_constant(spec.from)) load.senders = senders_of(spec, loads_.size(), 0);
    load.clients.resize(spec.clients);
    loads_.push_back(std::move(load));
  }
  std::iota(planned_.begin(), planned_.end(), std::uint32_t{0});
  std::sort(planned_.begin(), planned_.end(), [&](std::uint32_t a, std::uint32_t b) {
    return std::pair{scenario.events[a].at, a} < std::pair{scenario.events[b].at, b};
  });
}

void Workload::schedule() {
  for (std::size_t i = 0; i < scenario_.workload.size(); ++i) {
    const SubmitLoad& spec = scenario_.workload[i];
    core::check(spec.interval > Duration{}, "submissions are some time apart");
    if (spec.start < spec.stop)
      timeline_.push({core::Instant{} + spec.start, Due::Kind::workload, 0, 0, static_cast<std::uint32_t>(i)});
  }
  schedule_planned();
}

// Only one planned event is in the timeline at a time, so that it stays short.
void Workload::schedule_planned() {
  if (next_planned_ == planned_.size()) return;
  const std::uint32_t event = planned_[next_planned_++];
  timeline_.push({core::Instant{} + scenario_.events[event].at, Due::Kind::workload, 0, 0, index_of(event)});
}

void Workload::on_due(const Due& due) {
  if (due.arg >= loads_.size()) return submit_planned(due.arg - static_cast<std::uint32_t>(loads_.size()));
  const SubmitLoad& spec = scenario_.workload[due.arg];
  const core::Instant next = timeline_.now() + spec.interval;
  if (next < core::Instant{} + spec.stop) timeline_.push({next, Due::Kind::workload, 0, 0, due.arg});
  submit_next(due.arg);
}

void Workload::submit_planned(std::uint32_t event) {
  schedule_planned();
  const PlannedEvent& planned = scenario_.events[event];
  if (machines_.state(planned.from) != ProcessState::up) return turn_away(planned.from);
  core::Submission submission{.depends_on = {}, .type = "message", .payload = std::string(planned.size, '.')};
  if (!planned.kv.empty())
    submission = core::key_value_event(planned.kv).value();
  else if (scenario_.event_content)
    scenario_.event_content->draw(core::Rng::stream(seed_, core::Purpose::workload, {index_of(event), 0, 1}),
                                  planned.from, timeline_.now(), submission);
  submission.client = planned.client;
  submission.client_number = planned.client.empty() ? 0 : planned.number;
  if (!planned.client.empty()) {
    const auto first_copy = since_.try_emplace({planned.client, planned.number}, machines_.delivered()).first;
    submission.since = first_copy->second;
  }
  std::vector<std::uint32_t> causes;
  for (const std::uint32_t cause : planned.after) {
    const core::EventId id = machines_.newest_submission(index_of(cause));
    if (id.number == 0 || !machines_.submitted(id)) continue;
    submission.depends_on.push_back(id);
    causes.push_back(index_of(cause));
  }
  log(planned.from, index_of(event), submission, causes);
  machines_.submit(planned.from, index_of(event), submission);
}

std::vector<core::EventId> Workload::planned_ids() const {
  std::vector<core::EventId> ids;
  for (std::uint32_t event = 0; event < scenario_.events.size(); ++event)
    ids.push_back(machines_.newest_submission(index_of(event)));
  return ids;
}

Member Workload::sender_of(std::uint32_t index, std::uint64_t submission, std::uint64_t turn) const {
  const std::vector<Member>& constant = loads_[index].senders;
  if (!constant.empty()) return constant[turn % constant.size()];
  const std::vector<Member> drawn = senders_of(scenario_.workload[index], index, submission);
  return drawn.empty() ? core::kNobody : drawn[turn % drawn.size()];
}

void Workload::submit_next(std::uint32_t index) {
  const SubmitLoad& spec = scenario_.workload[index];
  Load& load = loads_[index];
  const std::uint64_t submission = load.submissions++;
  if (spec.clients > 0) return ask_client(index, submission);
  const Member member = sender_of(index, submission, submission);
  if (member == core::kNobody) return machines_.block(core::kNobody, core::kBlockedWithoutNode);
  if (machines_.state(member) != ProcessState::up) return turn_away(member);
  const core::EventId last = machines_.newest_submission(index);
  const bool chained = extends_chain(spec, load, last, member);
  draw_next(index, submission, member, chained ? last : core::EventId{});
  log(member, index, load.next, chained ? std::vector{index} : std::vector<std::uint32_t>{});
  machines_.submit(member, index, load.next);
}

// A client begins once its node is a member.
void Workload::ask_client(std::uint32_t index, std::uint64_t submission) {
  const SubmitLoad& spec = scenario_.workload[index];
  Load& load = loads_[index];
  const std::uint64_t turn = submission % spec.clients;
  std::optional<std::uint32_t>& client = load.clients[turn];
  if (!client) {
    const Member home = sender_of(index, submission, turn);
    if (home == core::kNobody) return machines_.block(core::kNobody, core::kBlockedWithoutNode);
    if (!machines_.present(home)) return;
    client = clients_.add(index, home);
  }
  const core::EventId last = clients_.newest_event(index);
  const Member node = last.number == 0 ? core::kNobody : clients_.ready_at(*client);
  const bool chained = node != core::kNobody && extends_chain(spec, load, last, node);
  draw_next(index, submission, clients_.home_of(*client), chained ? last : core::EventId{});
  clients_.ask(*client, load.next);
}

void Workload::draw_next(std::uint32_t index, std::uint64_t submission, Member member, core::EventId cause) {
  const SubmitLoad& spec = scenario_.workload[index];
  Load& load = loads_[index];
  load.chain_length = cause.number != 0 ? load.chain_length + 1 : 1;
  load.next.depends_on.clear();
  if (spec.kv_keys > 0 && spec.kv_fill)
    load.next = filling_put(spec, submission);
  else if (spec.kv_keys > 0)
    load.next = draw_operation(core::Rng::stream(seed_, core::Purpose::workload, {index, submission, 1}), spec.kv_keys);
  else if (scenario_.event_content)
    scenario_.event_content->draw(core::Rng::stream(seed_, core::Purpose::workload, {index, submission, 1}), member,
                                  timeline_.now(), load.next);
  if (cause.number != 0) load.next.depends_on.push_back(cause);
}

// A node that has yet to join, or has left, has no clients.
void Workload::turn_away(Member member) {
  if (!machines_.present(member)) return;
  const bool is_down = machines_.state(member) == ProcessState::down;
  machines_.block(member, is_down ? core::kBlockedByCrash : core::kBlockedByPause);
}

// `causes`: indices of the loads and events on whose newest submissions this one depends.
void Workload::log(Member member, std::uint32_t index, const core::Submission& submission,
                   const std::vector<std::uint32_t>& causes) {
  if (decisions_ == nullptr) return;
  PlannedEvent event{.name = {}, .from = member, .at = timeline_.now() - core::Instant{}, .after = {}};
  if (submission.type.starts_with("kv."))
    event.kv = submission.type.substr(3) + " " + submission.payload;
  else
    event.size = static_cast<std::uint32_t>(submission.payload.size());
  event.client = submission.client;
  if (!event.client.empty()) event.number = submission.client_number;
  for (const std::uint32_t cause : causes) event.after.push_back(logged_[cause]);
  std::sort(event.after.begin(), event.after.end());
  logged_[index] = static_cast<std::uint32_t>(decisions_->events.size());
  if (index >= loads_.size()) decisions_->planned[index - loads_.size()] = logged_[index];
  decisions_->events.push_back(std::move(event));
}

// The next event of a chain is submitted at another node, which the last event's node can reach; the last event must
// have been accepted.
bool Workload::extends_chain(const SubmitLoad& spec, const Load& load, core::EventId last, Member member) const {
  if (last.number == 0 || load.chain_length >= spec.chain || last.member() == member) return false;
  return machines_.submitted(last) && network_.open(last.member(), member);
}

std::vector<Member> Workload::senders_of(const SubmitLoad& load, std::uint64_t index, std::uint64_t submission) const {
  const std::vector<NodeStatus> statuses = machines_.statuses();
  const core::Rng rng = core::Rng::stream(seed_, core::Purpose::workload, {index, submission});
  return TargetResolver(scenario_.group, statuses, core::kNobody, rng).find(load.from);
}

}  // namespace sim
