#include "tools/cli/discovery_flags.hpp"

#include <algorithm>

#include "net/member/key_file.hpp"
#include "tools/cli/address_flags.hpp"

namespace tools {
namespace {

boost::asio::ip::address_v4 multicast_address(const std::string& flag, const std::string& text) {
  const auto address = address_of(flag, text);
  if (!address.is_v4() || !address.is_multicast())
    wrong_usage(flag + ": " + text + " is no multicast address; they go from 224.0.0.0 to 239.255.255.255");
  return address.to_v4();
}

void choose(const std::vector<std::string>& words, net::DiscoveryOptions& discovery) {
  const sim::Words known{"multicast", "beacon", "seeds"};
  for (const std::string& word : words) {
    if (std::find(known.begin(), known.end(), word) == known.end())
      wrong_usage("--discovery: unknown value " + sim::quoted(word) + sim::hint(word, known));
    discovery.multicast |= word == "multicast";
    discovery.beacon |= word == "beacon";
  }
}

}  // namespace

void add_discovery_flags(CLI::App& command, net::DiscoveryOptions& discovery) {
  command
      .add_option_function<std::vector<std::string>>(
          "--discovery", [&discovery](const std::vector<std::string>& words) { choose(words, discovery); },
          "How nodes find each other; several may be given")
      ->type_name("multicast|beacon|seeds")
      ->delimiter(',');
  add_endpoints(command, "--seed", discovery.seeds, "A node to ask; may be given more than once");
  add_flag_with(command, "--multicast-group", "IP", "The address for multicast discovery (default: 239.255.255.250)",
                [&discovery](const std::string& flag, const std::string& text) {
                  discovery.multicast_group = multicast_address(flag, text);
                });
  add_number(command, "--multicast-port", discovery.multicast_port, kPorts,
             "The port for multicast discovery (default: 5007)")
      ->type_name("PORT");
  add_number(command, "--beacon-port", discovery.beacon_port, kPorts, "The UDP port of beacons (default: 9999)")
      ->type_name("PORT");
  add_duration(command, "--interval", discovery.interval, "How often a node announces itself (default: 2s)",
               {core::Duration::ms(10), core::Duration::s(3600)});
}

void add_token_flag(CLI::App& command, std::string& token) {
  add_flag_with(command, "--token", "FILE",
                "The file with the clients' password; a node that has one requires it from every client",
                [&token](const std::string&, const std::string& file) { token = read_token(file); });
}

void add_key_flags(CLI::App& command, KeyOptions& key) {
  command
      .add_option("--key", key.file,
                  "The file with the group's key, from `keygen` (default: your local key on this machine)")
      ->type_name("FILE");
  add_token_flag(command, key.token);
  command.get_option("--token")->each([&key](const std::string& file) { key.token_file = file; });
  command.add_flag("--insecure", key.insecure, "Use no key and trust every peer; all members must set this")
      ->excludes("--key", "--token");
}

void add_contact_flags(CLI::App& command, ContactOptions& contact) {
  command.add_option("--group", contact.group, "The group's name (default: bellwether)")->type_name("NAME");
  add_host(command, "--host", contact.host, "The address to listen on (default: 127.0.0.1)");
  add_discovery_flags(command, contact.discovery);
  add_key_flags(command, contact.key);
}

void check_discovery(const CLI::App& command) {
  const std::vector<std::string>& words = command.get_option("--discovery")->results();
  if (std::find(words.begin(), words.end(), "seeds") != words.end() && command.count("--seed") == 0)
    wrong_usage("--discovery seeds: name at least one, with --seed HOST:PORT");
}

void check_contact(const CLI::App& command, const ContactOptions& contact) {
  check_discovery(command);
  const net::DiscoveryOptions& discovery = contact.discovery;
  if (contact.nodes.empty() && discovery.seeds.empty() && !discovery.multicast && !discovery.beacon)
    wrong_usage(command.get_name() + ": which node? Give its HOST:PORT, or --discovery multicast or beacon");
}

}  // namespace tools
