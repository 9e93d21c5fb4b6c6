#include "sim/scenario/invariants.hpp"

namespace sim {

const std::vector<InvariantRule>& test_rules() {
  static const std::vector<InvariantRule> all{
      {"program-ended", "A program runs until it is stopped."},
      {"message-storm", "All programs together print fewer than 100000 lines in a second."},
      {"no-init-answer", "Each program answers `init` within 10 s."},
      {"no-topology-answer", "Each program answers `topology` within 10 s, if the test sends it."},
      {"not-json", "Every line on stdout is a JSON object; other output belongs on stderr."},
      {"malformed-message", "Each message has the strings `src` and `dest` and the object `body`."},
      {"extra-key", "A message has no other keys than these and `id`."},
      {"unknown-destination", "Messages go to nodes, services and clients that exist."},
      {"unasked-answer", "An answer to a client names one of its requests in `in_reply_to`."},
      {"malformed-answer", "An answer has the type and the fields that its request asks for."},
      {"nothing-answered", "Some operation of each type succeeds."},
      {"wrong-delivery", "total-order: nodes deliver events that clients have submitted, and count them from 1."},
      {"nothing-delivered", "total-order: some node tells the service `judge` what it delivers."},
      {"not-available", "With `availability: total`, and in the test `echo`, every operation succeeds."},
      {"not-decided", "The answers suffice to judge them."},
      {"wrong-echo", "echo: the answer has the text of the request."},
      {"duplicate-id", "unique-ids: no two answers have the same id."},
      {"lost-broadcast",
       "broadcast: when the faults are over, each node has every message that was acknowledged or read."},
      {"lost-add", "g-set: when the faults are over, each node has every element that was acknowledged or read."},
      {"unsent-message", "broadcast, kafka: nodes return only messages that clients have sent."},
      {"unsent-element", "g-set: a read returns only elements that clients have added."},
      {"wrong-sum", "g-counter, pn-counter: when the faults are over, each node returns the sum of what was added."},
      {"not-linearizable",
       "lin-kv: the answers are those of a single store that executes one operation after another, each between its "
       "request and its answer. Errors 20 and 22 are answers, too: the key is missing, or has another value."},
      {"two-messages-at-one-offset", "kafka: an offset of a log belongs to one message."},
      {"offsets-not-ascending",
       "kafka: a poll returns messages in the order of their offsets, and what one client sends gets ascending ones."},
      {"skipped-offset", "kafka: a poll skips no message."},
      {"lost-write", "kafka: each acknowledged message can be read at some node in the end."},
      {"unwritten-value", "Transactions read only what others have written."},
      {"duplicate-element", "txn-list-append, kafka: a list or log has each element once."},
      {"incompatible-order", "txn-list-append: of two versions of a list, one is the beginning of the other."},
      {"internal", "A transaction sees its own writes, and no others come between its operations."},
      {"future-read", "A transaction does not read what it writes later."},
      {"lost-update", "No two transactions both read one version of a key and write that key."},
      {"G1a", "No transaction reads what a failed one has written."},
      {"G1b", "No transaction reads what another one has overwritten before its end."},
      {"G0", "The writes of transactions do not overlap."},
      {"G1c", "No two transactions read from each other, directly or by way of others."},
      {"G-single", "Each transaction sees the state of one moment."},
      {"G-nonadjacent", "Transactions that see the state of one moment each fit one order of writes."},
      {"G2", "The transactions fit one order, in which each sees what those before it have written."},
      {"G0-process", "As G0, and in agreement with the order of each client's requests."},
      {"G1c-process", "As G1c, and in agreement with the order of each client's requests."},
      {"G-single-process", "As G-single, and in agreement with the order of each client's requests."},
      {"G-nonadjacent-process", "As G-nonadjacent, and in agreement with the order of each client's requests."},
      {"G2-process", "As G2, and in agreement with the order of each client's requests."},
      {"G0-realtime", "The writes fit an order that agrees with the times of requests and answers."},
      {"G1c-realtime", "A transaction reads nothing from one that began after its end."},
      {"G-single-realtime", "Each transaction sees the state of one moment between its request and its answer."},
      {"G-nonadjacent-realtime", "As G-nonadjacent, and in agreement with the times of requests and answers."},
      {"G2-realtime", "The order of the transactions agrees with the times of requests and answers."}};
  return all;
}

}  // namespace sim
