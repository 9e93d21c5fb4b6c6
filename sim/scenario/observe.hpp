// `observe`: how the output of programs and servers is read.
#pragma once

#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace sim {

// Regular expressions for lines of output; "": none.
struct Observe {
  struct Exclusive {
    std::string name, from, until;
  };
  std::string leader, follower, deliver;
  core::Duration handover = core::Duration::s(1);  // how long two leaders without epochs may overlap
  std::vector<Exclusive> exclusive;
  std::string ready{};
  std::vector<std::string> never{}, sometimes{};
  std::vector<std::string> files{};  // patterns of paths, as a shell has them
  bool implied_roles = false;  // `leader` and `follower` are not from the file, but those of <bellwether/node.hpp>
  std::string suspect{}, trust{};
  bool implied_suspicions = false;  // as `implied_roles`

  // Some rule is checked by the patterns.
  [[nodiscard]] bool judges() const {
    return !leader.empty() || !deliver.empty() || !suspect.empty() || !exclusive.empty() || !never.empty();
  }
  [[nodiscard]] bool names_leader() const { return leader.find("<leader>") != std::string::npos; }
  [[nodiscard]] bool has_epochs() const { return leader.find("<epoch>") != std::string::npos; }
  [[nodiscard]] bool names_events() const { return deliver.find("<event>") != std::string::npos; }
  // It is known when a leadership ends.
  [[nodiscard]] bool knows_followers() const { return !follower.empty() || names_leader(); }
};

}  // namespace sim
