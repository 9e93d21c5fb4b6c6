// Names that once meant something here only. Each has given way to the word of the field, so that a newcomer need not
// learn two languages. They may stand in comments and texts, and in other people's libraries.
#include <array>
#include <regex>

#include "tests/house/rules.hpp"

namespace house {
namespace {

struct OldWord {
  std::string_view name, instead;
};

constexpr std::array kOldWords{
    OldWord{"Memories", "CrashVector"},
    OldWord{"Decided", "ClientTable"},
    OldWord{"Durable", "PersistentState"},
    OldWord{"Persist", "WriteAheadRecord"},
    OldWord{"CatchUp", "FollowerProgress"},
    OldWord{"Presence", "FailureDetector"},
    OldWord{"Restraint", "TakeoverBackoff"},
    OldWord{"broke_word", "failed_answerers"},
    OldWord{"strangers_", "config_mismatches"},
    OldWord{"watch_way", "next_hop"},
    OldWord{"may_meet", "may_match"},
    OldWord{"Hosts", "Cluster"},
    OldWord{"Carrier", "EffectExecutor"},
    OldWord{"Parcel", "InFlightMessage"},
    OldWord{"Standing", "NodeStatus"},
    OldWord{"Laboratory", "TestOracle"},
    OldWord{"Fleet", "SimulatedClients"},
    OldWord{"Ailments", "ActiveFaults"},
    OldWord{"bend_clock", "set_drift"},
    OldWord{"rehearse", "replay_steps"},
    OldWord{"Keep", "StableStorage"},
    OldWord{"Outlet", "Transport"},
    OldWord{"LampOutlet", "LampTransport"},
    OldWord{"Tap", "EngineObserver"},
    OldWord{"Gear", "Dependencies"},
    OldWord{"Trail", "OutputChecksums"},
    OldWord{"Birth", "InitialState"},
    OldWord{"Tape", "RecordingFile"},
    OldWord{"Witness", "ReplayObserver"},
    OldWord{"Dialect", "MessageCodec"},
    OldWord{"is_sound", "validate"},
    OldWord{"Airwave", "DatagramChannel"},
    OldWord{"Ears", "handlers"},
    OldWord{"Ways", "DiscoveryOptions"},
    OldWord{"Sighting", "Announcement"},
    OldWord{"Founding", "Bootstrap"},
    OldWord{"Charter", "BootstrapConfig"},
    OldWord{"Resident", "Peer"},
    OldWord{"Roster", "Membership"},
    OldWord{"SlowLine", "PacedWriter"},
    OldWord{"Manner", "ClientBehaviour"},
    OldWord{"Desk", "ClientApi"},
    OldWord{"Office", "NodeApi"},
    OldWord{"Visitors", "LineHandler"},
    OldWord{"Caller", "ClientConnection"},
    OldWord{"CityHall", "GatewayHost"},
    OldWord{"Reception", "GatewayHost"},
    OldWord{"Life", "NodeRuntime"},
    OldWord{"here_", "LifetimeToken"},
    OldWord{"Neighbours", "PeerPoller"},
    OldWord{"Feed", "EventStream"},
    OldWord{"Monitor", "StatusServer"},
    OldWord{"Chronicle", "CausalGraph"},
    OldWord{"Deeds", "record_text"},
    OldWord{"happenings", "record_text"},
    OldWord{"Ailment", "FaultState"},
    OldWord{"Board", "SharedMemoryLog"},
    OldWord{"Scribe", "TraceWriter"},
    OldWord{"Surroundings", "EmulatedEnvironment"},
    OldWord{"attune", "fit_message_fates"},
    OldWord{"likeness", "similarity"},
    OldWord{"Past", "RecordedRun"},
    OldWord{"Tally", "CampaignStats"},
    OldWord{"Trial", "FuzzRun"},
    OldWord{"Find", "SavedFailure"},
    OldWord{"Audience", "ResultListener"},
};

}  // namespace

Complaints old_words(const SourceFile& file) {
  if (!file.is_cpp() || file.in("tests/house")) return {};
  static const std::regex kName(R"([A-Za-z_]\w*)");
  Complaints found;
  for (std::size_t i = 0; i < file.code.size(); ++i)
    for (std::sregex_iterator name(file.code[i].begin(), file.code[i].end(), kName); name != std::sregex_iterator();
         ++name)
      for (const OldWord& old : kOldWords)
        if (name->str() == old.name)
          found.push_back(file.path + ":" + std::to_string(i + 1) + ": `" + std::string(old.name) +
                          "` is a word of this house; say " + std::string(old.instead));
  return found;
}

}  // namespace house
