// Finds a quorum that is well: voters that run, have their memory, reach each other directly in both
// directions, and whose disks and links are fast enough.
//
// "Fast enough" has steps: a round trip and a sync together take at most a heartbeat interval, two of them, four and so
// on, up to `election_timeout`. The first step at which there is a quorum counts. So a slow member does not excuse a
// group that has enough fast ones, and where all are slow, the group gets the time that it needs.
#pragma once

#include <optional>

#include "sim/judge/facts/backlog.hpp"
#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

struct WellQuorum {
  BitSet members;
  Duration pace;                      // the longest round trip between two of them, and the longest sync
  std::uint32_t loss_ppm = 0;         // the greatest of their links
  std::uint64_t bits_per_second = 0;  // the least of their links
  Duration held_by_loss{};            // the longest of their links

  void add_loss_and_bandwidth(const Conditions::LinkQuality& link) {
    loss_ppm = std::max(loss_ppm, link.loss_ppm);
    bits_per_second = std::min(bits_per_second, link.bits_per_second);
    held_by_loss = std::max(held_by_loss, link.held_by_loss);
  }
};

// What a link must carry to be well under a load of so many bits a second.
std::uint64_t needed_bandwidth(const Scenario& scenario, std::uint64_t load);

class WellQuorumFinder {
 public:
  // REQUIRES: all sources outlive it.
  explicit WellQuorumFinder(const GroupFacts& sources);

  // Which links need bandwidth to spare beyond the load.
  enum class Spare : bool { all_links, thinned_links };
  // If there is a well quorum with the leader, it is that one.
  [[nodiscard]] std::optional<WellQuorum> find(Member leader, Spare spare = Spare::all_links);

  // The worst of the links and disks of these members, whether they are well or not.
  [[nodiscard]] WellQuorum measured(BitSet members) const;
  // The member itself is well, whatever its links are.
  [[nodiscard]] bool is_well(Member member) const;
  // Their disks and their link, if it is open, would do for the quickest quorum.
  [[nodiscard]] bool are_quick(Member a, Member b) const;
  // The members whose links are too bad for the timers or the load: see troubled_members().
  // A round trip of up to `tolerated` makes no link bad.
  [[nodiscard]] std::optional<BitSet> troubled(Duration tolerated = {});
  // The peak of the scenario's workload, without repeats.
  [[nodiscard]] std::uint64_t load_bits_per_second() const { return load_; }

 private:
  // What links must do.
  struct Need {
    Duration pace;
    Spare spare = Spare::all_links;
  };
  [[nodiscard]] BitSet well_among(const BitSet& candidates) const;
  [[nodiscard]] std::optional<WellQuorum> find_within(const Need& need, BitSet candidates, Member leader);
  [[nodiscard]] std::optional<WellQuorum> quorum_among(Members members, const Need& need);
  [[nodiscard]] bool well_connected(Member a, Member b, const Need& need);
  [[nodiscard]] bool fast_enough(Member a, Member b, const Need& need) const;

  const GroupFacts& sources_;
  std::uint64_t load_ = 0;
};

}  // namespace sim
