#include "net/member/live_node.hpp"

#include <random>

#include "core/base/bad_input.hpp"

namespace tools {
namespace {

std::unique_ptr<net::RecordingWriter> begin_recording(const RecordingOptions& record,
                                                      const net::Engine::Options& engine,
                                                      const RecoveredState& recovered, const net::Clock& clock) {
  if (record.directory.empty()) return nullptr;
  const net::InitialState initial_state{.group = engine.group,
                                        .config = engine.config,
                                        .self = engine.self,
                                        .incarnation = recovered.incarnation,
                                        .first_number = engine.first_number,
                                        .form = engine.form,
                                        .rng = engine.rng,
                                        .durable = recovered.durable,
                                        .origin = record.origin,
                                        .placement = engine.placement};
  try {
    return std::make_unique<net::RecordingWriter>(record.directory, initial_state, clock);
  } catch (const std::runtime_error& error) {
    throw BadInput(std::string(error.what()) + "; choose another folder for --record, or leave it out");
  }
}

net::Engine::Dependencies observed_by(net::EngineObserver* observer, net::Engine::Dependencies dependencies) {
  dependencies.observer = observer;
  return dependencies;
}

}  // namespace

core::Rng random_rng() {
  std::random_device device;
  return core::Rng(std::uint64_t{device()} << 32 | device());
}

LiveNode::LiveNode(boost::asio::io_context& io, const net::Engine::Options& options, const RecoveredState& recovered,
                   const net::Engine::Dependencies& dependencies, const RecordingOptions& record)
    : recording{begin_recording(record, options, recovered, dependencies.clock)},
      engine{io, options, recovered.durable, observed_by(recording.get(), dependencies)} {}

}  // namespace tools
