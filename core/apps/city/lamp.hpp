// A lamp: a device with a monotonic clock of its own. It goes on when the node that it is attached to crashes. A green
// is a lease: when it is over, the lamp turns yellow and then red by itself, whether or not any node can still reach
// it.
//
// Leases by the holder's own clock: Gray, Cheriton: "Leases: an efficient fault-tolerant mechanism for distributed
// file cache consistency", SOSP 1989.
#pragma once

#include "core/apps/city/facts.hpp"
#include "core/base/time.hpp"

namespace core {

// What a node sends to a lamp that is attached to it.
struct LampCommand {
  enum class Action : std::uint8_t {
    report,  // answer with a LampReport
    green,   // show green, then yellow; be red at `until` at the latest
    cut,     // end this green as soon as it has lasted `min_green`
  };
  LampName lamp;
  Action action{};
  std::uint64_t number = 0;  // green, cut: the number of the green at this intersection
  std::uint64_t boot = 0;    // green: which run of the lamp's clock `until` refers to, see LampReport
  Instant until{};           // by the lamp's clock
  Duration green{}, yellow{}, min_green{};
  static void fields(auto& m, auto&& visit) {
    visit("lamp", m.lamp), visit("action", m.action), visit("number", m.number), visit("boot", m.boot);
    visit("until", m.until), visit("green", m.green.ns), visit("yellow", m.yellow.ns),
        visit("min_green", m.min_green.ns);
  }
};

// What a lamp sends to its node: when it is asked to, and when it has turned red.
struct LampReport {
  LampName lamp;
  std::uint64_t boot = 0;  // a new number each time the lamp starts: its clock begins again then
  Instant clock;           // the time by its own clock
  Colour colour{};
  std::uint64_t over = 0;  // it will never again show a green up to this number

  static void fields(auto& m, auto&& visit) {
    visit("lamp", m.lamp), visit("boot", m.boot), visit("clock", m.clock), visit("colour", m.colour);
    visit("over", m.over);
  }
};

class Lamp {
 public:
  Lamp(LampName name, std::uint64_t boot) : name_{name}, boot_{boot} {}

  // `now` is always the time of the lamp's own clock. Both return true if the colour has changed.
  bool apply(Instant now, const LampCommand& command);
  bool on_timer(Instant now);
  // When on_timer() has to be called next.
  [[nodiscard]] Instant next_change() const;

  [[nodiscard]] Colour colour() const { return colour_; }
  [[nodiscard]] LampName name() const { return name_; }
  [[nodiscard]] LampReport report(Instant now) const { return {name_, boot_, now, colour_, over_}; }

 private:
  LampName name_;
  std::uint64_t boot_;
  Colour colour_ = Colour::red;
  std::uint64_t over_ = 0;     // see LampReport
  std::uint64_t showing_ = 0;  // the number of the last green
  Instant green_since_, green_ends_, yellow_ends_;
  Duration yellow_;
};

}  // namespace core
