// The ancillary data of sendmsg() and recvmsg().
#pragma once

#include <sys/socket.h>

#include <string>
#include <vector>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

struct ControlMessage {
  int level, type;
  std::string data;
  std::size_t offset = 0;  // of the data, among the bytes that it was read from
};

std::string control_bytes(pid_t thread, const msghdr& header);
std::vector<ControlMessage> read_control(std::string_view bytes);
// As much as fits. Adds MSG_CTRUNC to the flags if that is not all.
std::string write_control(const std::vector<ControlMessage>& messages, std::size_t room, int& flags);

}  // namespace tools::program
