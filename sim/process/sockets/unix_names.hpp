// Unix sockets are real. Their names stay within the computer, so that no server reaches a service of the real machine.
#pragma once

#include "sim/process/system/file_view.hpp"

namespace tools::program {

class UnixNames {
 public:
  // `unique`: a text that no other computer has. REQUIRES: the view outlives this.
  UnixNames(FileView& view, const std::string& unique);

  CallStep use_name, send_to, translate_header, send_many, tell_name;

 private:
  // Replaces a sockaddr_un by one that lies in the room of this argument.
  std::optional<Outcome> translate(const Call& call, int argument, RegisterValue& at, RegisterValue& size);

  FileView& view_;
  std::string prefix_;  // of abstract names
};

}  // namespace tools::program
