#include "net/store/old_snapshot.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "core/base/codec.hpp"
#include "core/order/snapshot.hpp"

namespace net {
namespace {

using Result = core::ClientTable::Result;

struct OldSnapshot {
  core::Point at;
  core::MemberSet voters;
  std::map<std::uint64_t, std::uint64_t> last;
  std::set<core::EventId> rejected;
  core::CrashVector crashes;
  std::map<std::pair<std::string, std::uint64_t>, Result> results;        // by client and number
  std::map<std::uint64_t, std::pair<std::string, std::uint64_t>> by_age;  // the same, the oldest first
  static void fields(auto& m, auto&& visit) {
    visit("at", m.at), visit("voters", m.voters), visit("last", m.last), visit("rejected", m.rejected);
    visit("memories", m.crashes);
  }
};

struct Client {
  std::map<std::uint64_t, Result> results;
  std::uint64_t newest = 0;
  static void fields(auto& m, auto&& visit) { visit("results", m.results), visit("newest", m.newest); }
};

std::optional<std::string> convert_snapshot(std::string_view bytes, std::size_t members, bool has_results) {
  OldSnapshot old{.at = {},
                  .voters = core::MemberSet{members},
                  .last = {},
                  .rejected = {},
                  .crashes = {},
                  .results = {},
                  .by_age = {}};
  core::Reader in(bytes);
  in.get(old);
  if (has_results) in.get(old.results), in.get(old.by_age);
  if (!in.ok() || old.results.size() != old.by_age.size()) return std::nullopt;
  std::map<std::string, Client> clients;
  for (const auto& [age, event] : old.by_age) {
    const auto result = old.results.find(event);
    if (result == old.results.end()) return std::nullopt;
    Client& client = clients[event.first];
    client.results.emplace(event.second, result->second);
    client.newest = age;
  }
  const std::uint64_t numbered = old.by_age.empty() ? 0 : old.by_age.rbegin()->first;
  core::Writer out;
  out.put(old.at), out.put(old.voters), out.put(old.last), out.put(old.rejected), out.put(old.crashes);
  out.put(clients), out.put(old.results.size()), out.put(numbered);
  const std::string made = out.take() + std::string(in.left());  // the state of the applications is as it was
  return core::decode_snapshot(made, members) ? std::optional{made} : std::nullopt;
}

}  // namespace

// The version of a store does not tell which form its snapshot has: a store of version 1 is sealed as version 2 first.
std::optional<std::string> convert_old_snapshot(std::string_view bytes, std::size_t members) {
  if (core::decode_snapshot(bytes, members)) return std::string(bytes);
  if (auto converted = convert_snapshot(bytes, members, false)) return converted;
  return convert_snapshot(bytes, members, true);
}

}  // namespace net
