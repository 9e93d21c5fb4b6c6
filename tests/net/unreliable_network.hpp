// Transports between members of one process, which do all that <bellwether/transport.hpp> allows.
#pragma once

#include <bellwether/transport.hpp>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.hpp"

namespace tests {

class UnreliableNetwork {
 public:
  // `one_in`: so many messages are lost, and as many are damaged, and come again later; 0: none.
  explicit UnreliableNetwork(std::uint64_t one_in = 0) : one_in_{one_in} {}

  std::unique_ptr<bellwether::Transport> transport(std::size_t member) { return std::make_unique<End>(*this, member); }
  // Nothing reaches it or comes from it.
  void isolate(std::size_t member, bool isolated = true) {
    const std::lock_guard lock{mutex_};
    isolated_[member] = isolated;
  }

 private:
  struct End final : bellwether::Transport {
    End(UnreliableNetwork& whole, std::size_t member) : network{whole}, self{member} {}
    void open(bellwether::Receiver& receiver) override { network.set_receiver(self, &receiver); }
    void send(std::size_t to, std::string_view bytes) override { network.carry(self, to, std::string{bytes}); }
    void close() override { network.set_receiver(self, nullptr); }

    UnreliableNetwork& network;
    std::size_t self;
  };
  struct Message {
    std::size_t from, to;
    std::string bytes;
  };

  void set_receiver(std::size_t member, bellwether::Receiver* receiver) {
    const std::lock_guard lock{mutex_};
    receivers_[member] = receiver;
  }
  bool by_chance() { return one_in_ != 0 && rng_.below(one_in_) == 0; }
  void carry(std::size_t from, std::size_t to, std::string bytes) {
    const std::lock_guard lock{mutex_};
    if (by_chance()) old_.push_back({from, to, bytes});
    if (by_chance()) bytes[rng_.below(bytes.size())] ^= 1;
    if (by_chance()) bytes.resize(rng_.below(bytes.size()));
    if (!by_chance()) deliver({from, to, std::move(bytes)});
    if (by_chance() && !old_.empty()) deliver(old_[rng_.below(old_.size())]);  // also of an earlier process
  }
  void deliver(const Message& message) {
    if (receivers_[message.to] != nullptr && !isolated_[message.from] && !isolated_[message.to])
      receivers_[message.to]->on_message(message.bytes);
  }

  std::uint64_t one_in_;
  std::mutex mutex_;
  core::Rng rng_{1};
  std::vector<bellwether::Receiver*> receivers_ = std::vector<bellwether::Receiver*>(3);
  std::vector<bool> isolated_ = std::vector<bool>(3);
  std::vector<Message> old_;
};

}  // namespace tests
