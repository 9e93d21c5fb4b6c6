// The process of one node of a live run, from the fork to its end.
#pragma once

#include <string_view>

#include "net/mesh/sockets.hpp"
#include "tools/live/emulator/live_run.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

struct NodeSetting {
  const LiveRunOptions& run;
  const net::Addresses& addresses;  // of all nodes, by member
  core::Member self;
  std::uint64_t incarnation;  // the number of this process, from 1
  bool damage = false;        // damage the stored state before it is read
  core::EventId submitted;    // of the node's newest `submit` record
};

// What the run sends when the node is to start.
constexpr std::string_view kGo = "g";

// Exit codes of a process that ends by itself.
enum class NodeEnd : int { left = 20, halted = 21, disk_full = 22, broken = 23 };

// Runs the node until its process is killed or it stops by itself. Sends a byte on `connection` when it listens for
// connections, waits for kGo, and then reads control messages. The process ends when the connection is closed.
[[noreturn]] void run_node_process(const NodeSetting& setting, SharedMemoryLog& log, int connection);

}  // namespace tools
