// What the process of a node sends to the run, as bytes: records, commands for the node's lamps, and lines for the
// clients of loads.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <variant>

#include "core/apps/city/lamp.hpp"
#include "core/trace/record.hpp"
#include "sim/run/world/client_lines.hpp"

namespace tools {

std::string to_bytes(const core::Record& record);
std::string to_bytes(const core::LampCommand& command);
std::string to_bytes(const sim::MemberLine& line);

// A record with the event and the details that it points to.
struct OwnedRecord {
  core::Record record;
  std::shared_ptr<const core::Event> event;
  std::shared_ptr<const core::Details> more;
};
OwnedRecord copy_of(const core::Record& record);

using NodeOutput = std::variant<OwnedRecord, core::LampCommand, sim::MemberLine>;

// REQUIRES: `bytes` were made by to_bytes().
NodeOutput node_output_from(std::string_view bytes);

}  // namespace tools
