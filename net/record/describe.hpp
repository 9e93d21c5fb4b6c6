// Inputs and outputs of a node as text, for messages about a replay.
#pragma once

#include <string>

#include "core/group/config.hpp"
#include "core/step/effects.hpp"
#include "net/record/recording_reader.hpp"

namespace net {

std::string describe(const core::Config& config, const Input& input);
// "the message ACK to n2"; "the record `deliver` 17 n1:5".
std::string describe(const core::Config& config, core::Effects& effects, const core::Effect& effect);
// What is known from the recording: "a message ACK".
std::string describe(const OutputChecksum& checksum);

// "it breaks off in the middle of a batch"; "" if it is complete.
std::string describe(Ending ending);

}  // namespace net
