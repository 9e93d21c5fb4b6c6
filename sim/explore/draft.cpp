#include "sim/explore/draft.hpp"

#include <utility>

#include "sim/explore/fingerprints.hpp"

namespace sim {

void Draft::start_from(const State& state) {
  state_ = state;
  edited_ = {};
}

Process& Draft::edit(core::Member member) {
  std::shared_ptr<Process>& own = own_[member];
  std::shared_ptr<const Process>& current = state_.processes[member];
  edited_[member] = true;
  if (current == own) return *own;
  if (own == nullptr)
    own = std::make_shared<Process>(*current);
  else
    *own = *current;
  current = own;
  return *own;
}

void Draft::update_fingerprints() {
  for (core::Member member = 0; member < state_.size(); ++member)
    if (std::exchange(edited_[member], false)) own_[member]->fingerprint = fingerprint_of(*own_[member], member);
}

core::Digest Draft::fingerprint() {
  update_fingerprints();
  return state_.fingerprint();
}

State Draft::finish() {
  update_fingerprints();
  for (core::Member member = 0; member < state_.size(); ++member)
    if (state_.processes[member] == own_[member]) own_[member] = nullptr;
  return state_;
}

}  // namespace sim
