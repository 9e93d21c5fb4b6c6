#include "sim/kernel/sockets/bells.hpp"

#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <cstring>

#include "core/base/bad_input.hpp"
#include "sim/kernel/sockets/poll_results.hpp"

namespace tools::program {
namespace {

constexpr std::size_t kMostRings = 64;
constexpr std::size_t kBallast = 2048;  // bytes; more than a quarter of the least send buffer

void need_descriptor(bool worked) {
  if (!worked)
    throw BadInput("bellwether: a server's socket cannot be made (" + std::string{std::strerror(errno)} +
                   "); raise `ulimit -Hn`, or use a lower -j");
}

// By way of the descriptor, since the name of a socket is short.
sockaddr_un listener_name(const Descriptor& directory) {
  sockaddr_un name{AF_UNIX, {}};
  ("/proc/self/fd/" + std::to_string(directory.get()) + "/bells").copy(name.sun_path, sizeof name.sun_path - 1);
  return name;
}

void drain(const Descriptor& end, std::size_t count) {
  std::array<char, kBallast> ignored;
  recv(end.get(), ignored.data(), count, MSG_DONTWAIT);
}

// By a descriptor that epoll watches, if that is still open.
void take_back_rings(Bell& bell) {
  for (const Bell::Watch& watch : bell.watches) {
    const Descriptor file = copy_file(*watch.process, watch.number);
    struct stat about {};
    if (fstat(file.get(), &about) == 0 && key_of(about) == bell.key) return drain(file, std::exchange(bell.rings, 0));
  }
}

bool must_ring(const Bell& bell, const sim::sockets::Readiness& ready) {
  return ready.in || ready.error || (ready.hung_up && !bell.watches.empty());
}

void update_proxy(const Bell& bell, const Bell::Watch& watch, bool anew) {
  eventfd_t ignored = 0;
  if (events_of(bell.socket, watch.events) == 0)
    eventfd_read(watch.proxy.get(), &ignored);
  else if (anew || File::events_now(watch.proxy, POLLIN) == 0)
    eventfd_write(watch.proxy.get(), 1);
}

// Each arrival rings anew, for edge-triggered epoll.
void raise_bell(Bell& bell, bool anew) {
  const sim::sockets::Readiness ready = bell.socket.readiness();
  for (const Bell::Watch& watch : bell.watches)
    if (watch.proxy) update_proxy(bell, watch, anew);
  if (anew && bell.rings == kMostRings) take_back_rings(bell);
  if (must_ring(bell, ready) && !bell.hung_up && bell.rings < (anew ? kMostRings : 1))
    if (send(bell.end.get(), "", 1, MSG_NOSIGNAL) == 1) ++bell.rings;
  // That cannot be undone, and a socket that has failed to connect may try again.
  const bool final =
      bell.socket.connection ? bell.socket.connection->was_open() : bell.socket.protocol == sim::sockets::Protocol::udp;
  if (ready.peer_hung_up && final && (!std::exchange(bell.hung_up, true) || anew)) shutdown(bell.end.get(), SHUT_WR);
  if (ready.out && std::exchange(bell.ballast, false)) drain(bell.end, kBallast);
}

}  // namespace

Bells::Bells(sim::sockets::Stack& stack, const std::filesystem::path& directory)
    : stack_{stack},
      directory_{open(directory.c_str(), O_PATH | O_CLOEXEC)},
      listener_{socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)},
      hang_ups_{epoll_create1(EPOLL_CLOEXEC)} {
  const sockaddr_un name = listener_name(directory_);
  need_descriptor(hang_ups_ && bind(listener_.get(), reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0 &&
                  listen(listener_.get(), 1) == 0);
}

Bell* Bells::give(const Call& call, sim::sockets::Socket& socket, int flags) {
  call.change_to(SYS_socket);
  call.argument(0) = AF_UNIX;
  call.argument(1) = static_cast<RegisterValue>(SOCK_STREAM | (flags & (SOCK_NONBLOCK | SOCK_CLOEXEC)));
  call.argument(2) = 0;
  const long number = make_now(call);
  if (number < 0) return stack_.close(socket), nullptr;

  const Descriptor file = copy_file(call.process(), static_cast<int>(number));
  const sockaddr_un name = listener_name(directory_);
  const int least = 1;
  struct stat about {};
  need_descriptor(fstat(file.get(), &about) == 0 &&
                  setsockopt(file.get(), SOL_SOCKET, SO_SNDBUF, &least, sizeof least) == 0 &&
                  connect(file.get(), reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0);
  Descriptor end{accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK)};
  epoll_event only_hang_up{0, {.u64 = socket.id}};
  need_descriptor(end && epoll_ctl(hang_ups_.get(), EPOLL_CTL_ADD, end.get(), &only_hang_up) == 0);
  Bell& bell = bells_.emplace(socket.id, Bell{socket, call.machine, key_of(about), std::move(end)}).first->second;
  raise_bell(bell, false);
  return by_inode_[about.st_ino] = &bell;
}

Bell* Bells::find(const struct stat& file) {
  const auto found = S_ISSOCK(file.st_mode) ? by_inode_.find(file.st_ino) : by_inode_.end();
  return found == by_inode_.end() ? nullptr : found->second;
}

std::vector<const Bell*> Bells::exceptional() const {
  std::vector<const Bell*> found;
  const auto has_proxy = [](const Bell::Watch& one) { return static_cast<bool>(one.proxy); };
  for (const auto& [id, bell] : bells_)
    if (const sim::sockets::Readiness ready = bell.socket.readiness();
        ready.error || ready.hung_up || std::ranges::any_of(bell.watches, has_proxy))
      found.push_back(&bell);
  return found;
}

void Bells::close_unused() {
  if (bells_.empty()) return;
  std::vector<epoll_event> events(bells_.size());
  std::set<sim::sockets::SocketId> unused;  // in our order, not the kernel's
  for (int i = epoll_wait(hang_ups_.get(), events.data(), static_cast<int>(events.size()), 0); i-- > 0;)
    unused.insert(sim::sockets::SocketId{events[static_cast<std::size_t>(i)].data.u64});
  for (const sim::sockets::SocketId id : unused) {
    bells_.at(id).owner.files.erase(bells_.at(id).key);
    close(id);
  }
  ring();
}

void Bells::close_all() {
  while (!bells_.empty()) close(bells_.begin()->first);
}

void Bells::close(sim::sockets::SocketId id) {
  const Bell& bell = bells_.at(id);
  epoll_ctl(hang_ups_.get(), EPOLL_CTL_DEL, bell.end.get(), nullptr);
  stack_.close(bell.socket);
  by_inode_.erase(bell.key.second);
  bells_.erase(id);
}

void Bells::ring() {
  for (const sim::sockets::SocketId id : stack_.take_changed()) {
    const auto found = bells_.find(id);
    if (found == bells_.end()) continue;
    raise_bell(found->second, true);
    found->second.owner.woken = true;
    ++found->second.owner.changes;
  }
}

void Bells::quiet(Bell& bell, const Descriptor& file) {
  static constexpr std::array<char, kBallast> kZeros{};
  const sim::sockets::Readiness ready = bell.socket.readiness();
  if (const std::size_t needed = must_ring(bell, ready) ? 1 : 0; bell.rings > needed)
    drain(file, std::exchange(bell.rings, needed) - needed);
  if (!ready.out && !std::exchange(bell.ballast, true))
    send(file.get(), kZeros.data(), kBallast, MSG_DONTWAIT | MSG_NOSIGNAL);
  raise_bell(bell, false);
}

}  // namespace tools::program
