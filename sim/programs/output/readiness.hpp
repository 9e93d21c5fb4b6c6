// Which nodes have got through their first start: `after`, `setup` and `observe.ready`.
#pragma once

#include "core/step/effects.hpp"
#include "sim/programs/output/pattern.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

class Readiness {
 public:
  // Throws BadInput. REQUIRES: the scenario has servers, and outlives this.
  explicit Readiness(const Scenario& scenario);

  void on_servers_started(core::Instant now, Member node);
  void on_line(core::Instant now, Member node, const std::string& line);  // of a server, not of its `setup`

  [[nodiscard]] bool may_begin(Member node) const { return awaited_by(node).empty(); }
  [[nodiscard]] core::Instant all_ready_at() const;  // never(): they are not
  [[nodiscard]] core::Instant all_started_at() const;
  void end(core::Effects& out) const;

 private:
  struct Node {
    core::Instant started = core::Instant::never(), matched = core::Instant::never();
    std::string last_line{};

    [[nodiscard]] core::Instant ready_at() const { return std::max(started, matched); }
  };

  [[nodiscard]] std::string awaited_by(Member node) const;  // the name of one; "": none
  [[nodiscard]] std::string why_not(Member node) const;

  const Scenario& scenario_;
  Pattern ready_;
  std::vector<Node> nodes_;
};

}  // namespace sim
