#include "tools/runs/report/fault_lanes.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/scenario/message_items.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kMaxLanes = 4, kMaxOutside = 32;  // columns of a label beside its bar

struct Shapes {
  std::string_view instant, begin, middle, end;
};
constexpr Shapes kUtf8{"▼", "├", "─", "┤"}, kAscii{"v", "[", "-", "]"};

bool is_ascii(const std::string& text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return (c & 0x80) == 0; });
}

std::string repeated(std::string_view text, std::size_t times) {
  std::string out;
  for (std::size_t i = 0; i < times; ++i) out += text;
  return out;
}

std::string plain_bar(std::size_t columns, bool open_end, const Shapes& shapes) {
  if (columns == 1) return std::string(shapes.instant);
  return std::string(shapes.begin) + repeated(shapes.middle, columns - 2) +
         std::string(open_end ? shapes.middle : shapes.end);
}

// "├── cut ──┤". REQUIRES: `columns` is at least the width of the label plus four.
std::string labelled_bar(std::size_t columns, bool open_end, const std::string& label, const Shapes& shapes) {
  const std::size_t rest = columns - columns_of(label) - 4;
  return std::string(shapes.begin) + repeated(shapes.middle, rest / 2) + " " + label + " " +
         repeated(shapes.middle, rest - rest / 2) + std::string(open_end ? shapes.middle : shapes.end);
}

bool put_where_blank(std::vector<Strip>& lanes, const PlacedText& piece, std::size_t columns) {
  const std::size_t end = piece.column + columns_of(piece.text);
  if (end > columns) return false;
  for (std::size_t i = 0; i < kMaxLanes; ++i) {
    if (i == lanes.size()) lanes.emplace_back(columns);
    if (!lanes[i].blank(piece.column - std::min<std::size_t>(piece.column, 1), end + 1)) continue;
    lanes[i].put(piece.column, piece.text, Ink::yellow);
    return true;
  }
  return false;
}

}  // namespace

core::Duration TimeScale::slice() const {
  return {(end.ns - 1) / static_cast<std::int64_t>(columns) + 1};
}

std::size_t TimeScale::column(core::Instant at) const {
  return std::min(static_cast<std::size_t>(std::max<std::int64_t>(at.ns, 0) / slice().ns), columns - 1);
}

std::size_t TimeScale::last_column(core::Instant from, core::Instant to) const {
  return to > from ? column({to.ns - 1}) : column(from);
}

void FaultLanes::on_fate(const core::Record& record) {
  const sim::MessageFate& item = scenario_.messages.at(record.number);
  const std::optional<core::Instant> until = sim::acts_until(item, record.at);
  const std::string type = inert_text(sim::type_of(item), Keep::nothing);
  const std::string verb = item.what == sim::MessageFate::What::drop   ? "drop "
                           : item.what == sim::MessageFate::What::copy ? "copy "
                                                                       : "delay ";
  const std::string sentence = inert_text(sim::fate_text(item, record.at, scenario_.group), Keep::nothing);
  bars_.push_back({.labels = {sentence, verb + type}, .fate = {record.at, until.value_or(record.at)}});
}

void FaultLanes::on(const core::Record& record) {
  if (record.kind == core::Kind::fate) return on_fate(record);
  const core::Details& more = *record.more;
  std::string label = fault_text(record, scenario_);
  if (label.empty()) label = more.text + (more.nodes.empty() ? "" : " " + members_text(more.nodes, scenario_.group));
  bars_.push_back({{label, label.substr(0, label.find(':')), more.text}, &run_.faults.all().back()});
}

sim::Span FaultLanes::Bar::span() const {
  if (fault == nullptr) return fate;
  return {fault->from, fault->is_in_force() && !fault->type->has(sim::effect::kLasting) ? fault->from : fault->to};
}

// Ways to draw a bar, the best first: the label inside it, after it, before it, or no label.
std::vector<PlacedText> FaultLanes::placements(const Bar& bar, const TimeScale& scale, const Style& style) const {
  const Shapes& shapes = style.ascii ? kAscii : kUtf8;
  const sim::Span span = bar.span();
  const bool open_end = span.to == core::Instant::never();
  const std::size_t first = scale.column(span.from);
  const std::size_t last = open_end ? scale.columns - 1 : scale.last_column(span.from, span.to);
  const std::size_t columns = last - first + 1;
  const std::string plain = plain_bar(columns, open_end, shapes);
  std::vector<PlacedText> out;
  for (const std::string& label : bar.labels) {
    if (style.ascii && !is_ascii(label)) continue;
    const std::size_t wanted = columns_of(label);
    if (wanted + 4 <= columns) out.push_back({first, labelled_bar(columns, open_end, label, shapes)});
    if (wanted > kMaxOutside) continue;
    out.push_back({first, plain + " " + label});
    if (wanted < first) out.push_back({first - wanted - 1, label + " " + plain});
  }
  out.push_back({first, plain});
  return out;
}

FaultLanes::Drawing FaultLanes::draw(const TimeScale& scale, const Style& style) const {
  Drawing out;
  for (const Bar& bar : bars_) {
    const std::vector<PlacedText> options = placements(bar, scale, style);
    const auto fits = [&](const PlacedText& piece) { return put_where_blank(out.lanes, piece, scale.columns); };
    if (std::none_of(options.begin(), options.end(), fits)) ++out.left_out;
  }
  std::erase_if(out.lanes, [](const Strip& lane) { return lane.blank(); });
  return out;
}

}  // namespace tools
