// The outside of servers that get no requests.
#pragma once

#include "sim/run/world/programs.hpp"

namespace tools {

class NoClients final : public sim::Outside {
 public:
  void on_start(core::Instant, core::Member, Output&) override {}
  void on_line(core::Instant, core::Member, std::string_view, Output&) override {}
  void on_timers(core::Instant, Output&) override {}
  [[nodiscard]] core::Instant next_timer() const override { return core::Instant::never(); }
  [[nodiscard]] std::vector<Problem> end(core::Instant) override { return {}; }
};

}  // namespace tools
