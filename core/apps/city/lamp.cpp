#include "core/apps/city/lamp.hpp"

#include <algorithm>

namespace core {

bool Lamp::apply(Instant now, const LampCommand& command) {
  if (command.action == LampCommand::Action::cut && colour_ == Colour::green && command.number == showing_)
    green_ends_ = std::min(green_ends_, std::max(now, green_since_ + command.min_green));
  const bool grants = command.action == LampCommand::Action::green && command.boot == boot_ && command.number > over_;
  if (!grants || colour_ != Colour::red) return on_timer(now);
  over_ = command.number - 1;
  if (now + command.min_green + command.yellow > command.until) {  // too late: it would be shorter than min_green
    over_ = command.number;
    return false;
  }
  colour_ = Colour::green;
  showing_ = command.number;
  green_since_ = now;
  green_ends_ = std::min(now + command.green, command.until - command.yellow);
  yellow_ = command.yellow;
  return true;
}

// on_timer() may come late. Then yellow still lasts its full time: it is never skipped.
bool Lamp::on_timer(Instant now) {
  if (now < next_change()) return false;
  if (colour_ == Colour::green) {
    colour_ = Colour::yellow;
    yellow_ends_ = now + yellow_;
  } else {
    colour_ = Colour::red;
    over_ = showing_;
  }
  return true;
}

Instant Lamp::next_change() const {
  switch (colour_) {
    case Colour::green:
      return green_ends_;
    case Colour::yellow:
      return yellow_ends_;
    case Colour::red:
      break;
  }
  return Instant::never();
}

}  // namespace core
