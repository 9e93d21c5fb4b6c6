#include "sim/run/stepped/state.hpp"

#include <algorithm>

namespace sim {

using core::Member;

Bounds unlimited() {
  return {.crashes = Bounds::kAny,
          .losses = Bounds::kAny,
          .duplicates = Bounds::kAny,
          .suspicions = Bounds::kAny,
          .submits = Bounds::kAny,
          .hangs = Bounds::kAny,
          .leaves = Bounds::kAny,
          .late = Bounds::kAny,
          .anytime = true,
          .replace = true,
          .epochs = UINT64_MAX};
}

const InFlightMessage* State::oldest(core::Link link) const {
  const auto found = std::ranges::find(in_flight, link, &InFlightMessage::link);
  return found == in_flight.end() ? nullptr : &*found;
}

bool State::has_news(Member from) const {
  const Outline& sender = *processes[from];
  if (!sender.up || sender.disk_hangs) return false;  // it would not leave the node
  for (Member to = 0; to < size; ++to)
    if (last_heartbeat[from][to] != sender.heartbeat && from != to && up(to)) return true;
  return false;
}

bool State::all_informed() const {
  for (Member from = 0; from < size; ++from)
    if (has_news(from)) return false;
  return true;
}

core::Digest State::fingerprint() const {
  core::Hasher hasher;
  const auto add = [&](const core::Digest& digest) { hasher.word(digest.high), hasher.word(digest.low); };
  const auto add_two = [&](std::uint64_t a, std::uint64_t b) { hasher.word(a << 32 | b); };
  std::uint64_t informed = 0;
  for (Member from = 0; from < size; ++from) {
    add(processes[from]->fingerprint);
    for (Member to = 0; to < size; ++to)
      informed = informed * 2 + (up(from) && last_heartbeat[from][to] == processes[from]->heartbeat ? 1 : 0);
  }
  add(ghost->fingerprint());
  add_two(informed << 8 | least_rank, in_flight.size());
  // `together` follows from these.
  add_two(left.crashes, left.losses), add_two(left.duplicates, left.suspicions), add_two(left.submits, left.late);
  add_two(left.hangs, left.leaves);
  if (left.late != Bounds::kAny) {
    for (const InFlightMessage& sent : in_flight) hasher.word(sent.fingerprint), add_two(sent.link.from, sent.link.to);
    return hasher.digest();
  }
  std::array<core::Hasher, kMostExplored * kMostExplored> links;  // the order between them does not matter
  for (const InFlightMessage& sent : in_flight)
    links[std::size_t{size} * sent.link.from + sent.link.to].word(sent.fingerprint);
  for (std::size_t i = 0; i < std::size_t{size} * size; ++i) hasher.word(links[i].digest().high);
  return hasher.digest();
}

void State::move_to(Store& store, DigestMap<const Outline*>& copies) {
  for (Member member = 0; member < size; ++member) {
    const core::Digest key = processes[member]->key;
    if (copies.find(key) == nullptr) {
      Outline& copy = store.outlines.add(*processes[member]);
      copy.process = &store.processes.add(*copy.process);
      copies.add(key, &copy);
    }
    processes[member] = *copies.find(key);
  }
  ghost = &store.ghosts.add(*ghost);
  for (InFlightMessage& sent : in_flight)
    if (sent.message != nullptr) sent.message = &store.messages.add(*sent.message);
}

}  // namespace sim
