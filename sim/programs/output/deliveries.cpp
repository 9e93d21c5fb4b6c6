#include "sim/programs/output/deliveries.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {
namespace {

// The runs of letters and digits.
std::vector<std::string_view> words_in(std::string_view text) {
  constexpr std::string_view kSigns = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::vector<std::string_view> words;
  for (std::size_t at = text.find_first_of(kSigns); at != std::string_view::npos;) {
    const std::size_t end = text.find_first_not_of(kSigns, at);
    words.push_back(text.substr(at, end - at));
    at = text.find_first_of(kSigns, end);
  }
  return words;
}

}  // namespace

core::EventRef ObservedDeliveries::new_event(const std::string& text) {
  core::Event event;
  event.id = observed_event(++last_id_);
  event.type = "'" + tools::cut(text, 100) + "'";
  if (event.type != "'" + text + "'") event.payload = text;
  return std::make_shared<const core::Event>(std::move(event));
}

std::string ObservedDeliveries::on_typed(core::Member node, const std::string& line, bool is_owed, core::Effects& out) {
  constexpr std::size_t kDigits = 4;
  const std::string number = std::to_string(++last_token_);
  const std::string token = "e" + std::string(kDigits - std::min(kDigits, number.size()), '0') + number;
  std::string typed = replaced(line, kEventPlaceholder, token);
  if (!is_owed) return typed;
  const core::EventRef event = new_event(typed);
  for (const std::string_view word : words_in(typed))
    if (word.find(token) != std::string_view::npos) typed_.emplace(word, event);
  out.fact({.kind = core::Kind::submit, .node = node, .id = event->id}, event);
  return typed;
}

core::EventRef ObservedDeliveries::typed_event_in(std::string_view text) const {
  if (typed_.empty()) return nullptr;
  for (const std::string_view word : words_in(text))
    if (const auto found = typed_.find(word); found != typed_.end()) return found->second;
  return nullptr;
}

void ObservedDeliveries::on_delivery(core::Member node, std::string text, bool unique, std::optional<core::Seq> seq,
                                     core::Effects& out) {
  const core::EventRef typed = typed_event_in(text);
  if (typed) {  // each node may print it in its own way
    text = std::to_string(typed->id.number) + '\n';
    unique = true;
    ++of_typed_;
  }
  Node& own = nodes_[node];
  const bool restarted = std::exchange(own.restarted, false);
  if (events_.empty()) counts_from_zero_ = seq == 0U;
  core::Seq place = seq ? *seq + (counts_from_zero_ ? 1 : 0) : own.last + 1;
  // After a restart, a node may deliver again from any event that it had.
  if (!seq && restarted && !events_.contains({text, place})) {
    const auto again = events_.lower_bound({text, 0});
    if (again != events_.end() && again->first.first == text) place = again->second.seq;
  }
  if (restarted && place > 1 && place <= own.last + 1)
    out.fact({.kind = core::Kind::snapshot, .node = node, .seq = place - 1});

  Known& known = events_[{text, unique ? 0 : place}];
  if (!known.event) known = {typed ? typed : new_event(text), place};
  out.fact({.kind = core::Kind::deliver, .node = node, .seq = place, .id = known.event->id}, known.event);
  own.last = place;
}

}  // namespace sim
