// What is attached to the nodes and is no member of the group: the lamps of traffic lights, or the clients and services
// of programs. No fault strikes it. A node gives it commands, and gets reports, which are events in the timeline: so
// they may reach a node that is paused or down.
#pragma once

#include <string>

#include "core/app/application.hpp"
#include "sim/run/record/timeline.hpp"

namespace sim {

class Devices {
 public:
  virtual ~Devices() = default;

  virtual void on_start(core::Member) {}  // a process of this node has started
  virtual void apply(core::Member node, const core::DeviceCommand& command) = 0;
  virtual void on_timer(const Due& due) = 0;  // Due::Kind::device_timer
  // The report of a Due::Kind::device_report. To be called once for each.
  virtual std::string take_report(const Due& due) = 0;
};

}  // namespace sim
