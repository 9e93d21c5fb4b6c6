// The flags with which a command finds the nodes of a live group.
#pragma once

#include <string>

#include "net/member/node_options.hpp"

namespace CLI {
class App;
}

namespace tools {

// REQUIRES: the options outlive `command`.
void add_discovery_flags(CLI::App& command, net::DiscoveryOptions& discovery);
void add_token_flag(CLI::App& command, std::string& token);
void add_key_flags(CLI::App& command, KeyOptions& key);
void add_contact_flags(CLI::App& command,
                       ContactOptions& contact);  // --group, --host, and those for discovery and the key

// Both throw BadInput if the flags that were typed do not go together.
void check_discovery(const CLI::App& command);
void check_contact(const CLI::App& command, const ContactOptions& contact);

}  // namespace tools
