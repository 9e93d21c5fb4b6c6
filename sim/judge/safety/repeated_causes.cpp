#include "sim/judge/safety/repeated_causes.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/order/client_table.hpp"

namespace sim {

std::uint64_t RepeatedCauses::request_at(EventIndex event) const {
  return event < requests_.size() ? requests_[event] : 0;
}

void RepeatedCauses::on_submit(const core::Event& submitted, EventIndex event) {
  const auto is_numbered = [&](core::EventId cause) { return request_at(history_.find(cause)) != 0; };
  if (std::ranges::any_of(submitted.depends_on, is_numbered)) causes_.try_emplace(event, submitted.depends_on);
  if (submitted.client.empty()) return;
  core::Hasher request;
  request.text(submitted.client);
  request.word(submitted.client_number);
  if (event >= requests_.size()) requests_.resize(event + std::size_t{1});
  requests_[event] = request.digest().low;
}

// A later leader may have dropped the entry that names the first copy.
void RepeatedCauses::on_rejection(const core::Record& entry, EventIndex rejected) {
  const core::EventId id = entry.event->rejects;
  for (const core::EventId first_copy : entry.event->depends_on) {
    repetitions_.try_emplace(id, Repetition{first_copy, entry.id.epoch()});
    if (request_at(history_.find(first_copy)) == request_at(rejected)) continue;
    findings_.violated(Invariant::causal, entry.at, [&] {
      return names_.of(entry.id) + " takes " + names_.of(id) + " for a repetition of " + names_.of(first_copy) +
             ", which is another request";
    });
  }
  const auto causes = causes_.find(rejected);
  if (entry.event->payload != core::kRejectedCause || causes == causes_.end()) return;
  const auto is_rejected = [&](core::EventId cause) {
    const auto repetition = repetitions_.find(cause);
    if (repetition != repetitions_.end()) return repetition->second.epoch != entry.id.epoch();
    return history_.facts(history_.find(cause)).seq == 0;
  };
  if (std::ranges::any_of(causes->second, is_rejected)) return;
  findings_.violated(Invariant::causal, entry.at, [&] {
    return names_.of(entry.id) + " rejects " + names_.of(id) + " for its causes, though a copy of each is in the order";
  });
}

bool RepeatedCauses::explains(EventIndex event, const std::vector<core::EventId>& causes) const {
  const auto first_copy_of = [&](core::EventId cause) {
    const auto repetition = repetitions_.find(cause);
    return repetition == repetitions_.end() ? cause : repetition->second.first_copy;
  };
  const auto submitted = causes_.find(event);
  return submitted != causes_.end() && std::ranges::equal(submitted->second, causes, {}, first_copy_of);
}

}  // namespace sim
