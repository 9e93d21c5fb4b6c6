#include "net/member/node_runtime.hpp"

#include <random>

#include "core/base/bad_input.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

// By member. `convert` makes an endpoint of a known address.
template <class Endpoint>
std::vector<Endpoint> endpoints_of(const net::Membership& membership, Endpoint (*convert)(const net::Address&)) {
  std::vector<Endpoint> endpoints(membership.config().places);
  for (std::size_t i = 0; i < membership.peers().size(); ++i)
    if (const net::Address& address = membership.peers()[i].address; !address.host.empty())
      endpoints[i] = convert(address);
  return endpoints;
}

std::unique_ptr<net::RecordingWriter> begin_recording(const std::string& folder, const net::Engine::Options& engine,
                                                      const RecoveredState& recovered, const net::Clock& clock) {
  if (folder.empty()) return nullptr;
  const net::InitialState initial_state{.group = engine.group,
                                        .config = engine.config,
                                        .self = engine.self,
                                        .incarnation = recovered.incarnation,
                                        .first_number = engine.first_number,
                                        .form = engine.form,
                                        .rng = engine.rng,
                                        .durable = recovered.durable};
  try {
    return std::make_unique<net::RecordingWriter>(folder, initial_state, clock);
  } catch (const std::runtime_error& error) {
    throw BadInput(std::string(error.what()) + "; choose another folder for --record, or leave it out");
  }
}

}  // namespace

core::Rng random_rng() {
  std::random_device device;
  return core::Rng(std::uint64_t{device()} << 32 | device());
}

NodeRuntime::NodeRuntime(boost::asio::io_context& io, core::Config group_config, core::Member member,
                         const NodeOptions& options, DataDirectory& data, core::RecordSink& records,
                         net::DeviceTransport& lamps, Log log, net::Credentials* credentials)
    : config{std::move(group_config)},
      self{member},
      recovered{data.recover(config, self)},
      codec{config, data.file.group},
      sockets{io,           codec,          self,       endpoints_of(*data.file.membership, &net::tcp_endpoint),
              options.wire, std::move(log), credentials},
      seen{data.path() / "peers.seen", config.size(), data.file.starts},
      engine_options{config,       self,         data.file.group,
                     options.wire, random_rng(), net::first_message_number(data.file.starts.back())},
      recording{begin_recording(options.record, engine_options, recovered, clock)},
      engine{io,
             engine_options,
             recovered.durable,
             {gate, records, clock, recovered.store.get(), recording.get(), &lamps}},
      delivered{engine.node(),
                config,
                {std::filesystem::path(options.data) / "history", options.output.history_mb << 20},
                recovered.incarnation == 1} {}

void NodeRuntime::begin(boost::asio::ip::tcp::acceptor acceptor, net::LineHandler& line_handler,
                        const net::Membership& membership) {
  gate.attach(engine);
  sockets.open(gate, std::move(acceptor), &line_handler, endpoints_of(membership, &net::udp_endpoint));
  engine.step(net::Start{});
}

void NodeRuntime::update_addresses(const net::Membership& membership) {
  for (std::size_t i = 0; i < membership.peers().size(); ++i)
    if (const net::Address& address = membership.peers()[i].address; !address.host.empty())
      sockets.set_address(static_cast<core::Member>(i), net::tcp_endpoint(address), net::udp_endpoint(address));
}

}  // namespace tools
