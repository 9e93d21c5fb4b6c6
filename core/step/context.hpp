// What every rule of a node is given: the settings, which member it is, the time, and where to put its effects and
// timers. Made anew for each input; nothing keeps it.
#pragma once

#include <utility>

#include "core/group/config.hpp"
#include "core/step/effects.hpp"
#include "core/step/large_messages.hpp"
#include "core/step/timers.hpp"

namespace core {

struct Context {
  const Config& config;
  Member self;
  Instant now;
  Effects& out;
  Timers& timers;
  LargeMessages& large;

  // A message that may be sent to several members: they share one copy.
  [[nodiscard]] std::uint32_t make(Body&& body) const { return out.make(self, std::move(body), now); }
  void send(Member to, Body&& body, After after = After::writes) const {
    if (LargeMessages::is_large(body)) return large.send(*this, to, encode(std::move(body)), after);
    out.send(to, make(std::move(body)), after);
  }
  // To this node itself: it comes back when the records before it are on the disk.
  void send_back(Body&& body) const { out.send_back(self, std::move(body), now); }
  [[nodiscard]] LargeMessages::Encoded encode(Body body) const {
    return LargeMessages::encode({.from = self, .body = std::move(body), .sent = now});
  }
  void send_all(Body body, After after = After::writes) const {
    const std::uint32_t message = make(std::move(body));
    for (Member to = 0; to < config.size(); ++to)
      if (to != self) out.send(to, message, after);
  }
};

}  // namespace core
