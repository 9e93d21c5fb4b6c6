// A node as every kind of live process has it: its engine, begun from what was stored, and its recording.
#pragma once

#include "net/member/data_directory.hpp"
#include "net/record/recording_writer.hpp"
#include "net/runtime/engine.hpp"

namespace tools {

core::Rng random_rng();  // with a random seed

struct RecordingOptions {
  std::string directory{};  // "": nothing is recorded
  core::Instant origin{};   // see net::InitialState
};

struct LiveNode {
  // `dependencies` has no observer. Throws BadInput if no recording can be made.
  LiveNode(boost::asio::io_context& io, const net::Engine::Options& options, const RecoveredState& recovered,
           const net::Engine::Dependencies& dependencies, const RecordingOptions& record = {});

  const std::unique_ptr<net::RecordingWriter> recording;  // null: there is none
  net::Engine engine;
};

}  // namespace tools
