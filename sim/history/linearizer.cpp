#include "sim/history/linearizer.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace tools {

namespace {

using RegisterAccess = RegisterOperation::Type;
using Index = std::uint32_t;

// Bounds for one register: at most about 100 MB and a few seconds.
constexpr std::size_t kMostStates = 300'000;
constexpr std::uint64_t kMostWork = 10'000'000;

constexpr std::size_t kNoKind = SIZE_MAX;

// Operations of unknown result that do the same. They never end, so it does not matter which of them took effect.
struct UnknownKind {
  RegisterAccess type = RegisterAccess::write;
  std::uint32_t from = 0, to = 0;
  friend bool operator==(const UnknownKind&, const UnknownKind&) = default;
};

// How many operations of unknown result took effect.
struct UnknownUse {
  std::vector<std::uint32_t> counts{};  // by kind; those behind the last one are 0
  std::uint32_t total = 0;
  std::size_t overdrawn = kNoKind;  // more of this kind took effect than had begun

  [[nodiscard]] std::uint32_t of(std::size_t kind) const { return kind < counts.size() ? counts[kind] : 0; }
  void add(std::size_t kind) {
    if (counts.size() <= kind) counts.resize(kind + 1);
    ++counts[kind];
    ++total;
  }
  [[nodiscard]] bool better_than(const UnknownUse& other) const {
    return std::tuple{overdrawn != kNoKind, total} < std::tuple{other.overdrawn != kNoKind, other.total};
  }
};

// A way in which the operations so far can have taken effect, as far as it matters for later ones.
struct RegisterState {
  std::uint32_t value = 0;
  // The last operation was one of unknown result, and none has seen its value yet. Only one that does may follow:
  // otherwise the order without the unseen operation is as good.
  bool unseen = false;
  std::vector<Index> done{};  // of the operations in progress, ascending
  UnknownUse use{};
};

// States, without those that are like another one but have used up more of the counted kinds.
class StateSet {
 public:
  explicit StateSet(const std::vector<std::size_t>& counted_kinds) : counted_{&counted_kinds} {}

  // False if the state is not needed.
  bool insert(const RegisterState& state) {
    auto& alike = states_[{state.value, state.unseen, state.done}];
    work_ += 1 + alike.size();
    for (UnknownUse& each : alike) {
      if (!uses_no_more(each, state.use)) continue;
      if (uses_no_more(state.use, each) && state.use.better_than(each)) each = state.use;
      return false;
    }
    size_ -= std::erase_if(alike, [&](const UnknownUse& each) { return uses_no_more(state.use, each); });
    alike.push_back(state.use);
    ++size_;
    return true;
  }
  void each(auto&& use_state) const {
    for (const auto& [key, alike] : states_) {
      const auto& [value, unseen, done] = key;
      for (const UnknownUse& use : alike) use_state(RegisterState{value, unseen, done, use});
    }
  }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  [[nodiscard]] bool uses_no_more(const UnknownUse& a, const UnknownUse& b) const {
    return std::all_of(counted_->begin(), counted_->end(), [&](std::size_t kind) { return a.of(kind) <= b.of(kind); });
  }

  const std::vector<std::size_t>* counted_;
  std::map<std::tuple<std::uint32_t, bool, std::vector<Index>>, std::vector<UnknownUse>> states_;
  std::size_t size_ = 0;
  std::uint64_t work_ = 0;
};

// Goes through the history once. Only of the counted kinds no more operations take effect than there are.
class Linearizer {
 public:
  Linearizer(const std::vector<RegisterOperation>& operations, const std::vector<std::size_t>& counted_kinds,
             std::uint64_t work)
      : operations_{operations},
        counted_{counted_kinds},
        states_{counted_kinds},
        work_{work},
        next_{counted_kinds},
        seen_{counted_kinds} {
    states_.insert({});
  }

  void on_begin(Index i) {
    if (operations_[i].end < core::Instant::never()) {
      open_.push_back(i);
    } else if (operations_[i].writes()) {
      add_unknown({operations_[i].type, operations_[i].from, operations_[i].to});
    }
  }

  // Finds all states in which the operation has taken effect. False if there is none, or if there are too many.
  bool on_end(Index i) {
    ended_ = i;
    next_ = seen_ = StateSet{counted_};
    work_list_.clear();
    find_useful_kinds();
    states_.each([&](RegisterState state) { on_state(std::move(state)); });
    while (!work_list_.empty() && !too_much()) {
      const RegisterState state = std::move(work_list_.back());
      work_list_.pop_back();
      expand(state);
    }
    work_ += next_.work() + seen_.work();
    too_much_ = too_much();
    std::swap(states_, next_);
    std::erase(open_, i);
    return states_.size() != 0 && !too_much_;
  }

  [[nodiscard]] bool gave_up() const { return too_much_; }
  [[nodiscard]] std::uint64_t work() const { return work_; }
  // All states have used more operations of some kind than there are. Then this is one that must be counted.
  [[nodiscard]] std::size_t overdrawn() const {
    std::size_t kind = kNoKind;
    bool all = true;
    states_.each([&](const RegisterState& state) {
      all = all && state.use.overdrawn != kNoKind;
      kind = std::min(kind, state.use.overdrawn);
    });
    return all ? kind : kNoKind;
  }
  [[nodiscard]] std::vector<std::uint32_t> possible_values() const {
    std::vector<std::uint32_t> values;
    seen_.each([&](const RegisterState& state) {
      if (!state.unseen && (values.empty() || values.back() != state.value)) values.push_back(state.value);
    });
    return values;
  }

 private:
  [[nodiscard]] bool too_much() const {
    return next_.size() + seen_.size() > kMostStates || work_ + next_.work() + seen_.work() > kMostWork;
  }

  void add_unknown(const UnknownKind& kind) {
    const auto place = static_cast<std::size_t>(std::find(kinds_.begin(), kinds_.end(), kind) - kinds_.begin());
    if (place == kinds_.size()) {
      kinds_.push_back(kind);
      begun_.push_back(0);
    }
    ++begun_[place];
  }

  // An operation of unknown result matters only if one that can take effect now needs the value that it leaves.
  void find_useful_kinds() {
    std::vector<std::uint32_t> wanted;
    const bool any_will_do =
        std::ranges::any_of(open_, [&](Index i) { return operations_[i].type == RegisterAccess::refusal; });
    for (const Index i : open_) {
      if (operations_[i].type != RegisterAccess::write) wanted.push_back(operations_[i].from);
    }
    for (const UnknownKind& kind : kinds_) {
      if (kind.type == RegisterAccess::compare_and_set) wanted.push_back(kind.from);
    }
    std::sort(wanted.begin(), wanted.end());
    useful_.clear();
    for (std::size_t k = 0; k < kinds_.size(); ++k) {
      if (any_will_do || std::binary_search(wanted.begin(), wanted.end(), kinds_[k].to)) useful_.push_back(k);
    }
  }

  static void mark_done(RegisterState& state, Index i) {
    state.done.insert(std::lower_bound(state.done.begin(), state.done.end(), i), i);
  }

  void on_state(RegisterState state) {
    work_ += 1 + open_.size() / 4;
    // Reads and refusals that fit the present value take effect at once: nothing is gained if they wait.
    for (const Index i : open_) {
      if (operations_[i].writes() ||
          (operations_[i].from == state.value) != (operations_[i].type == RegisterAccess::read))
        continue;
      if (std::binary_search(state.done.begin(), state.done.end(), i)) continue;
      mark_done(state, i);
      state.unseen = false;
    }
    if (std::erase(state.done, ended_) != 0) {
      next_.insert(state);
    } else if (seen_.insert(state)) {
      work_list_.push_back(std::move(state));
    }
  }

  static bool can_follow(const RegisterState& state, RegisterAccess type, std::uint32_t from) {
    return type == RegisterAccess::write ? !state.unseen
                                         : type == RegisterAccess::compare_and_set && from == state.value;
  }

  // Of operations that do the same, the one that ends first can as well take effect first.
  [[nodiscard]] bool has_earlier_twin(const RegisterState& state, Index i) const {
    const RegisterOperation& one = operations_[i];
    return std::ranges::any_of(open_, [&](Index k) {
      const RegisterOperation& other = operations_[k];
      return other.to == one.to && other.from == one.from && other.type == one.type &&
             std::pair{other.end, k} < std::pair{one.end, i} && !std::ranges::binary_search(state.done, k);
    });
  }

  void expand(const RegisterState& state) {
    for (const Index i : open_) {
      if (!can_follow(state, operations_[i].type, operations_[i].from)) continue;
      if (std::binary_search(state.done.begin(), state.done.end(), i)) continue;
      if (has_earlier_twin(state, i)) {
        work_ += open_.size() / 16;
        continue;
      }
      RegisterState after{operations_[i].to, false, state.done, state.use};
      mark_done(after, i);
      on_state(std::move(after));
    }
    for (const std::size_t k : useful_) {
      if (kinds_[k].to != state.value && can_follow(state, kinds_[k].type, kinds_[k].from)) use_unknown(state, k);
    }
  }

  void use_unknown(const RegisterState& state, std::size_t kind) {
    const bool none_left = state.use.of(kind) >= begun_[kind];
    if (none_left && std::find(counted_.begin(), counted_.end(), kind) != counted_.end()) return;
    RegisterState after{kinds_[kind].to, true, state.done, state.use};
    after.use.add(kind);
    if (none_left) after.use.overdrawn = std::min(after.use.overdrawn, kind);
    on_state(std::move(after));
  }

  const std::vector<RegisterOperation>& operations_;
  const std::vector<std::size_t>& counted_;
  std::vector<Index> open_;  // in progress, and their result is known
  std::vector<UnknownKind> kinds_;
  std::vector<std::uint32_t> begun_;  // operations by kind
  std::vector<std::size_t> useful_;   // kinds
  StateSet states_;                   // after the last end
  std::uint64_t work_;
  bool too_much_ = false;

  // While an operation ends:
  Index ended_ = 0;
  StateSet next_, seen_;  // states in which it has taken effect, and has not
  std::vector<RegisterState> work_list_;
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

}  // namespace

// Operations of unknown result multiply the states: each may have been used up or not. So first none of them are
// counted, as if each could take effect again and again. That is enough to prove most contradictions, and an order in
// which none took effect too often is right. Otherwise the search begins again and counts one more kind.
Linearization linearize(const std::vector<RegisterOperation>& operations) {
  const std::vector<Moment> moments = moments_of(operations);
  std::vector<std::size_t> counted_kinds;
  std::uint64_t work = 0;
  while (true) {
    Linearizer linearizer{operations, counted_kinds, work};
    std::size_t overdrawn = kNoKind;
    for (auto moment = moments.begin(); moment != moments.end() && overdrawn == kNoKind; ++moment) {
      if (!moment->end) {
        linearizer.on_begin(moment->operation);
      } else if (linearizer.on_end(moment->operation)) {
        overdrawn = linearizer.overdrawn();
      } else if (linearizer.gave_up()) {
        return {Linearization::Verdict::not_decided, moment->operation};
      } else {
        return {Linearization::Verdict::contradiction, moment->operation, linearizer.possible_values()};
      }
    }
    if (overdrawn == kNoKind) return {};
    counted_kinds.push_back(overdrawn);
    work = linearizer.work();
  }
}

}  // namespace tools
