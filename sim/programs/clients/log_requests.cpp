#include "sim/programs/clients/log_requests.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/judge/operations/values.hpp"

namespace tools {
namespace {

constexpr std::size_t kLogs = 2000;  // in one request, since some libraries read no lines above 64 KiB

// Nodes may answer anything; whether that is an error is for the checker to say.
constexpr std::int64_t kNoOffset = -1;

std::int64_t offset_in(const Json& value) {
  return is_integer(value) ? value.get<std::int64_t>() : kNoOffset;
}

Json object_in(const Json& answer, const char* field) {
  const auto value = answer.find(field);
  return value != answer.end() && value->is_object() ? *value : Json::object();
}

// The highest offset in a list of [offset, message].
std::int64_t last_offset(const Json& entries) {
  std::int64_t last = kNoOffset;
  for (const Json& entry : entries)
    if (entry.is_array() && !entry.empty()) last = std::max(last, offset_in(entry[0]));
  return last;
}

}  // namespace

Json LogRequests::next(std::uint32_t client, core::Rng& rng) {
  if (rng.below(64) == 0) return assign(rng);
  if (rng.below(2) == 0) return {{"type", "send"}, {"key", std::to_string(keys_.write(rng))}, {"msg", values_.next()}};
  return next_read(client, rng);
}

Json LogRequests::next_read(std::uint32_t client, core::Rng& rng) {
  const Offsets& position = positions_[client];
  if (position.empty()) return assign(rng);
  return {{"type", "poll"}, {"offsets", position}};
}

// As in Jepsen, a client reads one of the logs in use, and sometimes also all that nobody has read to the end.
Json LogRequests::assign(core::Rng& rng) const {
  std::set<std::string> keys{std::to_string(keys_.read(rng))};
  if (rng.below(3) == 0)
    for (const auto& [key, offset] : unread_) keys.insert(key);
  return {{"type", "list_committed_offsets"}, {"keys", keys}};
}

Json LogRequests::on_result(const Operation& operation) {
  if (operation.result != Operation::Result::ok) return nullptr;
  const Json& type = operation.request["type"];
  if (type == "list_committed_offsets" && !operation.last) on_assigned(operation);
  if (type == "commit_offsets")
    for (const auto& [key, offset] : operation.request["offsets"].items()) committed_.insert(key);
  if (type == "send") on_sent(operation);
  return type == "poll" ? on_polled(operation) : Json();
}

void LogRequests::on_sent(const Operation& operation) {
  const std::int64_t offset = offset_in(operation.answer.value("offset", Json()));
  if (offset == kNoOffset) return;
  const auto key = operation.request["key"].get<std::string>();
  std::int64_t& newest = newest_.try_emplace(key, offset).first->second;
  newest = std::max(newest, offset);
  unread_[key] = newest;
}

void LogRequests::on_assigned(const Operation& operation) {
  Offsets& position = positions_[operation.client];
  const Json committed = object_in(operation.answer, "offsets");
  Offsets assigned;
  for (const Json& json : operation.request["keys"]) {
    const auto key = json.get<std::string>();
    const auto known = position.find(key);
    assigned[key] =
        known != position.end() ? known->second : std::max<std::int64_t>(0, offset_in(committed.value(key, Json())));
  }
  position = std::move(assigned);
}

Json LogRequests::on_polled(const Operation& operation) {
  Offsets& position = positions_[operation.client];
  const Json logs = object_in(operation.answer, "msgs");
  Offsets read;
  for (const auto& [key, entries] : logs.items())
    if (const std::int64_t last = last_offset(entries); last != kNoOffset) read[key] = last;
  for (const auto& [key, last] : read) {
    if (const auto found = position.find(key); found != position.end())
      found->second = std::max(found->second, last + 1);
    if (const auto found = unread_.find(key); found != unread_.end() && found->second <= last) unread_.erase(found);
  }
  return read.empty() || operation.last ? Json() : Json{{"type", "commit_offsets"}, {"offsets", read}};
}

Json LogRequests::final_read(std::uint32_t client, std::uint32_t count) {
  Offsets& position = positions_[client];
  if (count == 0) {
    position.clear();
    listed_[client] = 0;  // each round replaces the one before
    for (const auto& [key, offset] : newest_) position[key] = 0;
  }
  std::vector<std::pair<std::string, std::int64_t>> behind;
  for (const auto& [key, next] : position)
    if (next <= newest_[key]) behind.emplace_back(key, next);
  if (behind.empty()) return final_listing(client);
  Json offsets = Json::object();
  for (std::size_t i = 0; i < std::min(behind.size(), kLogs); ++i) {
    const auto& [key, next] = behind[(count * kLogs + i) % behind.size()];
    offsets[key] = next;
  }
  return {{"type", "poll"}, {"offsets", std::move(offsets)}};
}

Json LogRequests::final_listing(std::uint32_t client) {
  std::size_t& listed = listed_[client];
  Json keys = Json::array();
  for (auto key = std::next(committed_.begin(), static_cast<std::ptrdiff_t>(listed));
       key != committed_.end() && keys.size() < kLogs; ++key, ++listed)
    keys.push_back(*key);
  return keys.empty() ? Json() : Json{{"type", "list_committed_offsets"}, {"keys", std::move(keys)}};
}

}  // namespace tools
