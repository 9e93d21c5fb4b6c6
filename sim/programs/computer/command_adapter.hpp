// `program` as command lines: each request of a client runs one, whose exit code and output make the answer.
#pragma once

#include <list>

#include "sim/judge/operations/wire.hpp"
#include "sim/programs/computer/node_programs.hpp"

namespace tools::program {

class CommandAdapter {
 public:
  explicit CommandAdapter(NodePrograms& node) : node_{node} {}  // which outlives this

  void on_request(core::Instant now, std::string_view line, core::Effects& out);
  [[nodiscard]] core::Instant next_timer() const {
    return open_.empty() ? core::Instant::never() : open_.front().deadline;
  }
  void after_run(core::Instant now, core::Effects& out);

 private:
  struct Request {
    WireMessage message;
    std::shared_ptr<NodeProcess> process;  // null: it is over
    core::Instant deadline;
    std::vector<std::string> printed{};
    std::string complaint{};  // its last line on stderr
    std::size_t bytes = 0;    // that it takes to keep what it has printed
  };

  [[nodiscard]] Json result_of(const Request& request, const NodeProcess::End& end) const;

  NodePrograms& node_;
  std::list<Request> open_;
};

}  // namespace tools::program
