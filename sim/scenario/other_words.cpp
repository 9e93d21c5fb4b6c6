#include "sim/scenario/other_words.hpp"

#include <algorithm>

#include "sim/base/text/words.hpp"

namespace sim {
namespace {

struct OtherWords {
  std::string_view theirs;  // each between blanks
  std::string_view ours, example;
};

constexpr OtherWords kOtherWords[]{
    {" kill stop fail down sigkill ", "crash", "'crash: n1'"},
    {" sigterm term ", "terminate", "'terminate: n1'"},
    {" exec command cmd shell ", "run", "'run: {node: n1, command: mycli get a}'"},
    {" stdin send ", "input", "'input: {node: n1, line: put a 1}'"},
    {" depends_on ", "after", "'after: n1'"},
    {" shutdown poweroff reboot ", "power_off", "'power_off: n1, for: 5s'"},
    {" recover revive up ", "restart", "'restart: n1'"},
    {" freeze suspend hang sigstop ", "pause", "'pause: n1, for: 5s'"},
    {" resume unpause thaw sigcont ", "for", "'pause: n1, for: 5s'"},
    {" duration length lasts during ", "for", "'for: 5s'"},
    {" end ", "until", "'at: 10s, until: 15s'"},
    {" time after start begin ", "at", "'at: 10s'"},
    {" interval period repeat ", "every", "'every: 5s'"},
    {" disconnect blackhole unplug ", "isolate", "'isolate: n1'"},
    {" split netsplit ", "partition", "'partition: halves'"},
    {" reconnect reset ", "heal", "'heal: all'"},
    {" skew clock_skew drift bump ", "clock", "'clock: {node: n1, step: 5s}'"},
    {" latency delay slow lag jitter ", "link", "'link: {from: n2, both: true, latency: 100ms}'"},
    {" loss drop packet_loss flaky ", "link", "'link: {loss: 30%}'"},
    {" duplicate reorder bandwidth netem network ", "link", "'link: {duplicate: 1%, reorder: 5%, bandwidth: 1Mbit}'"},
    {" type kind action fault ", "crash", "'crash: n1': the fault is the key, its nodes the value"},
    {" delay lag jitter ", "latency", "'latency: 10ms..50ms'"},
    {" drop packet_loss drop_rate loss_rate ", "loss", "'loss: 1%'"},
    {" rate throughput ", "bandwidth", "'bandwidth: 1Mbit'"},
    {" latency delay loss bandwidth links ", "network", "'network: {default: {latency: 10ms, loss: 1%}}'"},
    {" nemesis chaos failures events ", "faults", "'faults: [{at: 10s, crash: leader}]'"},
    {" node_count node-count replicas members cluster ", "nodes", "'nodes: 5'"},
    {" time_limit time-limit time length ", "duration", "'duration: 60s'"},
    {" assert asserts assertions checks invariants ", "expect", "'expect: {delivered: all}'"},
    {" latency loss duplicate reorder bandwidth ", "default", "'default: {latency: 10ms, loss: 1%}'"},
    {" heartbeat heartbeat_interval ", "timing", "'timing: {heartbeat_interval: 200ms}'"},
    {" election_timeout ", "timing", "'timing: {election_timeout: 2s}'"},
    {" heartbeat ", "heartbeat_interval", "'heartbeat_interval: 200ms'"},
    {" elections max_elections terms failovers ", "leader_changes", "'leader_changes: 2'"},
    {" detected_within detection_time suspect suspected ", "suspected_within", "'suspected_within: 3s'"},
    {" false_positives ", "false_suspicions", "'false_suspicions: 0'"},
    {" messages max_messages ", "sent_at_most", "'sent_at_most: {ELECTION: 10}'"},
    {" phi phi_threshold detector failure_detector ", "timing", "'timing: {phi_threshold: 12}'"},
    {" phi threshold ", "phi_threshold", "'phi_threshold: 12'"},
    {" quorum takeover storage ", "group", "'group: {quorum: none}'"},
    {" leader coordinator ", "final_leader", "'final_leader: n3'"},
    {" command cmd exec servers services ", "server", "'server: python3 node.py {name}'"},
    {" environment ", "env", "'env: {LOG_LEVEL: info}'"},
    {" load clients traffic ", "workload", "'workload: [{submit: 20/s}]'"}};

}  // namespace

std::string hint_for_other_word(std::string_view word, const Words& known) {
  if (word.find(' ') != std::string_view::npos) return "";
  const std::string between_blanks = ' ' + lower(word) + ' ';
  if ((word == "node" || word == "nodes" || word == "target") && std::ranges::count(known, "rolling_restart") > 0)
    return "; the nodes stand in the value of the fault's own key";
  for (const auto& [theirs, ours, example] : kOtherWords)
    if (theirs.find(between_blanks) != std::string_view::npos && std::ranges::count(known, ours) > 0)
      return "; use '" + std::string{ours} + "', as in " + std::string{example};
  return "";
}

}  // namespace sim
