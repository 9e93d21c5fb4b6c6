#include "tools/runs/export/text_log.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/group_text.hpp"
#include "tools/runs/export/heartbeats.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using core::Record;

constexpr std::size_t kColumnGap = 2;

// "11.912": to the millisecond.
std::string short_time(core::Instant at) {
  const std::string text = sim::in_seconds(at);
  return text.substr(0, text.find(' '));
}

bool belongs_to_no_node(const Record& record) {
  return record.kind == Kind::fault || record.kind == Kind::heal || record.kind == Kind::violation ||
         record.node == core::kNobody;
}

Ink ink_of(Kind kind) {
  switch (kind) {
    case Kind::send:
    case Kind::recv:
    case Kind::store:
    case Kind::commit:
      return Ink::faint;
    case Kind::drop:
    case Kind::crash:
    case Kind::pause:
    case Kind::lie:
    case Kind::refused:
    case Kind::reject:
    case Kind::blocked:
    case Kind::fault:
    case Kind::heal:
    case Kind::fate:
    case Kind::violation:
      return Ink::red;
    case Kind::suspect:
    case Kind::trust:
    case Kind::hold:
    case Kind::release:
    case Kind::role:
    case Kind::leader:
      return Ink::yellow;
    case Kind::submit:
    case Kind::order:
    case Kind::deliver:
    case Kind::ack:
    case Kind::snapshot:
      return Ink::green;
    default:
      return Ink::plain;
  }
}

}  // namespace

TextLog::TextLog(const sim::Scenario& scenario, const std::vector<Member>& members, LogFormat format)
    : scenario_(scenario), format_(std::move(format)), record_text_(scenario), shown_(members) {
  time_width_ = short_time(core::Instant{} + scenario.duration).size();
  for (const Member member : members) name_width_ = std::max(name_width_, columns_of(record_text_.name(member)));
  if (!format_.columns) return;
  const std::size_t room = format_.width - time_width_;
  const std::size_t most = std::max<std::size_t>(1, room / (kLeastColumn + kColumnGap));
  if (shown_.size() > most) {
    left_out_.assign(shown_.begin() + static_cast<std::ptrdiff_t>(most), shown_.end());
    shown_.resize(most);
  }
  column_ = room / std::max<std::size_t>(1, shown_.size()) - kColumnGap;
}

std::string TextLog::head() const {
  if (!format_.columns) return "";
  std::string out(time_width_ + kColumnGap, ' ');
  for (const Member member : shown_) out += padded(cut(record_text_.name(member), column_), column_ + kColumnGap);
  out.erase(out.find_last_not_of(' ') + 1);
  return format_.style.bold(out) + "\n";
}

bool TextLog::hides(const Record& record) {
  if (!format_.kinds.empty() && !format_.kinds.contains(record.kind)) return true;
  if (format_.heartbeats || !is_about_message(record.kind) || !counts_as_heartbeat(record.type)) return false;
  ++heartbeats_;
  return true;
}

std::string TextLog::lines(const Record& record) {
  if (hides(record)) return "";
  if (format_.columns) return belongs_to_no_node(record) ? across(record) : in_column(record);
  const std::string name = belongs_to_no_node(record) ? "" : record_text_.name(record.node);
  return time(record.at) + "  " + padded(name, name_width_ + kColumnGap) +
         painted(record_text_.predicate(record), ink_of(record.kind), format_.style) + "\n";
}

// Blank if it equals the time in the line before.
std::string TextLog::time(core::Instant at) {
  std::string text = right_aligned(short_time(at), time_width_);
  if (text == last_time_) return std::string(text.size(), ' ');
  last_time_ = text;
  return text;
}

std::string TextLog::in_column(const Record& record) {
  const auto found = std::find(shown_.begin(), shown_.end(), record.node);
  if (found == shown_.end()) return "";
  const auto place = static_cast<std::size_t>(found - shown_.begin());
  const std::string before(place * (column_ + kColumnGap) + kColumnGap, ' ');
  std::string out, left = time(record.at);
  for (const std::string& piece : wrapped(record_text_.predicate(record), column_)) {
    out += left + before + painted(piece, ink_of(record.kind), format_.style) + "\n";
    left.assign(left.size(), ' ');
  }
  return out;
}

std::string TextLog::across(const Record& record) {
  const std::string_view line = format_.style.ascii ? "=" : "═";
  const std::size_t room = format_.width - time_width_ - kColumnGap;
  std::string text = std::string(line) + std::string(line) + " " +
                     cut(record_text_.predicate(record), room - 2 * kColumnGap - 2) + " ";
  for (std::size_t columns = columns_of(text); columns < room; ++columns) text += line;
  return time(record.at) + std::string(kColumnGap, ' ') + painted(text, ink_of(record.kind), format_.style) + "\n";
}

std::string TextLog::notes() const {
  std::string out;
  if (heartbeats_ > 0) out += sim::counted(heartbeats_, "heartbeat") + " not shown; --heartbeats shows them\n";
  if (!left_out_.empty())
    out += "no room for " + members_text(left_out_, scenario_.group) + "; choose with --nodes, or widen with --width\n";
  return out.empty() ? "" : format_.style.faint(out.substr(0, out.size() - 1)) + "\n";
}

}  // namespace tools
