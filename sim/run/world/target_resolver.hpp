// Finds the members that a target such as `leader`, `random 2` or `minority` stands for at this moment.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/member_set.hpp"
#include "core/base/rng.hpp"
#include "core/group/config.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

enum class ProcessState : std::uint8_t { up, paused, down };

// What an observer outside knows about a member. Targets depend on nothing else.
struct NodeStatus {
  ProcessState state = ProcessState::down;
  core::Epoch leads = 0;  // the epoch that it leads according to its own `role` records; 0: none
  bool present = true;    // it has started and not left for good
};

// One resolver serves one injection of a fault, so that two `random` atoms of the same fault draw different nodes.
// REQUIRES: config and statuses outlive it.
class TargetResolver {
 public:
  // `it`: the node whose record triggered the fault, or kNobody.
  TargetResolver(const core::Config& config, const std::vector<NodeStatus>& statuses, Member it, core::Rng rng);

  // Ascending, each member once. Empty if no member fits.
  std::vector<Member> find(const Target& target);

  // All members in random order, the same at each call. Members that are not present come last.
  const std::vector<Member>& shuffled();

  [[nodiscard]] ProcessState state(Member member) const { return statuses_[member].state; }
  [[nodiscard]] std::size_t size() const { return statuses_.size(); }

 private:
  void find(const Atom& atom, core::MemberSet& found);
  void draw(std::uint32_t count, core::MemberSet& found);
  void draw_from(std::vector<Member> pool, std::uint32_t& count, core::MemberSet& found);
  [[nodiscard]] std::size_t present() const;
  [[nodiscard]] Member leader() const;
  [[nodiscard]] Member outermost(bool highest) const;
  [[nodiscard]] bool live(Member member) const { return statuses_[member].state == ProcessState::up; }

  const core::Config& config_;
  const std::vector<NodeStatus>& statuses_;
  Member it_;
  core::Rng rng_;
  core::MemberSet drawn_;         // by the `random` atoms so far
  std::vector<Member> shuffled_;  // empty until it is needed
};

}  // namespace sim
