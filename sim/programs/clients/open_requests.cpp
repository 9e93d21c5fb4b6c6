#include "sim/programs/clients/open_requests.hpp"

namespace tools {

std::int64_t OpenRequests::open(Request request) {
  request.msg_id = ++newest_[request.client];
  reopen(request);
  return request.msg_id;
}

void OpenRequests::reopen(const Request& request) {
  const Key key{request.client, request.msg_id};
  open_.emplace(key, request);
  deadlines_.emplace(request.deadline, key);
}

std::optional<OpenRequests::Request> OpenRequests::answer(std::uint32_t client, const Json& in_reply_to) {
  if (!in_reply_to.is_number_integer()) return std::nullopt;
  return close({client, in_reply_to.get<std::int64_t>()});
}

bool OpenRequests::sent(std::uint32_t client, const Json& msg_id) const {
  const auto newest = newest_.find(client);
  if (newest == newest_.end() || !msg_id.is_number_integer()) return false;
  const auto number = msg_id.get<std::int64_t>();
  return number >= 1 && number <= newest->second;
}

std::optional<OpenRequests::Request> OpenRequests::expire(core::Instant now) {
  if (next_deadline() > now) return std::nullopt;
  return close(deadlines_.begin()->second);
}

core::Instant OpenRequests::next_deadline() const {
  return deadlines_.empty() ? core::Instant::never() : deadlines_.begin()->first;
}

std::optional<OpenRequests::Request> OpenRequests::close(const Key& key) {
  const auto found = open_.find(key);
  if (found == open_.end()) return std::nullopt;
  const Request request = found->second;
  deadlines_.erase({request.deadline, key});
  open_.erase(found);
  return request;
}

}  // namespace tools
