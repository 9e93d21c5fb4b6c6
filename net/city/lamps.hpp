// The traffic lamps of a live node: separate programs (core/apps/city/lamp.hpp), each connected to the node that
// controls it (its keeper). They exchange JSON lines at the node's port. Intersections count from 1, as in traces; an
// approach is north, east, south or west if there are four, else its number from 0; times are nanoseconds of the lamp's
// own clock.
//   the lamp, when it has connected, after each command, and when it has become red by itself:
//     {"type":"LAMP","intersection":1,"approach":"north","boot":7,"clock_ns":5000000000,"colour":"RED","over":3}
//   the node:
//     {"type":"LAMP_ORDER","intersection":1,"approach":"north","what":"tell"}
//     {"type":"LAMP_ORDER",...,"what":"green","number":4,"boot":7,"until_ns":N,"green_ns":N,"yellow_ns":N,
//      "min_green_ns":N}
//     {"type":"LAMP_ORDER",...,"what":"cut","number":4,"min_green_ns":N}
//   to a lamp of another node, or one that the group does not have:
//     {"type":"ERROR","reason":"...","keeper":{"host":"127.0.0.1","tcp_port":7002}}   (`keeper` null: no such lamp)
// The fields are those of core::LampReport and core::LampCommand. If a lamp connects twice, the newer connection
// counts.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string_view>

#include "core/apps/city/lamp.hpp"
#include "core/group/config.hpp"
#include "net/discovery/peer.hpp"
#include "net/port/device_transport.hpp"
#include "net/port/line_handler.hpp"

namespace net {

Json to_json(const core::LampCommand& command, const core::LightsPlan& plan);
Json to_json(const core::LampReport& report, const core::LightsPlan& plan);
// Both throw BadValue.
core::LampCommand lamp_command_in(const Json& line, const core::LightsPlan& plan);
core::LampReport lamp_report_in(const Json& line, const core::LightsPlan& plan);

// A lamp of this node, as known from its last report and the commands since then.
struct ShownLamp {
  core::LampName name;
  core::Colour colour{};
  bool connected = false;
};

class Lamps final : public DeviceTransport {
 public:
  // False: the line is not from a lamp. `on_report` is called if the lamp belongs to this node; `at` returns the
  // address of a member, for lamps that do not. `now`: the node's time. REQUIRES: a group with lights.
  bool on_line(core::Instant now, std::string_view line, const std::shared_ptr<ClientConnection>& connection,
               const core::Config& config, core::Member self,
               const std::function<void(const core::LampReport&)>& on_report,
               const std::function<Json(core::Member)>& at);
  // Sets the plan that names approaches in commands. REQUIRES: it outlives the lamps.
  void set_plan(const core::LightsPlan& plan) { plan_ = &plan; }
  // The command is lost if the lamp is not connected: when it connects, it reports and gets a new one.
  void send(const core::DeviceCommand& to_device) override;
  // All lamps that have ever connected, by name.
  [[nodiscard]] std::vector<ShownLamp> shown(core::Instant now) const;

 private:
  struct Known {
    std::weak_ptr<ClientConnection> line;
    core::Colour colour{};
    core::Instant since{};   // when it first reported this colour
    core::Duration green{};  // duration of its last green
  };

  const core::LightsPlan* plan_ = nullptr;
  std::map<core::LampName, Known> lamps_;
};

}  // namespace net
