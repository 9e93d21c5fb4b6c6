// Unix sockets are real. Their names stay within the computer, so that no server reaches a service of the real machine.
// The credentials that they carry are those of the computer too.
#pragma once

#include "sim/kernel/sockets/socket_call.hpp"
#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

class UnixNames {
 public:
  explicit UnixNames(FileView& view) : view_{view} {}  // REQUIRES: it outlives this

  CallStep use_name, send_to, translate_header, send_many, tell_name, tell_sender, tell_peer;

 private:
  // Replaces a sockaddr_un by one that lies in the room of this argument.
  std::optional<Outcome> translate(const Call& call, int argument, RegisterValue& at, RegisterValue& size);
  [[nodiscard]] std::string real_abstract(const std::string& name) const;
  [[nodiscard]] std::string shown_address(const std::string& real) const;
  // Replaces the address that the kernel has written there. `room`: the size of the buffer before the call.
  void show_sender(pid_t thread, Buffer sender, socklen_t room) const;

  FileView& view_;
  std::map<std::string, std::string> bound_;  // the names that programs gave, by the real ones
};

}  // namespace tools::program
