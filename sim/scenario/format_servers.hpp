// The tables of the format: servers and their output.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/servers.hpp"

namespace sim::format {

inline constexpr std::array kLocalhosts{Word{"own", false}, Word{"shared", true}};

inline constexpr auto kStartKeys = [](auto&& node, auto&& key) {
  key("copy", node.copy, Texts{},
      {"With server: files and directories beside the scenario, which the node gets before its first start.",
       "[peers.txt, conf]"});
  key("setup", node.setup, Texts{},
      {"With server: a command, or a list of them, that runs to its end in a new directory before the servers start.",
       "initdb -D data"});
  key("after", node.after, Texts{}, {"With server: the node begins when these other nodes are ready.", "n1"});
};

// The keys that an item of `nodes` may have in place of the common ones.
inline std::vector<const char*> own_server_keys() {
  std::vector<const char*> names = names_in(kStartKeys, ServerSetup{});
  names.insert(names.begin(), {"server", "env", "files"});
  return names;
}

inline constexpr auto kServerKeys = [](auto&& servers, auto&& key) {
  key("restart_after", servers.restart_after, Span{Duration::ms(1)},
      {"A server that ends by itself is started again after this time, and its end is a warning.", "1s",
       "its end fails the run"});
  key("localhost", servers.shared_localhost, kLocalhosts,
      About{"With `shared`, 127.0.0.1 leads to the node that has the port: for servers that expect each other on one "
            "machine."}
          .sparse());
  key("removal", servers.removal, Text{},
      {"The command that the fault `remove` runs, at another node. Its placeholders describe the node to remove.",
       "./remove-member.sh"});
  key("tested", servers.tested, Text{},
      {"What `{program}` means unless `--program` is given. A saved failure has the one that failed.", "./server"});
  key("here", servers.here, Text{},
      {"The directory that `{here}` means, if it is not the file's own. A saved failure has that of its scenario.",
       ".."});
};

// But for `exclusive`.
inline constexpr auto kObserveKeys = [](auto&& observe, auto&& key) {
  key("leader", observe.leader, Text{},
      {"The node now leads. The pattern may capture `(?<epoch>...)`, and `(?<leader>...)` if the line names the "
       "leader.",
       "became leader"});
  key("follower", observe.follower, Text{}, {"The node does not lead any more.", "became follower"});
  key("handover", observe.handover, Span{Duration{}},
      About{"How long two leaders without epochs may overlap."}.sparse());
  key("suspect", observe.suspect, Text{},
      About{"The node takes another one for dead. The pattern captures that `(?<peer>...)`.",
            "'(?<peer>n.) has failed'"}
          .sparse());
  key("trust", observe.trust, Text{},
      About{"The node does not suspect this `(?<peer>...)` any more.", "'(?<peer>n.) is back'"}.sparse());
  key("deliver", observe.deliver, Text{},
      {"The node delivers an event. The pattern captures its unique `(?<event>...)`, or a `(?<text>...)` that may "
       "recur, and may capture `(?<seq>...)`.",
       "delivered"});
  key("ready", observe.ready, Text{},
      {"With server: clients and drawn faults wait until each node has printed such a line.", "accepting connections"});
  key("never", observe.never, Texts{},
      {"Such a line fails the run. The item `{exception}` stands for any uncaught exception.", "PANIC"});
  key("sometimes", observe.sometimes, Texts{},
      {"A search or a range of seeds says in how many runs such a line was printed.", "[took a snapshot]"});
  key("files", observe.files, Texts{},
      {"With server: log files of the node, which are read like stdout.", "[server.log, logs/*.log]"});
};

inline constexpr auto kExclusiveKeys = [](auto&& state, auto&& key) {
  key("from", state.from, Text{}, {.text = "The node enters the state.", .examples = "to GREEN", .needed = true});
  key("until", state.until, Text{},
      {.text = "The node leaves it, as it does in a crash.", .examples = "to RED", .needed = true});
};

}  // namespace sim::format
