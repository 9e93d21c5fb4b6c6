// Pipes, Unix sockets, eventfds and devices. They are real, but a call that would wait in the kernel waits with the
// host.
#pragma once

#include "sim/process/kernel/calls.hpp"

namespace tools::program {

class StreamFile : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "stream"; }
  Outcome read(const Call& call) override;
  Outcome write(const Call& call) override;
};

}  // namespace tools::program
