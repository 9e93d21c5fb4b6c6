#include <vector>

#include "sim/scenario/rules.hpp"

namespace sim {

std::span<const Rule> test_rules() {
  using namespace failure;
  static const std::vector<Rule> all{
      {"program-ended", "A program runs until it is stopped."},
      {"server-ended", "A server runs in the foreground until it is stopped."},
      {"output-flood",
       "The servers of a run print at most 64 MB, and those of a node send at most 100000 packets in a second."},
      {"crash-loop",
       "With `restart_after`: a server does not keep ending within 10 s of its start while no fault is in force.",
       kOmission},
      {"setup-failed", "A `setup` that a fault has disturbed still ends with exit code 0."},
      {"never-ready", "Each node ends its `setup`, and prints a line like `observe.ready`.", kOmission},
      {"never", "No line of output matches `observe.never`.", kShownByLine},
      {"not-printed", "The command of a `run` prints a line that matches its `prints`.", kOmission},
      {kPatternUnmatched, "Each pattern under `observe` matches some line; `follower`, `suspect` and `trust` need not.",
       kOmission | kNeedsWholeRun | kNeedsLoad | kOfNoNode},
      {"not-a-number", "What a pattern captures as `epoch` or `seq` is a whole number.", kShownByLine},
      {"two-leaders",
       "Without epochs, and unless `group.quorum` is none: no two running nodes both lead for longer than "
       "`observe.handover`.",
       kHasCases},
      {"exclusive", "At most one node at a time is in each state under `observe.exclusive`.", kShownByLine | kHasCases},
      {kCommandRule, "The command under `expect` ends with exit code 0.", kOmission | kOfNoNode},
      {"message-storm", "All programs together print fewer than 100000 lines, and 128 MB, in a second."},
      {"runaway",
       "The nodes send no more messages than `expect.at_most` allows, if that is 10000 or more; the run ends there. "
       "`fuzz` allows 30 times as many as its first runs send."},
      {kMissedFault,
       "Each fault finds its target. Tolerate this, as drawn scenarios do, to drop the expectation `faults`."},
      {kNotRepeatable,
       "A second run with the same seed is the same: with `run --twice`, for the first seed of `maelstrom test`, and "
       "for some runs of `fuzz`. No file can tolerate it."},
      {"no-init-answer",
       "Each program answers `init` within 10 s. That time begins anew after a pause of its node, a slow or hanging "
       "disk, and for servers a partition."},
      {"no-topology-answer", "Each program answers `topology` within 10 s, if the test sends it."},
      {"not-json", "Every line on stdout is a JSON object; other output belongs on stderr."},
      {"malformed-message", "Each message has the strings `src` and `dest` and the object `body`."},
      {"extra-key", "A message has no other keys than these and `id`."},
      {"unknown-destination", "Messages go to nodes, services and clients that exist."},
      {"unasked-answer", "An answer to a client names one of its requests in `in_reply_to`."},
      {"malformed-answer", "An answer has the type and the fields that its request asks for."},
      {"nothing-answered", "Some operation of each type succeeds.", kOmission | kNeedsLoad},
      {kNoRecovery,
       "After the faults, the connected majority has one leader whom all name, suspects just the absent nodes, "
       "delivers all that any of its nodes has, and serves its clients. The run goes on until that holds, for up to 5 "
       "min. Requests may fail for "
       "`expect.settle` plus the length of the faults.",
       kOmission | kHasCases},
      {"wrong-delivery",
       "Nodes count their deliveries from 1. In total-order and causal-order, they deliver only events that clients "
       "have "
       "submitted."},
      {"nothing-delivered", "total-order, causal-order: some node tells the service `judge` what it delivers.",
       kNeedsLoad | kOfNoNode},
      {"agreement", "In all other tests, and without one: nodes that deliver the same number deliver the same value.",
       kShownByLine | kHasCases},
      {"not-available", "With `availability: total`, and in the test `echo`, every operation succeeds."},
      {"not-decided", "The answers suffice to judge them.", kNeedsLoad | kOfNoNode},
      {"wrong-echo", "echo: the answer has the text of the request."},
      {"duplicate-id", "unique-ids: no two answers have the same id."},
      {"lost-broadcast",
       "broadcast: when the faults are over, each node has every message that was acknowledged or read."},
      {"lost-add", "g-set: when the faults are over, each node has every element that was acknowledged or read."},
      {"unsent-message", "broadcast, kafka: nodes return only messages that clients have sent."},
      {"unsent-element", "g-set: a read returns only elements that clients have added."},
      {"wrong-sum", "g-counter, pn-counter: each read is the sum of some adds, and when the faults are over, of all."},
      {"not-linearizable",
       "lin-kv: the answers are those of a single store that executes one operation after another, each between its "
       "request and its answer. Errors 20 and 22 are answers, too: the key is missing, or has another value."},
      {"two-holders", "mutex: nobody acquires a lock that is held."},
      {"not-held", "mutex: only a held lock is refused with error 22, or released without an owner."},
      {"wrong-total", "bank: the balances in each read have the same total as at first."},
      {"negative-balance", "bank: no read shows a balance below 0."},
      {"unknown-account", "bank: a read shows only accounts that exist."},
      {"wrong-balance", "bank: when the faults are over, each node has the balances that the transfers leave."},
      {"two-messages-at-one-offset", "kafka: an offset of a log belongs to one message."},
      {"offsets-not-ascending",
       "kafka: a poll returns messages in the order of their offsets, and what one client sends gets ascending ones."},
      {"skipped-offset", "kafka: a poll skips no message."},
      {"lost-write", "kafka: each acknowledged message can be read at some node in the end."},
      {"uncommitted-offset", "kafka: a listed offset is 0, or one that some client has tried to commit."},
      {"lost-commit", "kafka: some node lists each key with an acknowledged commit in the end."},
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
