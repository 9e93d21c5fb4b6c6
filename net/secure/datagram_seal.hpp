// Datagrams that show that their sender has a key of the group. They are authenticated, not encrypted:
//   {"type":"SEALED","seal":"...","content":...}
// `seal` has 112 hex digits: the id of the key (16), the sender's id (32), its start (16), a counter (16), and half of
// the HMAC-SHA256 of these and the content (32). So whoever else listens at the port can read it as JSON if the content
// is, as the programs of the original systems do. Somebody who sends a datagram of others again achieves nothing: each
// counts once, and none counts after a later start of its sender.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/ids.hpp"
#include "net/secure/group_keys.hpp"

namespace net {

// Which numbers of a sender have come; they may overtake each other (as in IPsec: RFC 4303, 3.4.3).
class ReplayWindow {
 public:
  // False: this one has come before, or it is so old that nobody knows.
  bool accept(std::uint64_t number);

 private:
  std::uint64_t newest_ = 0;
  std::uint64_t seen_ = 0;  // bit i: newest_ - i has come
};

// Of one process. `start` must be greater at each start of it.
struct Sender {
  core::Id128 id;
  std::uint64_t start = 0;
};

class DatagramSeal {
 public:
  // REQUIRES: both outlive the seal. They may change.
  DatagramSeal(const GroupKeys& keys, const Sender& self) : keys_{keys}, self_{self} {}

  [[nodiscard]] std::string seal(std::string_view content);

  enum class Problem : std::uint8_t { none, not_sealed, other_key, forged, repeated };
  struct Opened {
    Problem problem = Problem::none;
    std::string_view content{};  // a part of the datagram
  };
  // Reads nothing but the head of a datagram that it does not accept.
  Opened open(std::string_view datagram);

 private:
  struct Known {
    std::uint64_t start = 0;
    ReplayWindow window{};
    std::uint64_t last_heard = 0;  // by `opened_`
  };

  const GroupKeys& keys_;
  const Sender& self_;
  std::uint64_t count_ = 0;
  std::uint64_t opened_ = 0;              // datagrams so far
  std::map<core::Id128, Known> senders_;  // only who has a key
};

// For people: "it was sent with another key".
const char* describe(DatagramSeal::Problem problem);

}  // namespace net
