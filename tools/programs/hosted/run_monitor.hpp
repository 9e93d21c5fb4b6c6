// The user's monitors within a run: each gets all facts, starts and crashes, and what it finds goes to the recorder.
#pragma once

#include <list>
#include <set>

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/computer/computers.hpp"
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
  void end_time(sim::Notes& notes);  // ends those that have an on_end(); the others also watch the overtime
  void end(sim::Notes& notes);

  [[nodiscard]] const std::vector<sim::RuleAccount>& accounts() const { return accounts_; }

 private:
  struct Monitor {
    Monitor(CopyPool& copies, std::uint64_t seed, CrashGuard& guard)
        : object{copies, HostedObject::Role::monitor, seed, guard} {}

    HostedObject object;
    std::string file;  // without its folder
    bool judges_end = false;
    bool ended = false;
    bool has_required = false, has_required_at_end = false;
  };

  void step_all(const HostedObject::Item& input);
  void step(Monitor& monitor, const HostedObject::Item& input);
  void end(Monitor& monitor, sim::Notes& notes);
  void on_rule(Monitor& monitor, const HostedObject::Output& rule);
  void on_breach(const HostedObject::Item& input, const HostedObject::Output& breach);
  void record(core::Kind kind, core::Member node, const core::Details& details);
  [[nodiscard]] std::string name_of(const Monitor& monitor) const;
  [[nodiscard]] std::string occasion_of(const HostedObject::Item& input) const;
  [[nodiscard]] core::Duration calm() const;

  const ComputerRun& run_;
  std::list<Monitor> monitors_;
  std::vector<core::Instant> up_since_;  // by node; never(): it is down
  std::set<std::string> broken_;         // rules; each is reported once
  std::vector<sim::RuleAccount> accounts_;
};

}  // namespace tools
