// The requests that clients have sent and that still wait for an answer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/base/text/json.hpp"

namespace tools {

class OpenRequests {
 public:
  struct Request {
    std::uint32_t client = 0;
    core::Member node = core::kNobody;
    std::size_t tag = 0;  // for the sender's use
    core::Instant deadline;
    std::int64_t msg_id = 0;  // set by open()
  };

  // Returns the msg_id. Those of a client are 1, 2, ...: libraries take 0 for "none".
  std::int64_t open(Request request);
  void reopen(const Request& request);  // one that has expired, with a new deadline

  // The request that is answered; it is no longer open. None: it was answered before, has expired or was never made.
  std::optional<Request> answer(std::uint32_t client, const Json& in_reply_to);
  // Whether the client has ever sent a request with this msg_id.
  [[nodiscard]] bool sent(std::uint32_t client, const Json& msg_id) const;

  // A request whose deadline has come; it is no longer open. To be called until there is none.
  std::optional<Request> expire(core::Instant now);
  [[nodiscard]] core::Instant next_deadline() const;

 private:
  using Key = std::pair<std::uint32_t, std::int64_t>;  // client, msg_id

  std::optional<Request> close(const Key& key);

  std::map<Key, Request> open_;
  std::set<std::pair<core::Instant, Key>> deadlines_;  // of open_
  std::map<std::uint32_t, std::int64_t> newest_;       // msg_id, by client
};

}  // namespace tools
