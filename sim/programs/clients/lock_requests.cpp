#include "sim/programs/clients/lock_requests.hpp"

#include <algorithm>

namespace tools {
namespace {

constexpr std::uint32_t kFirstUnused = 1'000'000;  // key or owner

}  // namespace

// A holder competes too, or a single client would test nothing. A few releases come from owners that hold nothing.
Json LockRequests::next(std::uint32_t client, core::Rng& rng) {
  constexpr std::uint64_t kRequestsOfSpare = 16;
  if (++requests_ % kRequestsOfSpare == 4) return harmless(client, rng);
  const auto is_own = [&](const Claim& claim) { return claim.slot == client % concurrency_ && !is_spare(claim); };
  const auto claim = std::find_if(claims_.rbegin(), claims_.rend(), is_own);
  if (claim != claims_.rend() && (!claim->held || rng.below(3) != 0))
    return {{"type", "release"}, {"key", claim->key}, {"owner", claim->owner}};
  const char* type = rng.below(10) == 0 ? "release" : "acquire";
  ++last_owner_;
  return {{"type", type}, {"key", key_to_acquire(rng)}, {"owner", last_owner_}};
}

// Any lock that was asked for may be held, so each attempt takes a new one.
Json LockRequests::harmless(std::uint32_t /*client*/, core::Rng& /*rng*/) {
  ++last_owner_;
  return {{"type", "acquire"}, {"key", kFirstUnused + last_owner_}, {"owner", kFirstUnused + last_owner_}};
}

// An earlier lock is still tried while it is held, since a fault may lose it.
Json LockRequests::key_to_acquire(core::Rng& rng) const {
  const auto held = std::ranges::find_if(claims_, [&](const Claim& claim) { return claim.held && !is_spare(claim); });
  return held != claims_.end() && rng.below(3) == 0 ? held->key : Json(key_);
}

Json LockRequests::on_result(const Operation& operation) {
  if (operation.result == Operation::Result::unknown && operation.request["key"] == key_) in_doubt_ = true;
  if (operation.request["type"] == "acquire")
    on_acquire(operation);
  else
    on_release(operation);
  return nullptr;
}

void LockRequests::on_acquire(const Operation& operation) {
  constexpr int kMostMisses = 6;
  const Json& key = operation.request["key"];
  const bool granted = operation.result == Operation::Result::ok;
  if (operation.result != Operation::Result::failed)
    claims_.push_back({operation.client % concurrency_, key, operation.request["owner"], granted});
  if (granted && key >= kFirstUnused) spare_ = key;
  if (key != key_) return;
  misses_ = granted ? 0 : misses_ + 1;
  if (misses_ < kMostMisses) return;
  if (!in_doubt_ && std::ranges::none_of(claims_, [&](const Claim& claim) { return claim.key == key; })) return;
  ++key_;
  misses_ = 0;
  in_doubt_ = false;
}

void LockRequests::on_release(const Operation& operation) {
  constexpr int kNotTheHolder = 22;
  const Json& owner = operation.request["owner"];
  const auto claim = std::ranges::find_if(claims_, [&](const Claim& one) { return one.owner == owner; });
  if (claim == claims_.end() || (claim->held && operation.result == Operation::Result::failed)) return;
  claim->held = false;
  --claim->releases_left;
  const bool refused = operation.answer.is_object() && operation.answer["code"] == kNotTheHolder;
  if (operation.result == Operation::Result::ok || refused || claim->releases_left == 0) claims_.erase(claim);
}

}  // namespace tools
