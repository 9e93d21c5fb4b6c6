#include "sim/judge/operations/linearizer.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

namespace tools {

namespace {

using RegisterAccess = RegisterOperation::Type;
using Index = std::uint32_t;
using Value = std::uint32_t;

// Work is counted in comparisons of two states, about 2 ns each. Each operation brings its own allowance, so only
// operations that overlap can use it up, and not the length of the history.
constexpr std::int64_t kMostWork = 1'000'000'000, kWorkOfOperation = 500'000, kWorkOfState = 100;
constexpr std::size_t kMostStates = 1'000'000;  // at one time: about 100 MB

// A set of operations in progress. Each has a slot, which a later one takes over.
class Slots {
 public:
  [[nodiscard]] bool has(std::size_t slot) const { return (word(slot / 64) >> (slot % 64) & 1U) != 0; }
  void set(std::size_t slot, bool present) {
    if (slot / 64 > more_.size()) more_.resize(slot / 64);
    std::uint64_t& bits = slot < 64 ? first_ : more_[slot / 64 - 1];
    bits = (bits & ~(std::uint64_t{1} << (slot % 64))) | static_cast<std::uint64_t>(present) << (slot % 64);
  }
  [[nodiscard]] bool is_within(const Slots& other) const {
    if ((first_ & ~other.first_) != 0) return false;
    for (std::size_t i = 1; i <= more_.size(); ++i)
      if ((word(i) & ~other.word(i)) != 0) return false;
    return true;
  }
  [[nodiscard]] bool meets(const Slots& other) const {
    for (std::size_t i = 0; i <= more_.size(); ++i)
      if ((word(i) & other.word(i)) != 0) return true;
    return false;
  }
  [[nodiscard]] int size() const {
    int count = std::popcount(first_);
    for (const std::uint64_t bits : more_) count += std::popcount(bits);
    return count;
  }

 private:
  [[nodiscard]] std::uint64_t word(std::size_t i) const {
    if (i == 0) return first_;
    return i <= more_.size() ? more_[i - 1] : 0;
  }

  std::uint64_t first_ = 0;
  std::vector<std::uint64_t> more_;
};

// Operations of unknown result that do the same. They never end, so it does not matter which of them took effect.
struct UnknownKind {
  RegisterAccess type = RegisterAccess::write;
  Value from = 0, to = 0;
  std::uint32_t begun = 0;
};

// How many operations of unknown result took effect.
class UnknownUse {
 public:
  [[nodiscard]] std::uint32_t of(std::size_t kind) const { return kind < kinds() ? (*counts_)[kind] : 0; }
  [[nodiscard]] std::uint32_t total() const { return total_; }
  [[nodiscard]] bool is_within(const UnknownUse& other) const {
    if (counts_ == other.counts_) return true;
    for (std::size_t kind = kinds(); kind-- > 0;)
      if (of(kind) > other.of(kind)) return false;
    return true;
  }
  void add(std::size_t kind) {
    Counts counts = counts_ ? *counts_ : Counts{};
    if (counts.size() <= kind) counts.resize(kind + 1);
    ++counts[kind];
    ++total_;
    counts_ = std::make_shared<const Counts>(std::move(counts));
  }
  void lower_to(const UnknownUse& other) {
    Counts counts(kinds());
    total_ = 0;
    for (std::size_t kind = 0; kind < counts.size(); ++kind)
      total_ += counts[kind] = std::min(of(kind), other.of(kind));
    counts_ = std::make_shared<const Counts>(std::move(counts));
  }

 private:
  using Counts = std::vector<std::uint32_t>;  // by kind; those behind the last one are 0

  [[nodiscard]] std::size_t kinds() const { return counts_ ? counts_->size() : 0; }

  std::shared_ptr<const Counts> counts_;
  std::uint32_t total_ = 0;
};

// A way in which the operations so far can have taken effect, as far as it matters for later ones.
struct RegisterState {
  Value value = 0;
  // None has seen the value of the last operation yet. Only one that does may follow: otherwise that operation can as
  // well take effect later, or never.
  bool unseen = false;
  // A write is no longer owed once another one has taken effect, since it can have come just before that one.
  Slots owed{};    // they still have to take effect
  Slots usable{};  // they write, and still can take effect
  UnknownUse use{};

  // Apart from the operations of unknown result, all that can follow the other state can follow this one.
  [[nodiscard]] bool is_as_free_as(const RegisterState& other) const {
    return owed.is_within(other.owed) && other.usable.is_within(usable) && (!unseen || other.unseen);
  }
};

// Which operations of unknown result were used up makes ever more states as a history goes on. So a search keeps only a
// few such alternatives, and errs to one side.
struct Precision {
  enum class Excess : std::uint8_t {
    dropped,  // an order that the search finds is right
    merged,   // into a state that has used up only what both have: a contradiction that the search finds is one
  };
  std::size_t alternatives = 1;
  Excess excess = Excess::dropped;
};

// Goes through the history once.
class Linearizer {
 public:
  // `allowance`: of work; the search takes from it.
  Linearizer(const std::vector<RegisterOperation>& operations, Precision precision, std::int64_t& allowance)
      : operations_{operations}, precision_{precision}, allowance_{allowance} {
    for (const RegisterOperation& each : operations) {
      if (each.type == RegisterAccess::write) continue;
      ++expecting_[each.from];
      if (each.type == RegisterAccess::refusal) ++refusals_;
    }
  }

  void on_begin(Index i) {
    const RegisterOperation& operation = operations_[i];
    if (operation.end == core::Instant::never()) return add_unknown(operation);
    if (operation.type == RegisterAccess::read) --expecting_[operation.from];
    std::size_t slot = 0;
    while (slot < open_.size() && open_[slot].slot == slot) ++slot;
    const bool changes =
        operation.writes() && (operation.type == RegisterAccess::write || operation.from != operation.to);
    open_.insert(open_.begin() + static_cast<std::ptrdiff_t>(slot), {operation, i, slot, changes});
    for (RegisterState& state : states_) {
      state.owed.set(slot, true);
      state.usable.set(slot, changes);
    }
  }

  // Finds the states in which the operation has taken effect. False if there is none, or if there are too many.
  bool on_end(Index i) {
    const auto ending = std::ranges::find(open_, i, &Open::index);
    ending_ = ending->slot;
    survey();
    for (RegisterState& state : std::exchange(states_, {})) enqueue(std::move(state));
    work_off([&](const RegisterState& state) { expand(state); });
    for (RegisterState& state : std::exchange(states_, {})) push(std::move(state));
    work_off([](const RegisterState& /*state*/) {});
    for (auto& [value, states] : kept_) std::ranges::move(states, std::back_inserter(states_));
    if (ending->type != RegisterAccess::write && ending->type != RegisterAccess::read) --expecting_[ending->from];
    if (ending->type == RegisterAccess::refusal) --refusals_;
    open_.erase(ending);
    return !states_.empty() && !gave_up();
  }

  [[nodiscard]] bool gave_up() const { return allowance_ < 0; }
  [[nodiscard]] bool is_exact() const { return is_exact_; }
  [[nodiscard]] std::vector<Value> possible_values() const { return {possible_.begin(), possible_.end()}; }

 private:
  // An operation in progress whose result is known.
  struct Open : RegisterOperation {
    Index index = 0;
    std::size_t slot = 0;
    bool changes = false;  // else it only looks at the value
    bool fading = false;   // a write whose value only reads can need that are in progress
    Slots earlier_twins{};

    [[nodiscard]] bool fits(Value value) const { return (from == value) != (type == RegisterAccess::refusal); }
  };

  void add_unknown(const RegisterOperation& operation) {
    if (!operation.writes()) return;
    Value to = operation.to;
    if (!expecting_.contains(to)) to = unexpected_.emplace(unexpected_.value_or(to));
    const auto [place, is_new] = kind_numbers_.try_emplace({to, operation.type, operation.from}, kinds_.size());
    if (is_new) kinds_.push_back({operation.type, operation.from, to});
    ++kinds_[place->second].begun;
  }

  void survey() {
    possible_.clear();
    find_useful_kinds();
    for (Open& one : open_) {
      if (!one.changes) continue;
      const auto expected = expecting_.find(one.to);
      one.fading = one.type == RegisterAccess::write && refusals_ == 0 &&
                   (expected == expecting_.end() || expected->second == 0);
      one.earlier_twins = {};
      for (const Open& other : open_)
        if (other.to == one.to && other.from == one.from && other.type == one.type &&
            std::pair{other.end, other.index} < std::pair{one.end, one.index})
          one.earlier_twins.set(other.slot, true);
    }
    allowance_ -= std::ssize(open_) * std::ssize(open_);
  }

  // An operation of unknown result matters only if one that can take effect now needs the value that it leaves.
  void find_useful_kinds() {
    useful_.clear();
    if (std::ranges::count(open_, RegisterAccess::refusal, &Open::type) > 0) {
      while (useful_.size() < kinds_.size()) useful_.push_back(useful_.size());
      return;
    }
    std::vector<Value> wanted;
    const auto want = [&](Value value) {
      if (std::ranges::count(wanted, value) == 0) wanted.push_back(value);
    };
    for (const Open& one : open_)
      if (one.type != RegisterAccess::write) want(one.from);
    for (std::size_t i = 0; i < wanted.size(); ++i) {
      for (auto each = kind_numbers_.lower_bound({wanted[i], {}, 0});
           each != kind_numbers_.end() && kinds_[each->second].to == wanted[i]; ++each) {
        useful_.push_back(each->second);
        if (kinds_[each->second].type == RegisterAccess::compare_and_set) want(kinds_[each->second].from);
      }
    }
  }

  // Reads and refusals that fit the value take effect at once: nothing is gained if they wait. False: none fits.
  bool let_see(RegisterState& state, Value value) const {
    bool seen = false;
    for (const Open& one : open_) {
      if (one.changes || !one.fits(value) || !state.owed.has(one.slot)) continue;
      state.owed.set(one.slot, false);
      seen = true;
    }
    return seen;
  }

  // Just before a write, the others can take effect unseen. A fading one is best seen now by all that wait for it.
  void overwrite(RegisterState& state, Value value) const {
    for (const Open& one : open_) {
      if (one.type != RegisterAccess::write || !state.usable.has(one.slot)) continue;
      state.owed.set(one.slot, false);
      if (one.fading && one.to != value && let_see(state, one.to)) state.usable.set(one.slot, false);
    }
  }

  static bool can_follow(const RegisterState& state, RegisterAccess type, Value from) {
    return type == RegisterAccess::write ? !state.unseen : from == state.value;
  }

  void expand(const RegisterState& state) {
    for (const Open& one : open_) {
      if (!state.usable.has(one.slot) || !can_follow(state, one.type, one.from)) continue;
      if (state.usable.meets(one.earlier_twins)) continue;  // the one that ends first can as well take effect first
      RegisterState after = state;
      after.owed.set(one.slot, false);
      after.usable.set(one.slot, false);
      if (one.type == RegisterAccess::write) overwrite(after, one.to);
      after.value = one.to;
      after.unseen = one.type == RegisterAccess::write && one.slot != ending_;
      possible_.insert(one.to);
      enqueue(std::move(after));
    }
    for (const std::size_t k : useful_) {
      const UnknownKind& kind = kinds_[k];
      if (!can_follow(state, kind.type, kind.from) || state.use.of(k) == kind.begun) continue;
      RegisterState after = state;
      if (kind.type == RegisterAccess::write) overwrite(after, kind.to);
      after.value = kind.to;
      after.unseen = true;
      after.use.add(k);
      enqueue(std::move(after));
    }
  }

  void enqueue(RegisterState state) {
    allowance_ -= kWorkOfState + std::ssize(open_);
    if (let_see(state, state.value)) state.unseen = false;
    if (!state.unseen) possible_.insert(state.value);
    const bool can_go_on = state.owed.has(ending_) || state.usable.has(ending_);
    if (!state.owed.has(ending_) && !state.unseen) {
      states_.push_back(state);
      states_.back().usable.set(ending_, false);
    }
    if (can_go_on || state.unseen) push(std::move(state));
  }

  // The states that are likely to make others needless come first.
  void push(RegisterState state) {
    const std::pair rank{state.use.total(), state.owed.size() - state.usable.size() + int{state.unseen}};
    queue_.emplace(rank, std::move(state));
    if (queue_.size() + states_.size() > kMostStates) allowance_ = -1;
  }

  void work_off(const auto& on_kept) {
    kept_.clear();
    while (!queue_.empty() && !gave_up()) {
      const RegisterState state = std::move(queue_.extract(queue_.begin()).mapped());
      if (keep(state)) on_kept(state);
    }
  }

  // False if the state is not needed.
  bool keep(const RegisterState& state) {
    std::vector<RegisterState>& others = kept_[state.value];
    allowance_ -= std::ssize(others);
    std::size_t rivals = 0;
    auto rival = others.end();
    for (auto other = others.begin(); other != others.end(); ++other) {
      if (!other->is_as_free_as(state)) continue;
      allowance_ -= kWorkOfState / 10;
      if (other->use.is_within(state.use)) return false;
      if (state.use.is_within(other->use)) continue;
      ++rivals;
      rival = other;
    }
    if (rivals < precision_.alternatives) {
      others.push_back(state);
      return true;
    }
    is_exact_ = false;
    if (precision_.excess == Precision::Excess::merged) {
      rival->use.lower_to(state.use);
      push(std::move(*rival));
      others.erase(rival);
    }
    return false;
  }

  const std::vector<RegisterOperation>& operations_;
  Precision precision_;
  std::int64_t& allowance_;
  bool is_exact_ = true;
  std::vector<Open> open_;                  // by slot
  std::vector<RegisterState> states_{1};    // after the last end
  std::map<Value, std::size_t> expecting_;  // how many can still need a value, besides the reads in progress
  std::size_t refusals_ = 0;                // that have not ended
  std::vector<UnknownKind> kinds_;
  std::map<std::tuple<Value, RegisterAccess, Value>, std::size_t> kind_numbers_;  // by `to`, type and `from`
  std::optional<Value> unexpected_;  // stands for all values of unknown result that no operation expects

  // While an operation ends:
  std::size_t ending_ = 0;           // its slot
  std::vector<std::size_t> useful_;  // kinds
  std::multimap<std::pair<std::uint32_t, int>, RegisterState> queue_;
  std::map<Value, std::vector<RegisterState>> kept_;
  std::set<Value> possible_;
};

struct Moment {
  core::Instant at;
  bool end = false;
  Index operation = 0;
  friend auto operator<=>(const Moment&, const Moment&) = default;
};

std::vector<Moment> moments_of(const std::vector<RegisterOperation>& operations) {
  std::vector<Moment> moments;
  for (Index i = 0; i < operations.size(); ++i) {
    moments.push_back({operations[i].begin, false, i});
    if (operations[i].end < core::Instant::never()) moments.push_back({operations[i].end, true, i});
  }
  std::sort(moments.begin(), moments.end());
  return moments;
}

Linearization search(Linearizer& linearizer, const std::vector<Moment>& moments) {
  for (const Moment& moment : moments) {
    if (!moment.end) linearizer.on_begin(moment.operation);
    if (!moment.end || linearizer.on_end(moment.operation)) continue;
    if (linearizer.gave_up()) return {Linearization::Verdict::not_decided, moment.operation};
    return {Linearization::Verdict::contradiction, moment.operation, linearizer.possible_values()};
  }
  return {};
}

}  // namespace

// Nearly always, the first search finds an order or the second a contradiction. Otherwise both keep more alternatives.
Linearization linearize(const std::vector<RegisterOperation>& operations) {
  using enum Linearization::Verdict;
  const std::vector<Moment> moments = moments_of(operations);
  std::int64_t for_order = kMostWork + kWorkOfOperation * std::ssize(operations), for_contradiction = for_order;
  for (std::size_t alternatives = 1;; alternatives *= 4) {
    Linearizer strict{operations, {alternatives, Precision::Excess::dropped}, for_order};
    if (Linearization result = search(strict, moments); result.verdict != contradiction || strict.is_exact())
      return result;
    Linearizer loose{operations, {alternatives, Precision::Excess::merged}, for_contradiction};
    if (Linearization result = search(loose, moments); result.verdict != linearizable || loose.is_exact())
      return result;
  }
}

}  // namespace tools
