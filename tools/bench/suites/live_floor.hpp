// The least that any sequencer on the loopback has to do: three processes, one sends messages to a second, which passes
// each on to the other two. Nothing is lost here, so nothing is numbered, acknowledged or kept.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <vector>

namespace bench {

// Seconds from the first message until both have the last. Of `outstanding` messages at most the first has not heard
// again. Throws std::runtime_error if sockets or processes cannot be had.
double bare_sequencer(std::size_t messages, std::size_t outstanding, std::size_t bytes);

// The least that a quorum needs, one message at a time and over TCP as between members: from the sender to the leader,
// to a third process, and back the same way. Returns how many ns each took, ascending.
std::vector<std::int64_t> bare_quorum_latencies(std::size_t messages, std::size_t bytes);

// While it exists, another process computes without a pause.
class BusyCore {
 public:
  BusyCore();
  ~BusyCore();
  BusyCore(const BusyCore&) = delete;
  BusyCore& operator=(const BusyCore&) = delete;

 private:
  pid_t child_;
};

}  // namespace bench
