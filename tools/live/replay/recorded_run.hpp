// What one process of a live node did, from its recording. Times are by the machine's clock, which all processes share.
#pragma once

#include <string>
#include <vector>

#include "net/record/replay.hpp"

namespace tools {

struct RecordedRun {
  struct Sent {
    core::Instant at;
    core::Member to = core::kNobody;
    core::MessageType type{};
    core::Instant stamp;  // by the sender's own clock
    std::uint64_t number = 0;
  };
  struct Received {
    core::Instant at;
    core::Member from = core::kNobody;
    core::Instant stamp;
    std::uint64_t number = 0;
  };
  struct BrokenConnection {
    core::Instant at;
    core::Member peer = core::kNobody;
  };
  struct Submitted {
    core::Instant at;
    core::EventId id;  // number 0: it was not accepted
    std::vector<core::EventId> depends_on;
    std::size_t size = 0;
    bool of_city = false;  // an event of the traffic lights or of emergency dispatch
  };
  struct Led {
    core::Instant at;
    core::Epoch epoch = 0;
  };

  std::string file;
  net::InitialState initial_state;  // without the stored state
  bool fresh = true;                // it started without a stored state
  bool forgot = false;              // its stored state was lost
  net::ReplayResult replayed;
  std::vector<Sent> sent;
  std::vector<Received> received;
  std::vector<BrokenConnection> broken;
  std::vector<Submitted> submitted;
  std::vector<core::Instant> leaves;  // when it was asked to leave the group
  std::vector<core::EventId> delivered;
  std::vector<Led> led;
  bool left = false;  // it stopped because it had left the group
};

// Replays the recording. Calls `pause` now and then; an exception that it throws ends the replay. Throws
// net::BadRecording.
RecordedRun replay_recording(net::RecordingReader& recorded, const std::function<void()>& pause);

}  // namespace tools
