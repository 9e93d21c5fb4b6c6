// The descriptor of a simulated socket is only a bell: one end of a Unix stream that carries no data. A byte from the
// host makes it readable, and ballast towards the host makes it not writable, so epoll works as ever.
// The host keeps the program's end no longer than the program does. So the kernel counts dup, fork, close and exit, and
// hangs up after the last.
#pragma once

#include <filesystem>
#include <map>
#include <vector>

#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/tcp_ip/stack.hpp"

namespace tools::program {

struct Bell {
  struct Watch {  // by epoll
    const Process* process;
    int epoll, number;
    unsigned events;
    std::uint64_t data;
    // A bell cannot wake a watch that asks for neither input nor room. For that, this eventfd is in the epoll instance.
    Descriptor proxy{};
  };

  sim::sockets::Socket& socket;
  Machine& owner;
  FileKey key;     // of the program's end
  Descriptor end;  // the host's
  bool netlink = false;
  std::size_t rings = 0;
  bool ballast = false, hung_up = false;
  std::vector<Watch> watches{};
  int looks_in_vain = 0;
  core::Instant last_look{};
};

class Bells {
 public:
  // `directory`: a private one. REQUIRES: the stack outlives this.
  Bells(sim::sockets::Stack& stack, const std::filesystem::path& directory);
  Bells(const Bells&) = delete;
  Bells& operator=(const Bells&) = delete;

  // The present call returns a new descriptor for the socket. Null: it fails, and the socket is closed.
  Bell* give(const Call& call, sim::sockets::Socket& socket, int flags);
  [[nodiscard]] Bell* find(const struct stat& file);
  // Those whose events a bell cannot show: with an error, a hang-up or a proxy.
  [[nodiscard]] std::vector<const Bell*> exceptional() const;

  void close_unused();
  void close_all();
  // Tells programs of all sockets that have become ready.
  void ring();
  // Only its own calls make a socket less ready, and then the program's end is at hand.
  static void quiet(Bell& bell, const Descriptor& file);

 private:
  void close(sim::sockets::SocketId id);

  sim::sockets::Stack& stack_;
  Descriptor directory_, listener_, hang_ups_;
  std::map<sim::sockets::SocketId, Bell> bells_;
  std::map<ino_t, Bell*> by_inode_;
};

}  // namespace tools::program
