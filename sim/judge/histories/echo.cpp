// Checks `echo`: the answer has the payload of the request.
#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

void check_echo(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (each.result != Operation::Result::ok) continue;
    const std::string sent = canonical(each.request.at("echo")), received = canonical(each.answer.at("echo"));
    if (sent == received) continue;
    found.add("wrong-echo",
              found.node(each) + " answered the echo of " + shortened(sent) + " with " + shortened(received) + " at " +
                  found.time_text(each.end),
              {i});
  }
}

}  // namespace tools
