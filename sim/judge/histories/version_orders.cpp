// Each pair of versions of a key is a choice between two orders. The search is dynamic backtracking: if both orders of
// a pair close a cycle, it takes back only the latest choice that is part of those cycles.
#include "sim/judge/histories/version_orders.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

namespace tools {
namespace {

class VersionSearch {
 public:
  VersionSearch(const Transactions& transactions, const Forbidden& forbidden, DependencyGraph& graph)
      : transactions_{transactions},
        forbidden_{forbidden},
        graph_{graph},
        guard_{graph, forbidden},
        chosen_(transactions.all().size()) {}

  VersionOrders run(const VersionsByKey& versions) {
    for (const auto& [key, of_key] : versions) add_pairs(of_key);
    for (std::size_t i = pairs_.size(); i-- > 0;) open_.push_back(i);
    while (!too_much()) {
      if (open_.empty()) return {};
      if (choose(0) || choose(1)) continue;
      Conflict conflict = conflict_of(pairs_[open_.back()]);
      if (conflict.choices.empty()) return refuted_by(conflict);
      take_back(std::move(conflict));
    }
    return {.decided = false};
  }

 private:
  using Cycle = std::vector<Dependency>;
  // While these pairs keep their orders, one of these cycles follows.
  struct Conflict {
    std::set<std::size_t> choices, cycles;
  };
  struct Pair {
    std::array<const WrittenVersion*, 2> versions;
    std::size_t first = 0;                              // the version that was chosen to be earlier
    std::array<std::optional<Conflict>, 2> excluded{};  // why a version cannot be
    std::uint64_t chosen_at = 0;                        // in steps
    std::vector<std::size_t> blaming{};                 // pairs that have excluded a version because of this choice

    [[nodiscard]] const WrittenVersion& earlier() const { return *versions[first]; }
    [[nodiscard]] std::uint32_t later_writer() const { return versions[1 - first]->writer; }
    [[nodiscard]] std::vector<Dependency> dependencies() const {
      std::vector<Dependency> all{{earlier().writer, later_writer(), Dependency::Type::write_write, earlier().key}};
      for (const std::uint32_t reader : earlier().readers)
        all.push_back({reader, later_writer(), Dependency::Type::read_write, earlier().key});
      return all;
    }
    [[nodiscard]] bool causes(const Dependency& one) const {
      return one.to == later_writer() && one.key == earlier().key && std::ranges::count(dependencies(), one) > 0;
    }
  };

  [[nodiscard]] bool too_much() const {
    constexpr std::uint64_t kMostSteps = 30'000'000, kStepsOfTransaction = 10'000;
    return steps_ > kMostSteps + kStepsOfTransaction * transactions_.all().size() || graph_.full();
  }

  // Two versions that nobody read can follow the order of the transactions, unless their writers must not overlap.
  void add_pairs(const std::vector<WrittenVersion>& versions) {
    const bool real_time = forbidden_.order == Forbidden::Order::real_time;
    const bool snapshots = forbidden_.level == Forbidden::Level::broken_snapshots;
    for (auto one = versions.begin(); one != versions.end() && !too_much(); ++one) {
      for (auto other = one + 1; other != versions.end(); ++other) {
        if (real_time && transactions_[one->writer].end < transactions_[other->writer].begin) break;
        ++steps_;
        if (!snapshots && one->readers.empty() && other->readers.empty()) continue;
        pairs_.push_back({{&*one, &*other}});
        steps_ += sizeof(Pair);  // so the memory is bounded, too
      }
    }
  }

  // For the next open pair. False if that order closes a cycle.
  bool choose(std::size_t first) {
    Pair& pair = pairs_[open_.back()];
    if (pair.excluded[first]) return false;
    pair.first = first;
    Cycle cycle = guard_.add(pair.dependencies(), steps_);
    if (cycle.empty()) {
      pair.chosen_at = steps_;
      chosen_[pair.later_writer()].push_back(open_.back());
      open_.pop_back();
      return true;
    }
    exclude(open_.back(), {choices_in(cycle), {cycles_.size()}});
    steps_ += sizeof(Dependency) * cycle.size();
    cycles_.push_back(std::move(cycle));
    return false;
  }

  // The order that the pair has now.
  void exclude(std::size_t pair, Conflict why) {
    for (const std::size_t choice : why.choices) pairs_[choice].blaming.push_back(pair);
    pairs_[pair].excluded[pairs_[pair].first] = std::move(why);
  }

  std::set<std::size_t> choices_in(const Cycle& cycle) {
    std::set<std::size_t> choices;
    for (const Dependency& each : cycle) {
      for (const std::size_t i : chosen_[each.to])
        if (pairs_[i].causes(each)) choices.insert(i);
      steps_ += chosen_[each.to].size();
    }
    return choices;
  }

  Conflict conflict_of(const Pair& pair) {
    Conflict both;
    for (const std::optional<Conflict>& one : pair.excluded) {
      if (!one) continue;
      both.choices.insert(one->choices.begin(), one->choices.end());
      both.cycles.insert(one->cycles.begin(), one->cycles.end());
    }
    steps_ += 16 * (both.choices.size() + both.cycles.size());  // each allocates
    return both;
  }

  void take_back(Conflict conflict) {
    const std::size_t latest =
        std::ranges::max(conflict.choices, {}, [&](std::size_t i) { return pairs_[i].chosen_at; });
    Pair& pair = pairs_[latest];
    std::erase(chosen_[pair.later_writer()], latest);
    open_.push_back(latest);
    for (const std::size_t other : std::exchange(pair.blaming, {}))
      for (std::optional<Conflict>& one : pairs_[other].excluded)
        if (one && one->choices.contains(latest)) one.reset();
    for (const Dependency& each : pair.dependencies()) graph_.remove(each);
    conflict.choices.erase(latest);
    exclude(latest, std::move(conflict));
  }

  [[nodiscard]] VersionOrders refuted_by(const Conflict& conflict) const {
    VersionOrders result;
    for (const std::size_t i : conflict.cycles) result.cycles.push_back(cycles_[i]);
    return result;
  }

  const Transactions& transactions_;
  const Forbidden& forbidden_;
  DependencyGraph& graph_;
  CycleGuard guard_;
  std::vector<Pair> pairs_;
  std::vector<std::size_t> open_;                 // pairs; the next one is last
  std::vector<std::vector<std::size_t>> chosen_;  // pairs, by their later writer
  std::vector<Cycle> cycles_;
  std::uint64_t steps_ = 0;
};

}  // namespace

VersionOrders try_version_orders(const VersionsByKey& versions, const Transactions& transactions,
                                 const Forbidden& forbidden, DependencyGraph& graph) {
  return VersionSearch{transactions, forbidden, graph}.run(versions);
}

}  // namespace tools
