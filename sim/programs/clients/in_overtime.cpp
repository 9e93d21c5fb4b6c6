// What the clients do after their load. Besides the judge's questions they have their own: they read back what was
// written, try each type of request that has never succeeded, and repeat final reads that have come too early.
#include <algorithm>

#include "sim/judge/histories/check.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/clients/final_reads.hpp"
#include "sim/programs/clients/history_problems.hpp"
#include "sim/programs/clients/maelstrom_clients.hpp"
#include "sim/scenario/rules.hpp"

namespace tools {

using core::Duration;
using core::Instant;

namespace {

bool has_answered_final_read(const History& history) {
  return std::ranges::any_of(history,
                             [](const Operation& one) { return one.last && one.result == Operation::Result::ok; });
}

}  // namespace

// In a generated run, the faults may have kept the nodes from starting until the load was over.
void MaelstromClients::begin_overtime(Instant /*now*/, const sim::Aftermath& aftermath) {
  overtime_.emplace(Overtime{.aftermath = aftermath, .operations_before = history_.size()});
  overtime_->unanswered = unanswered_types(history_, history_.size(), plan_).types;
  const bool has_load = plan_.interval != Duration::forever() || !plan_.requests.empty();
  if (history_.empty() && has_load && plan_.overtime) overtime_->unanswered = {kAnyRequest};
}

bool MaelstromClients::has_questions(Instant now) {
  Overtime& overtime = *overtime_;
  if (overtime.doubted < overtime.aftermath.since) {
    overtime.doubted = overtime.aftermath.since;
    overtime.progress.reset();
    read_back_.doubt(now, overtime.doubted);
  }
  if (makes_final_reads(now) || next_final_reads() != Instant::never()) return true;
  if (plan_.has_final_reads() && !overtime.reads_are_over && has_answered_final_read(history_)) report_history();
  return !own_questions(now).empty();
}

// That a whole group has stopped is for the judge to say. The clients report only a key that is left out.
sim::Questions MaelstromClients::own_questions(Instant now) {
  const sim::Aftermath& aftermath = overtime_->aftermath;
  const Duration waited = now - overtime_->progress.value_or(now);
  const bool reads_back = read_back_.any_unread() && waited <= aftermath.allowed + plan_.request_timeout() * 6;
  const std::string key = reads_back || !aftermath.owes_service ? "" : read_back_.first_unread();
  const auto is_served = [](const Operation& one) { return one.result == Operation::Result::ok; };
  if (!key.empty() && std::ranges::any_of(std::span{history_}.subspan(overtime_->operations_before), is_served) &&
      reported_.emplace(0, sim::kNoRecovery).second)
    problems_.push_back({sim::kNoRecovery, "no node has served a read of " + key + " since " +
                                               sim::in_seconds(now - waited) + ", so it may be lost"});
  sim::Questions questions;
  aftermath.judged.each([&](std::size_t index) {
    const auto node = static_cast<core::Member>(index);
    if (reads_back) questions.insert({node, kReadBack});
    if (waited > aftermath.allowed) return;
    for (const std::string& type : overtime_->unanswered) questions.insert({node, type});
  });
  return questions;
}

void MaelstromClients::on_result_in_overtime(Instant now, const Operation& operation, bool has_read_back) {
  Overtime& overtime = *overtime_;
  bool is_progress = has_read_back || (operation.last && operation.result == Operation::Result::ok);
  if (!overtime.unanswered.empty() && operation.result != Operation::Result::unknown) {
    std::vector<std::string> left = unanswered_types(history_, overtime.operations_before, plan_).types;
    is_progress = std::exchange(overtime.unanswered, left) != left || is_progress;
  }
  if (is_progress && overtime.progress) overtime.progress = now;
}

bool MaelstromClients::makes_final_reads(Instant now) const {
  return open_final_reads_ > 0 ||
         (plan_.has_final_reads() && begun_ && now < reads_until_ && next_ask() != Instant::never());
}

// When the next round is due. A loss counts once the nodes have had their time. REQUIRES: no round is in progress.
Instant MaelstromClients::next_final_reads() {
  Overtime& overtime = *overtime_;
  if (!plan_.has_final_reads() || overtime.reads_are_over || !begun_ || history_.empty()) return Instant::never();
  for (Operation& one : std::span{history_}.first(std::exchange(overtime.replaced_reads, 0)))
    if (std::exchange(one.last, false)) is_checked_ = false;
  check_history();
  const auto is_final = [&](const Contradiction& one) { return is_of_final_read(one, history_); };
  const bool shows_loss = !contradictions_.empty() && std::ranges::all_of(contradictions_, is_final);
  const bool can_read = overtime.aftermath.judged.count() > 0;
  if (reads_from_ < overtime.aftermath.since && (shows_loss || can_read)) return overtime.aftermath.since;

  const Instant calm = std::max(overtime.aftermath.since, plan_.last_operation());
  if (shows_loss && reads_from_ >= calm + kUsualTimeToSpread) overtime.was_late = true;
  const bool lacks_answer = can_read && !has_answered_final_read(history_) &&
                            (std::ranges::any_of(history_, &Operation::last) ||
                             std::ranges::count(contradictions_, kNotDecided, &Contradiction::rule) > 0);
  Instant until = shows_loss ? calm + plan_.time_to_spread() : Instant{};
  if (lacks_answer) until = overtime.progress.value_or(reads_from_) + overtime.aftermath.allowed;
  if (reads_from_ >= until) return Instant::never();
  return std::min(until, reads_from_ + std::max(Duration::s(1), shows_loss ? (reads_from_ - calm) / 4 : Duration{}));
}

void MaelstromClients::begin_final_reads(Instant now, Output& out) {
  const auto is_final = [&](const Contradiction& one) { return is_of_final_read(one, history_); };
  if (std::ranges::any_of(contradictions_, is_final)) overtime_->replaced_reads = history_.size();
  reads_until_ = now + (reads_until_ - reads_from_);
  next_operation_ = reads_from_ = now;
  for (Client& client : clients_) {
    client.done = false;
    client.final_reads = 0;
  }
  ask_due(now, out);
}

// One request at a time for each node. A write could repair what the final reads look for, so those come first.
void MaelstromClients::ask(Instant now, const sim::Questions& questions, Output& out) {
  sim::Questions all = questions;
  const auto is_read = [](const sim::Question& question) { return question.type == sim::kFinalRead; };
  bool only_reads = plan_.has_final_reads() || plan_.judges_order();
  if (overtime_) {
    overtime_->progress = overtime_->progress.value_or(now);
    if (makes_final_reads(now)) return;
    const Instant round = next_final_reads();
    if (round <= now) return begin_final_reads(now, out);
    if (round != Instant::never()) return;
    all.merge(own_questions(now));
    only_reads = plan_.has_final_reads() && !overtime_->reads_are_over && std::ranges::any_of(all, is_read);
  } else if (!plan_.requests.empty() || (plan_.has_final_reads() && now >= plan_.first_final_read())) {
    return;
  }
  for (const sim::Question& question : further_.in_turn(all)) {
    if (question.node >= clients_.size() || (only_reads && !is_read(question))) continue;
    Client& client = clients_[question.node];
    if (client.busy || !setup_.ready(client.node)) continue;
    if (overtime_ && further_.must_wait(question, now, history_)) return;
    const bool may_be_final = overtime_ && plan_.has_final_reads() && !overtime_->reads_are_over;
    if (may_be_final && !is_read(question) && has_answered_final_read(history_)) {
      overtime_->reads_are_over = true;
      reads_until_ = now;
    }
    start_operation(now, client, further_.make(question, client.number, history_), may_be_final && is_read(question),
                    out);
  }
}

}  // namespace tools
