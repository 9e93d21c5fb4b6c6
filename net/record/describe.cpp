#include "net/record/describe.hpp"

#include <array>

#include "core/apps/city/events.hpp"
#include "core/apps/city/names.hpp"
#include "core/group/names.hpp"
#include "net/record/recorded_devices.hpp"

namespace net {
namespace {

// In the order of core::WriteAheadRecord.
constexpr std::array<const char*, std::variant_size_v<core::WriteAheadRecord>> kPersists{
    "a promise",          "log entries",         "a snapshot",       "an accepted event",
    "decided own events", "a takeover back-off", "a loss of memory", "a recovered memory"};

// In the order of core::LampCommand::Action.
constexpr std::array<const char*, 3> kCommands{"to report", "to be green", "to end its green"};

std::string name_of(const core::LightsPlan& plan, core::LampName lamp) {
  return core::name_of_approach(plan, lamp.approach) + " at intersection " + std::to_string(lamp.intersection + 1);
}

struct InputText {
  const core::Config& config;

  std::string operator()(const Start&) const { return "the start"; }
  std::string operator()(const core::Message& message) const {
    return "the message " + std::string(core::name_of(message.type())) + " of " + name_of(config, message.from) +
           ", its number " + std::to_string(message.number);
  }
  std::string operator()(const LinkDown& broken) const {
    return "a broken connection to " + name_of(config, broken.peer);
  }
  std::string operator()(const TimerFired&) const { return "a timer"; }
  std::string operator()(const core::Submission& event) const {
    return "a submission of " + std::to_string(event.payload.size()) + " bytes";
  }
  std::string operator()(const BeginGathering&) const { return "the beginning of several submissions"; }
  std::string operator()(const EndGathering&) const { return "the end of several submissions"; }
  std::string operator()(const Leave&) const { return "the request to leave"; }
  std::string operator()(const Retire&) const { return "the request to retire"; }
  std::string operator()(const Remove& request) const {
    return "the request to remove " + name_of(config, request.member);
  }
  std::string operator()(const DeviceReport& input) const {
    const core::LampReport report = as_lamp(input);
    return "the report of the lamp " + name_of(config.apps.of<core::CityPlan>().lights, report.lamp) + " that it is " +
           std::string(core::name_of(report.colour));
  }
};

std::string describe_record(const core::Config& config, const core::Record& record) {
  std::string text = "the record `" + std::string(core::name_of(record.kind)) + "`";
  if (record.seq != 0) text += " " + std::to_string(record.seq);
  if (record.id.number != 0) text += " " + name_of(config, record.id);
  if (record.kind == core::Kind::role) text += " " + std::string(core::name_of(record.role));
  if (record.peer != core::kNobody) text += " about " + name_of(config, record.peer);
  if (record.epoch != 0) text += " in epoch " + std::to_string(record.epoch);
  if (record.kind == core::Kind::dispatch) {
    const auto dispatch = core::fact_in<core::DispatchFact>(*record.more);
    text += " " + dispatch.crash + " " + std::string(core::name_of(dispatch.step));
  }
  return text;
}

std::string describe_command(const core::Config& config, const core::LampCommand& command) {
  return "the command to the lamp " + name_of(config.apps.of<core::CityPlan>().lights, command.lamp) + " " +
         kCommands[static_cast<std::size_t>(command.action)];
}

}  // namespace

std::string describe(const core::Config& config, const Input& input) {
  return std::visit(InputText{config}, input);
}

std::string describe(const core::Config& config, core::Effects& effects, const core::Effect& effect) {
  switch (effect.kind) {
    case core::Effect::Kind::persist:
      return std::string("the write to the disk: ") + kPersists[effects.persists()[effect.index].index()];
    case core::Effect::Kind::send:
      return "the message " + std::string(core::name_of(effects.messages()[effect.index].type())) + " to " +
             name_of(config, effect.to);
    case core::Effect::Kind::command:
      return describe_command(config, as_lamp(effects.commands()[effect.index]));
    case core::Effect::Kind::fact:
      break;
  }
  return describe_record(config, effects.facts()[effect.index]);
}

std::string describe(const OutputChecksum& checksum) {
  const std::string unknown = "something unknown";
  switch (checksum.kind) {
    case core::Effect::Kind::persist:
      return checksum.detail < kPersists.size() ? std::string("a write to the disk: ") + kPersists[checksum.detail]
                                                : unknown;
    case core::Effect::Kind::send:
      if (checksum.detail >= core::kMessageTypes) return unknown;
      return "a message " + std::string(core::name_of(static_cast<core::MessageType>(checksum.detail)));
    case core::Effect::Kind::command:
      return checksum.detail < kCommands.size() ? std::string("a command to a lamp ") + kCommands[checksum.detail]
                                                : unknown;
    case core::Effect::Kind::fact:
      break;
  }
  if (checksum.detail >= core::kKinds) return unknown;
  return "a record `" + std::string(core::name_of(static_cast<core::Kind>(checksum.detail))) + "`";
}

std::string describe(Ending ending) {
  constexpr std::array words{"", "it breaks off in the middle of a batch", "it is damaged, and ignored from there on",
                             "it ends at its size limit, while the node went on"};
  return words[static_cast<std::size_t>(ending)];
}

}  // namespace net
