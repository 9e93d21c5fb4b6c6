// Brings each new process to the point where clients may use it: `init`, then `topology` if the workload has one.
#pragma once

#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/base/text/json.hpp"
#include "sim/programs/clients/plan.hpp"

namespace tools {

class NodeSetup {
 public:
  static constexpr core::Duration kTimeout = core::Duration::s(10);

  // What to do after an answer.
  struct Next {
    Json request;         // to send; null: none
    std::string problem;  // what is wrong with the answer; empty: nothing
  };

  // REQUIRES: `plan` outlives the setup.
  explicit NodeSetup(const TestPlan& plan) : plan_{plan}, nodes_(plan.node_names.size()) {}

  // A process has started: the body to send to it.
  Json on_start(core::Member node);
  // `start`: starts() when the request was sent. Answers to requests to an earlier process are ignored.
  Next on_answer(core::Member node, std::size_t start, const Json& answer);
  // No answer came in time. Returns the type of the request; empty: it was for a process that has ended.
  std::string on_timeout(core::Member node, std::size_t start);

  // The process has ended. It owes no answer.
  void on_end(core::Member node);

  [[nodiscard]] std::size_t starts(core::Member node) const { return nodes_[node].starts; }
  [[nodiscard]] bool ready(core::Member node) const { return nodes_[node].stage == Stage::ready; }
  // It has a request, and has not answered yet.
  [[nodiscard]] bool waits(core::Member node) const {
    return nodes_[node].stage == Stage::init || nodes_[node].stage == Stage::topology;
  }
  // Each node is ready or has failed to become so.
  [[nodiscard]] bool complete() const;

 private:
  enum class Stage { down, init, topology, ready, failed };
  struct Node {
    std::size_t starts = 0;
    Stage stage = Stage::down;
  };

  const TestPlan& plan_;
  std::vector<Node> nodes_;
};

}  // namespace tools
