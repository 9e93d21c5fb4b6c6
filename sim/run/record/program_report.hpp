// What came of the programs of a run, besides the verdict.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/judge/verdict/rule_account.hpp"

namespace sim {

struct LatencyStats {
  std::size_t count = 0;  // 0: there is nothing to say
  core::Duration median, p95, p99, max;
};

struct OperationStats {
  struct Count {
    std::string type;
    std::size_t ok = 0, failed = 0, unknown = 0;
    std::size_t unclear = 0;  // of the unknown ones: answered by an error that leaves the result open
  };
  std::vector<Count> counts;  // by type, in the order of their first request
  LatencyStats answers;       // from request to answer, of operations that are ok
  // From the time when an element is known to be in the set until every later read has it; of elements in broadcast and
  // g-set that the newest reads have. Gossip Glomers limits these in its efficiency exercises.
  LatencyStats visibility;
};

// On stdout.
struct PrintedLine {
  core::Member node = 0;
  core::Instant at;
  core::Digest text;
  friend bool operator==(const PrintedLine&, const PrintedLine&) = default;
};

// What a client asked, and what came of it.
struct ClientRequest {
  core::Member node = core::kNobody;  // that was asked
  core::Instant begin, end;           // end: Instant::never() if there was no clear answer in time
  std::string body;                   // a JSON object
  bool last = false;                  // clients make it by themselves after any load: a final read, or one in overtime
};

struct ProgramReport {
  OperationStats operations;
  std::uint64_t service_messages = 0;   // between nodes and Maelstrom's services, both ways
  std::vector<ClientRequest> requests;  // by `begin`
  // For each violated rule that is about them: the requests that contradict each other, as ascending indices. Of
  // several violations, the first.
  std::map<std::string, std::vector<std::size_t>> contradictions;
  std::vector<std::string> warnings;  // what could not be repeated or simulated, each a sentence
  Notes notes{};                      // for the verdict
  std::vector<RuleAccount> rules{};   // likewise: of the workload, the patterns and the command
  std::vector<PrintedLine> printed;   // all, in order
  core::Instant ready_at{};           // see awaits_readiness(); never(): some node was not
  core::Instant started_at{};         // likewise, but whatever the servers print
};

}  // namespace sim
