// Three counters over a transport of our own: Unix datagram sockets in a directory. Linux limits a datagram to about
// 200 KiB, which is enough for events of up to 64 KiB.
//
//   transport DIRECTORY    prints 1, 2, 3; the next time 4, 5, 6
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <atomic>
#include <bellwether/member.hpp>
#include <filesystem>
#include <iostream>
#include <list>
#include <thread>

#include "counter.hpp"

class UnixTransport final : public bellwether::Transport {
 public:
  UnixTransport(std::string directory, std::size_t self) : directory_{std::move(directory)}, self_{self} {}

  void open(bellwether::Receiver& receiver) override {
    const sockaddr_un own = address_of(self_);
    unlink(own.sun_path);
    socket_ = socket(AF_UNIX, SOCK_DGRAM, 0);
    if (bind(socket_, reinterpret_cast<const sockaddr*>(&own), sizeof own) != 0)
      throw std::system_error(errno, std::generic_category(), own.sun_path);
    reader_ = std::thread([this, &receiver] {
      for (std::string bytes(256 << 10, '\0'); !closed_;)
        if (const ssize_t size = recv(socket_, bytes.data(), bytes.size(), 0); size > 0)
          receiver.on_message({bytes.data(), static_cast<std::size_t>(size)});
    });
  }
  // If the other member is down, or its queue is full, the message is lost. The protocol retransmits.
  void send(std::size_t to, std::string_view bytes) override {
    const sockaddr_un other = address_of(to);
    sendto(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&other),
           sizeof other);
  }
  void close() override {
    closed_ = true;
    shutdown(socket_, SHUT_RD);  // wakes the reader
    reader_.join();
    ::close(socket_);
  }

 private:
  [[nodiscard]] sockaddr_un address_of(std::size_t member) const {
    sockaddr_un address{AF_UNIX, {}};
    (directory_ + "/socket" + std::to_string(member)).copy(address.sun_path, sizeof address.sun_path - 1);
    return address;
  }

  std::string directory_;
  std::size_t self_;
  int socket_ = -1;
  std::atomic<bool> closed_ = false;
  std::thread reader_;
};

int main(int argc, char** argv) try {
  if (argc != 2) throw std::runtime_error("usage: transport DIRECTORY");
  const std::string directory = argv[1];
  std::filesystem::create_directories(directory);
  const std::vector<std::string> names{"a", "b", "c"};
  std::list<bellwether::Member> members;
  for (std::size_t i = 0; i < names.size(); ++i)
    members.emplace_back(
        bellwether::MemberOptions{.data = directory + "/" + names[i], .name = names[i], .members = names},
        bellwether::make<Counter>, std::make_unique<UnixTransport>(directory, i));

  for (bellwether::Member& member : members)
    if (member.submit({"add", "1"}).get())
      std::cout << member.read<Counter>([](const Counter& counter) { return counter.value(); }) << '\n';
  for (bellwether::Member& member : members) member.request_stop();
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
