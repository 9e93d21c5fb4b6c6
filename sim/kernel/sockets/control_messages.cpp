#include "sim/kernel/sockets/control_messages.hpp"

#include <algorithm>

namespace tools::program {
namespace {

struct ControlHead {  // cmsghdr
  std::size_t size;
  int level, type;
};

}  // namespace

std::string control_bytes(pid_t thread, const msghdr& header) {
  std::string bytes(std::min<std::size_t>(header.msg_controllen, 4096), '\0');
  return read_memory(thread, reinterpret_cast<Address>(header.msg_control), bytes.data(), bytes.size()) ? bytes : "";
}

std::vector<ControlMessage> read_control(std::string_view bytes) {
  std::vector<ControlMessage> all;
  for (std::size_t at = 0; at < bytes.size();) {
    const auto head = value_in<ControlHead>(bytes.substr(at));
    if (head.size < sizeof head || head.size > bytes.size() - at) break;
    all.push_back({head.level, head.type, std::string{bytes.substr(at + sizeof head, head.size - sizeof head)},
                   at + sizeof head});
    at += CMSG_ALIGN(head.size);
  }
  return all;
}

std::string write_control(const std::vector<ControlMessage>& messages, std::size_t room, int& flags) {
  std::string bytes;
  for (const ControlMessage& one : messages) {
    const std::size_t left = room - bytes.size(), size = CMSG_LEN(one.data.size());
    if (left < size) flags |= MSG_CTRUNC;
    if (left < sizeof(ControlHead)) break;
    bytes += bytes_of(ControlHead{std::min(size, left), one.level, one.type}) + one.data;
    bytes.resize(std::min(CMSG_ALIGN(bytes.size()), room));
  }
  return bytes;
}

}  // namespace tools::program
