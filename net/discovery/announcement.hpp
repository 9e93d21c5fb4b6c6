// How a node announces itself, before and after its group is founded. One JSON object, as a datagram or as a line
// (where the group has a key: sealed with it, see net/secure/datagram_seal.hpp, or over TLS):
//   {"type":"SIGHTING","version":1,"group":"demo","node":{"id":"3","name":"n3","rank":0,"host":"127.0.0.1",
//    "tcp_port":7003,"udp_port":7003,"boot":1},"expect":3,"founded":false,"charter":null,"roster":null,
//    "age_ms":0,"group_id":"0000000000000000"}
#pragma once

#include <variant>

#include "net/discovery/membership.hpp"

namespace net {

struct Announcement {
  static constexpr std::size_t kMaxBytes = 60'000;  // must fit into a datagram

  std::string group;
  Peer node;
  std::size_t expect = 0;                   // how many founders it waits for; 0: it founds no group
  std::optional<BootstrapConfig> config{};  // the list of founders that it has signed
  bool founded = false;                     // all founders have signed
  std::optional<Membership> membership{};   // once founded, if it is complete
  std::uint64_t age_ms = 0;                 // its age, when another node forwards it
  GroupId group_id = 0;                     // 0: none yet
};

// As one line of JSON, without line end.
std::string encode(const Announcement& announcement);

// Something else that shares the port.
struct Unrelated {};
// The announcement, or a text that tells what is wrong with it.
std::variant<Announcement, Unrelated, std::string> decode_announcement(std::string_view text);
std::variant<Announcement, Unrelated, std::string> announcement_in(const Json& json);

}  // namespace net
