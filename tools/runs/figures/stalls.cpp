#include "tools/runs/figures/stalls.hpp"

#include <algorithm>
#include <utility>

namespace tools {
namespace {

constexpr std::int64_t kVeryLong = 5;  // times the least length of a long stall

}  // namespace

void StallWatch::Clients::begin(core::Instant at, core::Duration long_from) {
  if (open == 0 && failed && at - *failed >= long_from * kVeryLong) idle = {*failed, at, true};
  if (open == 0) busy_since = at;
  ++open;
  if (!from) from = at;
}

void StallWatch::Clients::fail(core::Instant at) {
  --open;
  failed = at;
}

void StallWatch::Clients::serve(core::Instant at) {
  --open;
  count_from(at);
}

void StallWatch::Clients::count_from(core::Instant at) {
  failed.reset();
  idle.reset();
  from = open > 0 ? std::optional{at} : std::nullopt;
}

// If nobody has asked for a while after the last failure, and is then served at once, the service may long be back.
Stall StallWatch::Clients::until_served(core::Instant at, core::Duration long_from) const {
  if (idle && at - idle->to <= long_from) return {from.value_or(at), idle->from, true};  // a follower was asked first
  const bool was_idle = failed && busy_since - *failed >= long_from / 2 && at - busy_since <= long_from;
  return {from.value_or(at), was_idle ? *failed : at, true};
}

Stall StallWatch::Clients::until_end(core::Instant at) const {
  return {from.value_or(at), open > 0 ? at : failed.value_or(at), false};
}

void StallWatch::on_begin(core::Member node, core::Instant at) {
  all_.begin(at, long_from_);
  if (node < nodes_.size()) nodes_[node].begin(at, long_from_);
}

void StallWatch::on_failed(core::Member node, core::Instant at) {
  all_.fail(at);
  if (node < nodes_.size()) nodes_[node].fail(at);
}

void StallWatch::on_served(core::Member node, core::Instant at) {
  if (const Stall stall = all_.until_served(at, long_from_); !is_usual_start(stall.to)) add(stall);
  is_starting_ = false;
  all_.serve(at);
  if (node >= nodes_.size()) return;
  add_own(node, nodes_[node].until_served(at, long_from_));
  nodes_[node].serve(at);
}

void StallWatch::on_first_leader(core::Instant at) {
  if (is_usual_start(at)) {
    all_.count_from(at);
    for (Clients& node : nodes_) node.count_from(at);
  }
  is_starting_ = false;
}

void StallWatch::end(core::Instant at) {
  if (all_.from) add(all_.until_end(at));
  for (core::Member node = 0; node < nodes_.size(); ++node)
    if (nodes_[node].from) add_own(node, nodes_[node].until_end(at));
  list_longest();
}

bool StallWatch::is_usual_start(core::Instant until) const {
  return is_starting_ && until - all_.from.value_or(until) <= long_from_ * kVeryLong;
}

// The nodes whose clients had waited for a while when the stall began. None, if those of another one have waited in it.
std::vector<core::Member> StallWatch::left_behind(const Stall& stall) const {
  const core::Duration a_while = long_from_ / 2;
  std::vector<core::Member> behind;
  for (core::Member node = 0; node < nodes_.size(); ++node) {
    const Stall own = nodes_[node].until_end(stall.to);
    if (own.to < stall.from || own.length() <= a_while) continue;
    if (stall.from - own.from < a_while) return {};
    behind.push_back(node);
  }
  return behind;
}

// While some node serves nobody, each pause between the requests to the others is a stall. Few are worth a line.
void StallWatch::add(const Stall& stall) {
  longest_ = std::max(longest_, stall.length());
  if (stall.length() <= long_from_) return;
  std::vector<core::Member> only_at = left_behind(stall);
  const bool is_listed = only_at.empty() || stall.length() > long_from_ * kVeryLong;
  Stall own{stall.from, stall.to, stall.has_ended, std::move(only_at)};
  if (is_listed)
    long_ones_.push_back(std::move(own));
  else if (own.length() > longest_unlisted_.length())
    longest_unlisted_ = std::move(own);
}

// A summary gives the longest stall beside the list, so the list must have it.
void StallWatch::list_longest() {
  const auto is_shorter = [&](const Stall& stall) { return stall.length() < longest_unlisted_.length(); };
  if (long_ones_.empty() || !std::ranges::all_of(long_ones_, is_shorter)) return;
  long_ones_.insert(std::ranges::lower_bound(long_ones_, longest_unlisted_.from, {}, &Stall::from), longest_unlisted_);
}

void StallWatch::add_own(core::Member node, const Stall& stall) {
  std::optional<Stall>& longest = longest_of_nodes_[node];
  if (!longest || stall.length() > longest->length()) longest = {stall.from, stall.to, stall.has_ended, {node}};
}

std::vector<Stall> StallWatch::longest_of_each_node() const {
  std::vector<Stall> all;
  for (const std::optional<Stall>& stall : longest_of_nodes_)
    if (stall) all.push_back(*stall);
  std::ranges::sort(all, [](const Stall& a, const Stall& b) {
    return std::pair{b.length(), a.only_at} < std::pair{a.length(), b.only_at};
  });
  return all;
}

}  // namespace tools
