#include "sim/programs/output/deliveries.hpp"

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

void ObservedDeliveries::on_delivery(core::Member node, const std::string& text, bool unique,
                                     std::optional<core::Seq> seq, core::Effects& out) {
  Node& own = nodes_[node];
  const bool restarted = std::exchange(own.restarted, false);
  if (events_.empty()) counts_from_zero_ = seq == 0U;
  core::Seq place = seq ? *seq + (counts_from_zero_ ? 1 : 0) : own.last + 1;
  // After a restart, a node may deliver again from any event that it had.
  if (!seq && restarted && !events_.contains({text, place})) {
    const auto again = events_.lower_bound({text, 0});
    if (again != events_.end() && again->first.first == text) place = again->second.seq;
  }
  if (restarted && place > 1 && place <= own.last + 1)
    out.fact({.kind = core::Kind::snapshot, .node = node, .seq = place - 1});

  Known& known = events_[{text, unique ? 0 : place}];
  if (!known.event) {
    core::Event event;
    event.id = observed_event(events_.size());
    event.type = "'" + tools::cut(text, 100) + "'";
    if (event.type != "'" + text + "'") event.payload = text;
    known = {std::make_shared<const core::Event>(std::move(event)), place};
  }
  out.fact({.kind = core::Kind::deliver, .node = node, .seq = place, .id = known.event->id}, known.event);
  own.last = place;
}

}  // namespace sim
