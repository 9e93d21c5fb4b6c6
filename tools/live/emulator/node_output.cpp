#include "tools/live/emulator/node_output.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/base/codec.hpp"

namespace tools {
namespace {

// The fields of every record, in the order of the bytes.
void flat_fields(auto& record, auto&& visit) {
  visit(record.at), visit(record.kind), visit(record.role), visit(record.type), visit(record.forgot);
  visit(record.node), visit(record.peer), visit(record.phi_milli), visit(record.left), visit(record.epoch);
  visit(record.seq), visit(record.number), visit(record.id);
  visit(record.reason);
  visit(record.lag_ms);
}

// The details that a record of a node can have; the others are of faults, which the run records.
void more_fields(auto& details, auto&& visit) {
  visit(details.text), visit(details.detail), visit(details.fact);
  visit(details.awaited), visit(details.carried);
}

void command_fields(auto& command, auto&& visit) {
  visit(command.lamp), visit(command.action), visit(command.number), visit(command.boot), visit(command.until);
  visit(command.green.ns), visit(command.yellow.ns), visit(command.min_green.ns);
}

void line_fields(auto& line, auto&& visit) {
  visit(line.kind), visit(line.member), visit(line.connection.client), visit(line.connection.number);
  visit(line.report.trouble), visit(line.report.serves), visit(line.report.delivered);
  visit(line.report.hears_quorum);
  visit(line.number), visit(line.event), visit(line.reply), visit(line.seq), visit(line.reason);
}

// The first number of the bytes; the alternatives of NodeOutput.
enum Content : std::size_t { kRecord, kLampCommand, kMemberLine };

OwnedRecord record_in(core::Reader& in) {
  OwnedRecord owned;
  bool has_event = false, has_more = false;
  const auto one = [&](auto& field) { in.get(field); };
  flat_fields(owned.record, one);
  in.get(has_event), in.get(has_more);
  if (has_event) in.get(owned.event);
  if (has_more) {
    core::Details details;
    more_fields(details, one);
    owned.more = std::make_shared<const core::Details>(std::move(details));
  }
  owned.record.event = owned.event.get();
  owned.record.more = owned.more.get();
  return owned;
}

core::LampCommand lamp_command_in(core::Reader& in) {
  core::LampCommand command;
  command_fields(command, [&](auto& field) { in.get(field); });
  return command;
}

sim::MemberLine member_line_in(core::Reader& in) {
  sim::MemberLine line;
  line_fields(line, [&](auto& field) { in.get(field); });
  return line;
}

}  // namespace

std::string to_bytes(const core::Record& record) {
  core::Writer out;
  const auto one = [&](const auto& field) { out.put(field); };
  out.put(kRecord);
  flat_fields(record, one);
  out.put(record.event != nullptr), out.put(record.more != nullptr);
  if (record.event != nullptr) out.put(*record.event);
  if (record.more != nullptr) more_fields(*record.more, one);
  return out.take();
}

std::string to_bytes(const core::LampCommand& command) {
  core::Writer out;
  out.put(kLampCommand);
  command_fields(command, [&](const auto& field) { out.put(field); });
  return out.take();
}

std::string to_bytes(const sim::MemberLine& line) {
  core::Writer out;
  out.put(kMemberLine);
  line_fields(line, [&](const auto& field) { out.put(field); });
  return out.take();
}

NodeOutput node_output_from(std::string_view bytes) {
  core::Reader in(bytes);
  std::size_t content = kRecord;
  in.get(content);
  NodeOutput output = content == kLampCommand  ? NodeOutput(lamp_command_in(in))
                      : content == kMemberLine ? NodeOutput(member_line_in(in))
                                               : NodeOutput(record_in(in));
  core::check(in.done(), "a record of another process is complete");
  return output;
}

OwnedRecord copy_of(const core::Record& record) {
  OwnedRecord owned{record, nullptr, nullptr};
  if (record.event != nullptr) owned.event = std::make_shared<const core::Event>(*record.event);
  if (record.more != nullptr) owned.more = std::make_shared<const core::Details>(*record.more);
  owned.record.event = owned.event.get();
  owned.record.more = owned.more.get();
  return owned;
}

}  // namespace tools
