#include "sim/judge/deadlines/waiting_events.hpp"

#include <algorithm>
#include <utility>

namespace sim {

using core::Duration;

void WaitingEvents::add(WaitingEvent event) {
  event.began = clock_;
  volume_ = volume_ + event.volume;
  events_.push_back(std::move(event));
  if (events_.size() == 1) check_causes();
}

bool WaitingEvents::remove(EventIndex event) {
  const auto found = std::ranges::find(events_, event, &WaitingEvent::event);
  if (found == events_.end()) return false;
  if (found == events_.begin()) {
    pop_oldest();
  } else {
    volume_ = volume_ - found->volume;
    events_.erase(found);
  }
  return true;
}

void WaitingEvents::remove_decided(core::Member member) {
  while (!events_.empty() && history_->decided(member, events_.front().event)) pop_oldest();
}

void WaitingEvents::pop_oldest() {
  earliest_due_ = std::min(due(), clock_ + events_.front().allowed.bound);
  volume_ = volume_ - events_.front().volume;
  events_.pop_front();
  for (const WaitingEvent& orphan : orphans_) volume_ = volume_ - orphan.volume;
  orphans_.clear();
  held_ = {};
  check_causes();
}

void WaitingEvents::on_crash() {
  for (WaitingEvent& event : events_) orphans_.push_back(std::move(event));
  events_.clear();
  check_causes();
}

void WaitingEvents::on_new_leader(const Allowances& allowances) {
  Volume behind;
  for (auto event = events_.rbegin(); event != events_.rend(); behind = behind + event++->volume) {
    Duration& transfer = event->allowed.transfer;
    transfer = std::max(transfer, std::min(waited(*event), transfer) + allowances(behind).transfer);
  }
  held_ = {};
}

void WaitingEvents::on_new_quorum(const Allowances& allowances) {
  Volume behind;
  for (auto event = events_.rbegin(); event != events_.rend(); behind = behind + event++->volume) {
    const Allowance now = allowances(behind);
    Allowance& own = event->allowed;
    own.bound = std::max(own.bound, now.bound);
    own.transfer = std::max(own.transfer, now.transfer);
    own.repeats = std::clamp(own.repeats, now.repeats, waited(*event) + now.repeats);
  }
}

void WaitingEvents::on_overtaken(Duration transfer, core::Instant since) {
  for (auto event = events_.rbegin(); event != events_.rend(); ++event) {
    const bool recent = waited(*event) <= event->allowed.bound + event->allowed.repeats;
    if (!recent || history_->facts(event->event).submitted < since) break;
    event->allowed.transfer = event->allowed.transfer + transfer;
  }
}

void WaitingEvents::check_causes() {
  const auto undecided = [this](EventIndex event) { return is_undecided(event); };
  const auto lacks = [&](const WaitingEvent& event) {
    return undecided(event.event) && std::ranges::any_of(event.causes, undecided);
  };
  const std::int64_t now =
      events_.empty() ? 0 : std::ranges::count_if(orphans_, lacks) + (lacks(events_.front()) ? 1 : 0);
  if (std::exchange(lacking_, now) > now) held_ = {};
}

void WaitingEvents::run(Duration time, JudgedTime& times, std::int64_t members) {
  if (events_.empty()) {
    clock_ = clock_ + time;
    return;
  }
  const Duration held = lacks_cause() ? std::min(time, hold_timeout_ - held_) : Duration{};
  held_ = held_ + held;
  const Allowance& allowed = events_.front().allowed;
  const Duration from = waited(events_.front()), to = from + time - held;
  clock_ = clock_ + time - held;
  const auto within = [&](Duration begin, Duration length) {
    return std::clamp(to, begin, begin + length) - std::clamp(from, begin, begin + length);
  };
  const Duration transfer = within(TimeLimits::kBound, allowed.bound - TimeLimits::kBound + allowed.transfer);
  const Duration repeats = within(allowed.bound + allowed.transfer, allowed.repeats);
  times.book(Exemption::lost_cause, held / members);
  times.book(Exemption::transfer, transfer / members);
  times.book(Exemption::lost_message, repeats / members);
  times.waited_judged = times.waited_judged + time - held - transfer - repeats;
}

std::optional<Exemption> WaitingEvents::exemption() const {
  if (events_.empty() || events_.front().reported) return std::nullopt;
  if (lacks_cause()) return Exemption::lost_cause;
  const WaitingEvent& oldest = events_.front();
  if (waited(oldest) <= TimeLimits::kBound) return std::nullopt;
  const bool is_repeated =
      oldest.allowed.repeats > Duration{} && waited(oldest) > oldest.allowed.bound + oldest.allowed.transfer;
  return is_repeated ? Exemption::lost_message : Exemption::transfer;
}

const WaitingEvent* WaitingEvents::take_overdue() {
  if (events_.empty() || events_.front().reported || clock_ <= due()) return nullptr;
  for (WaitingEvent& event : events_) event.reported = true;
  return &events_.front();
}

Volume WaitingEvents::sent_ahead() const {
  Volume sent;
  const auto add = [&](const WaitingEvent& event) {
    if (sent.bytes < TimeLimits::kWindow.bytes && is_undecided(event.event)) sent = sent + event.volume;
  };
  std::ranges::for_each(orphans_, add);
  std::ranges::for_each(events_, add);
  return sent;
}

bool WaitingEvents::is_undecided(EventIndex event) const {
  return history_->facts(event).seq == 0 && history_->facts(event).rejected_by == 0;
}

Duration WaitingEvents::due() const {
  return std::max(earliest_due_, events_.front().began + events_.front().allowed.sum());
}

}  // namespace sim
