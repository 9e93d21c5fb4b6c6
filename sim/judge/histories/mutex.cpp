// Checks `mutex`: each lock is a linearizable register (linearizer.hpp) that an acquire changes from free to held, and
// a release back. An acquire that is refused with error 22 has seen it held.
//
// Without owners, as in Knossos, anybody may release a lock, but only a held one. With owners, a release by any other
// than the holder has no effect, whatever its answer. So clients can release when they are in doubt.
#include <algorithm>
#include <map>
#include <optional>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/linearizer.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {
namespace {

class LockChecker {
 public:
  // `places`: of the operations on one lock, ascending.
  LockChecker(const History& history, const std::vector<std::size_t>& places, Contradictions& found)
      : history_{history}, found_{found} {
    const Json& key = history[places.front()].request["key"];
    name_ = key.is_null() ? "the lock" : "lock " + shortened(key_text(key));
    for (const std::size_t i : places) survey(i);
    for (const std::size_t i : places) add(i);
  }

  void check() {
    const Linearization result = linearize(operations_);
    if (result.verdict == Linearization::Verdict::not_decided)
      found_.add_not_decided("the operations on " + name_ +
                             " can have taken effect in too many orders to try them all");
    if (result.verdict == Linearization::Verdict::contradiction) report(result);
  }

  [[nodiscard]] std::size_t grants() const { return grants_; }

 private:
  using Result = Operation::Result;
  using Type = RegisterOperation::Type;
  static constexpr std::uint32_t kFree = 0, kHeld = 1;  // each grant to an owner has a higher value of its own
  static constexpr int kIsHeld = 22;

  static bool acquires(const Operation& one) { return one.request["type"] == "acquire"; }
  static bool has_owner(const Operation& one) { return !one.request["owner"].is_null(); }

  void survey(std::size_t i) {
    const Operation& one = history_[i];
    if (acquires(one) && one.result == Result::ok) ++grants_;
    if (!has_owner(one) || one.result == Result::failed) return;
    if (!acquires(one)) releases_[canonical(one.request["owner"])].push_back(i);
    if (acquires(one) && one.result == Result::unknown) in_doubt_ = std::min(in_doubt_, one.begin);
  }

  void add(std::size_t i) {
    const Operation& one = history_[i];
    if (one.result == Result::failed) {
      const bool refused = acquires(one) && one.answer.is_object() && one.answer["code"] == kIsHeld;
      if (refused && one.end < in_doubt_) push(i, {Type::refusal, kFree, kFree, one.begin, one.end});
    } else if (!has_owner(one)) {
      const std::uint32_t from = acquires(one) ? kFree : kHeld;
      push(i, {Type::compare_and_set, from, kHeld - from, one.begin, one.end});
    } else if (acquires(one) && one.result == Result::ok) {
      add_grant(i);
    }
  }

  // All attempts to release it are one operation, which lasts until one is acknowledged.
  void add_grant(std::size_t i) {
    const Operation& grant = history_[i];
    const std::uint32_t value = ++last_value_;
    push(i, {Type::compare_and_set, kFree, value, grant.begin, grant.end});
    core::Instant begin = core::Instant::never();
    for (const std::size_t place : releases_[canonical(grant.request["owner"])]) {
      const Operation& release = history_[place];
      if (release.end >= grant.begin) begin = std::min(begin, release.begin);
      if (release.result == Result::ok && release.begin > grant.end)
        return push(place, {Type::compare_and_set, value, kFree, begin, release.end});
    }
    if (begin < core::Instant::never()) push(i, {Type::compare_and_set, value, kFree, begin, core::Instant::never()});
  }

  void push(std::size_t place, const RegisterOperation& operation) {
    operations_.push_back(operation);
    places_.push_back(place);
  }

  // The place of the last acknowledged operation that left the lock as the wrong one must have found it.
  [[nodiscard]] std::optional<std::size_t> last_change(const Linearization& result) const {
    std::optional<std::size_t> last;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const RegisterOperation& one = operations_[i];
      if (i == result.operation || !one.writes() || one.end > operations_[result.operation].end) continue;
      if (std::ranges::binary_search(result.possible, one.to) && (!last || one.end >= history_[*last].end))
        last = places_[i];
    }
    return last;
  }

  // "owner 3 acquired lock 0 at n1 at 2.310 s"
  [[nodiscard]] std::string describe(const Operation& one, const std::string& lock) const {
    const std::string act = one.result == Result::failed ? " was refused "
                            : acquires(one)              ? " acquired "
                                                         : " released ";
    const std::string at = " at " + found_.time_text(one.end);
    if (!has_owner(one)) return found_.node(one) + act + lock + at;
    return "owner " + shortened(key_text(one.request["owner"])) + act + lock + " through " + found_.node(one) + at;
  }

  void report(const Linearization& result) {
    std::vector<std::size_t> places{places_[result.operation]};
    const Operation& wrong = history_[places.front()];
    const bool granted = acquires(wrong) && wrong.result == Result::ok;
    std::string text = describe(wrong, name_) + (granted ? ", though it was still held" : ", though nobody held it");
    if (const auto last = last_change(result)) {
      text += ": " + describe(history_[*last], "it");
      places.push_back(*last);
    }
    found_.add(granted ? "two-holders" : "not-held", std::move(text), std::move(places));
  }

  const History& history_;
  Contradictions& found_;
  std::string name_;
  std::map<std::string, std::vector<std::size_t>> releases_;  // by owner: those that have not failed
  // An owner's acquire of unknown result can explain only refusals. So it is left out, and so are those from then on.
  core::Instant in_doubt_ = core::Instant::never();
  std::size_t grants_ = 0;
  std::uint32_t last_value_ = kHeld;
  std::vector<RegisterOperation> operations_;
  std::vector<std::size_t> places_;  // of these, in the history
};

}  // namespace

void check_mutex(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  Numbering keys;
  std::map<std::uint32_t, std::vector<std::size_t>> locks;
  for (std::size_t i = 0; i < history.size(); ++i) locks[keys.number(history[i].request["key"])].push_back(i);
  std::size_t most_grants = 0;
  for (const auto& [key, places] : locks) {
    LockChecker lock{history, places, found};
    lock.check();
    most_grants = std::max(most_grants, lock.grants());
  }
  if (most_grants == 1) found.add_untested("whether a release frees a lock, since none was acquired twice");
}

}  // namespace tools
