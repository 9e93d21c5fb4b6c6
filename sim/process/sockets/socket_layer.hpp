// The system calls of sockets, answered by a computer's Stack. The kernel never makes a network socket.
#pragma once

#include "sim/process/sockets/socket_call.hpp"
#include "sim/process/sockets/unix_names.hpp"

namespace tools::program {

class SocketLayer final : public CallLayer {
 public:
  // `directory`: a private one. REQUIRES: stack and view outlive this.
  SocketLayer(sim::sockets::Stack& stack, FileView& view, const std::filesystem::path& directory)
      : stack_{stack}, bells_{stack, directory}, unix_{view, directory} {}

  [[nodiscard]] std::vector<long> numbers() const override;
  [[nodiscard]] bool takes_time() const override { return true; }
  std::optional<Outcome> on_call(const Call& call) override;
  bool poll(pollfd& file, const struct stat& about) override;

  [[nodiscard]] Bells& bells() { return bells_; }
  [[nodiscard]] bool has_unix_names() const { return unix_.any_bound(); }

 private:
  Outcome open(const Call& call);
  std::optional<Outcome> on_descriptor(const Call& call);
  std::optional<Outcome> on_socket(const SocketCall& on);
  Outcome accept(const SocketCall& on, int flags);

  sim::sockets::Stack& stack_;
  Bells bells_;
  UnixNames unix_;
};

}  // namespace tools::program
