#include "sim/programs/clients/plan.hpp"

#include <algorithm>
#include <span>
#include <string_view>

#include "sim/judge/verdict/names.hpp"
#include "sim/programs/clients/planned_requests.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/program_names.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

std::string one_of(std::string_view what, const std::string& name, std::span<const std::string_view> known) {
  if (std::find(known.begin(), known.end(), name) != known.end()) return {};
  std::string text = "unknown " + std::string(what) + " '" + name + "'; known are:";
  for (const std::string_view other : known) text.append(" ").append(other);
  return text;
}

}  // namespace

std::string TestPlan::problem() const {
  if (std::string text = one_of("workload", workload, sim::workload_names()); !text.empty()) return text;
  if (std::string text = one_of("topology", topology, sim::format::kTopologies); !text.empty()) return text;
  if (node_names.empty()) return "a test needs at least one node";
  for (auto name = node_names.begin(); name != node_names.end(); ++name) {
    if (name->empty() || std::count(name, node_names.end(), *name) > 1) return "each node needs a name of its own";
    if (std::string text = sim::program_name_problem(*name); !text.empty()) return "the name of a node: " + text;
  }
  if (concurrency == 0) return "a test needs at least one client";
  if (interval <= core::Duration{}) return "the time between operations must be above 0";
  if (key_count == 0 || max_txn_length == 0 || max_writes_per_key == 0)
    return "keys, transaction length and writes per key must be above 0";
  for (const PlannedRequest& request : requests)
    if (std::string text = request_problem(workload, request.body); !text.empty())
      return "the request at " + sim::in_seconds(request.at) + " " + text;
  return {};
}

bool TestPlan::has_final_reads() const {
  return sim::reads_at_end(workload);
}

bool TestPlan::judges_order() const {
  return sim::has_model(workload, sim::DataModel::events);
}

core::Duration TestPlan::request_timeout() const {
  return sim::has_model(workload, sim::DataModel::registers) ? std::max(latency * 10, core::Duration::s(1))
                                                             : core::Duration::s(5);
}

core::Duration TestPlan::run_length() const {
  core::Instant last = has_final_reads() ? last_final_read() : last_operation();
  if (judges_order()) last = first_final_read();  // until then, every node delivers
  return last - core::Instant{} + request_timeout();
}

}  // namespace tools
