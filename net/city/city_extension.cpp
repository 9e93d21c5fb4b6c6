#include "net/city/city_extension.hpp"

#include <optional>

#include "core/apps/city/city.hpp"
#include "core/apps/city/names.hpp"
#include "net/city/client_services.hpp"

namespace tools {

using net::Json;

namespace {

Json dispatch_in(const core::Dispatch& dispatch) {
  return {{"open", dispatch.crashes().size()},
          {"completed", dispatch.completed()},
          {"ambulances", dispatch.ambulances().size()},
          {"hospitals", dispatch.hospitals().size()}};
}

Json lamps_json(const std::vector<net::ShownLamp>& lamps, const core::LightsPlan& plan) {
  Json list = Json::array();
  for (const net::ShownLamp& lamp : lamps)
    list.push_back({{"intersection", lamp.name.intersection + 1},
                    {"approach", core::name_of_approach(plan, lamp.name.approach)},
                    {"colour", core::name_of(lamp.colour)},
                    {"connected", lamp.connected}});
  return list;
}

class CityExtension final : public Extension {
 public:
  explicit CityExtension(const ExtensionContext& context) : context_{context} {}

  void on_member(NodeRuntime& runtime, const net::Membership& membership) override {
    runtime_ = &runtime;
    services_.emplace(context_.io, runtime, membership, context_.options, lamps_, std::ref(context_.throttled_log));
  }
  void on_started() override { services_->begin(); }
  void on_record(const core::Record& record) override { services_->on_record(record); }
  void on_command(const core::DeviceCommand& command) override { lamps_.send(command); }
  bool on_line(std::string_view line, const std::shared_ptr<net::ClientConnection>& connection) override {
    return services_->on_line(line, connection);
  }
  void add_status(Json& status) const override {
    const auto& plan = runtime_->config.apps.of<core::CityPlan>();
    if (plan.dispatch.on) status["dispatch"] = dispatch_in(core::city_of(runtime_->engine.node())->dispatch);
    if (plan.lights.intersections > 0) status["lamps"] = lamps_json(lamps_.shown(net::machine_time()), plan.lights);
  }
  void on_retire() override { services_->close(); }

 private:
  ExtensionContext context_;
  const NodeRuntime* runtime_ = nullptr;
  net::Lamps lamps_;
  std::optional<ClientServices> services_;
};

}  // namespace

std::unique_ptr<Extension> city_extension(const ExtensionContext& context) {
  return std::make_unique<CityExtension>(context);
}

}  // namespace tools
