// The user's monitor within a run: it gets facts, starts and crashes, and what it finds goes to the recorder.
#pragma once

#include <set>

#include "sim/process/computer/computers.hpp"
#include "sim/record/troubled_nodes.hpp"
#include "tools/programs/hosted/hosted_object.hpp"

namespace tools {

class RunMonitor {
 public:
  // If no node has a monitor, facts are only recorded. REQUIRES: both outlive it.
  RunMonitor(const ComputerRun& run, CrashGuard& guard);
  ~RunMonitor();
  RunMonitor(const RunMonitor&) = delete;
  RunMonitor& operator=(const RunMonitor&) = delete;

  void on_start(core::Member node);
  void on_crash(core::Member node);
  // It is recorded at once, since a fault in the middle of the node's step must not part it from the node's saves.
  void on_fact(core::Member node, const std::string& type, const std::string& body);
  void end(std::vector<std::string>& notes);

  [[nodiscard]] const std::vector<sim::RuleAccount>& accounts() const { return accounts_; }

 private:
  void step(const HostedObject::Item& input);
  void on_breach(const HostedObject::Item& input, const HostedObject::Output& breach);
  void record(core::Kind kind, core::Member node, const core::Details& details);
  [[nodiscard]] std::string occasion_of(const HostedObject::Item& input) const;
  [[nodiscard]] core::Duration calm() const;

  const ComputerRun& run_;
  std::optional<HostedObject> monitor_;
  bool ended_ = false;
  sim::TroubledNodes troubled_;
  std::vector<core::Instant> up_since_;  // by node; never(): it is down
  std::set<std::string> broken_;         // rules; each is reported once
  std::vector<sim::RuleAccount> accounts_;
};

}  // namespace tools
