#include "sim/programs/clients/service.hpp"

#include "core/base/rng.hpp"
#include "sim/programs/clients/key_value_service.hpp"

namespace tools {
namespace {

// `lin-tso`: each request gets the next integer, from 0.
class TimestampOracle final : public Service {
 public:
  Json handle(const std::string& /*client*/, const Json& request) override {
    if (request.value("type", Json()) != "ts") return unsupported_request(request);
    return {{"type", "ts_ok"}, {"ts", next_++}};
  }

 private:
  std::uint64_t next_ = 0;
};

}  // namespace

Services make_services(std::uint64_t seed) {
  const auto rng = [&](std::uint64_t service) { return core::Rng::stream(seed, core::Purpose::client, {1, service}); };
  Services services;
  services["lin-kv"] = std::make_unique<LinearizableStore>();
  services["seq-kv"] = std::make_unique<SequentialStore>(rng(1));
  services["lww-kv"] = std::make_unique<LastWriteWinsStore>(rng(2));
  services["lin-tso"] = std::make_unique<TimestampOracle>();
  return services;
}

Json service_error(int code, const std::string& text) {
  return {{"type", "error"}, {"code", code}, {"text", text}};
}

Json unsupported_request(const Json& request) {
  return service_error(10, "this service does not know the request type " + request.value("type", Json()).dump());
}

}  // namespace tools
