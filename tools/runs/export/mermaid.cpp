#include "tools/runs/export/mermaid.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "sim/base/text/words.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/export/heartbeats.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using core::Record;

constexpr std::size_t kMostInNote = 4;     // records of a node
constexpr std::uint64_t kManyHidden = 10;  // so many heartbeats get a note at once

// In Mermaid `;` ends a line, `#` begins a character code, `<` a tag, and `%%` a directive.
std::string plain(const std::string& text) {
  std::string out;
  for (const char c : inert_text(text, Keep::nothing)) {
    if (c == '#')
      out += "no. ";
    else if (c == '<' || (c == '%' && out.ends_with('%')))
      out += "#" + std::to_string(c) + ";";
    else
      out += c == ';' ? ',' : c;
  }
  return out;
}

// The name is a keyword of Mermaid, or has characters that may be read as a part of an arrow.
bool is_reserved(const std::string& name) {
  const auto plain_letter = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  constexpr std::string_view kKeywords =
      " accdescr acctitle activate actor alt and as autonumber box break create critical deactivate destroy details "
      "else end left link links loop note nowrap of off opt option over par par_over participant properties rect right "
      "sequencediagram title wrap ";
  return kKeywords.find(' ' + sim::lower(name) + ' ') != std::string_view::npos || sim::is_digit(name[0]) ||
         !std::all_of(name.begin(), name.end(), plain_letter);
}

}  // namespace

bool is_arrow(const Record& record, const Selection& selection) {
  const bool drawn = record.kind == Kind::recv || record.kind == Kind::drop;
  return drawn && !counts_as_heartbeat(record.type) && selection.has(record.peer) && selection.has(record.node);
}

MermaidExport::MermaidExport(const sim::Scenario& scenario, const Selection& selection, std::size_t most_messages,
                             Output out)
    : scenario_(scenario), selection_(selection), record_text_(scenario), most_(most_messages), out_(std::move(out)) {
  const std::vector<Member> members = selection.members();
  plain_names_ = std::none_of(members.begin(), members.end(),
                              [&](Member member) { return is_reserved(record_text_.name(member)); });
  diagram_ = "sequenceDiagram\n";
  for (const Member member : members)
    line("participant " + name(member) + (plain_names_ ? "" : " as " + plain(record_text_.name(member))));
}

void MermaidExport::on(const Record& record) {
  const bool message = record.kind == Kind::recv || record.kind == Kind::drop;
  if (message && counts_as_heartbeat(record.type) && selection_.has(record.peer)) ++hidden_;
  if (is_arrow(record, selection_)) return arrow(record);
  switch (record.kind) {
    case Kind::submit:
    case Kind::hold:
    case Kind::release:
    case Kind::deliver:
    case Kind::ack:
    case Kind::reject:
    case Kind::request:
    case Kind::answer:
      events_[record.node].push_back(record_text_.predicate(record));
      return;
    case Kind::role:
    case Kind::restart:
    case Kind::crash:
    case Kind::pause:
    case Kind::resume:
    case Kind::leave:
    case Kind::snapshot:
      note_events();
      return note(name(record.node), sim::in_seconds(record.at) + " " + record_text_.predicate(record));
    case Kind::fault:
    case Kind::heal:
      if (fault_text(record, scenario_).empty()) return;  // the records of its nodes tell it
      [[fallthrough]];
    case Kind::fate:
    case Kind::violation:
      note_events();
      return note(all(), sim::in_seconds(record.at) + " " + record_text_.predicate(record));
    default:
      return;
  }
}

void MermaidExport::arrow(const Record& record) {
  if (++arrows_ > most_)
    throw BadInput(scenario_.file + ": has more than " + std::to_string(most_) +
                   " messages there, too many for a diagram; choose some with --from and --until, with --nodes or with "
                   "--around EVENT, or allow more with --messages");
  note_events();
  if (hidden_ >= kManyHidden) note_hidden();
  const bool lost = record.kind == Kind::drop;
  line(name(record.peer) + (lost ? "-x" : "->>") + name(record.node) + ": " +
       plain(std::string(core::type_of_message(record))) + (lost ? plain(" (" + record.more->text + ")") : ""));
}

void MermaidExport::note(const std::string& over, const std::string& text) {
  line("Note over " + over + ": " + plain(text));
}

// "n1,n5": the first and the last.
std::string MermaidExport::all() const {
  const std::vector<Member> members = selection_.members();
  return name(members.front()) + (members.size() > 1 ? "," + name(members.back()) : "");
}

void MermaidExport::note_events() {
  for (const auto& [member, texts] : events_) {
    std::string text;
    for (std::size_t i = 0; i < std::min(texts.size(), kMostInNote); ++i) text += (i > 0 ? ", " : "") + texts[i];
    if (texts.size() > kMostInNote) text += " … " + std::to_string(texts.size() - kMostInNote) + " more";
    note(name(member), text);
  }
  events_.clear();
}

void MermaidExport::note_hidden() {
  note(all(), "… " + sim::counted(std::exchange(hidden_, 0), "heartbeat") + " hidden");
}

void MermaidExport::line(const std::string& text) {
  diagram_ += "  " + text + "\n";
}

std::string MermaidExport::name(Member member) const {
  return plain_names_ ? record_text_.name(member) : "p" + std::to_string(member + 1);
}

void MermaidExport::end(core::Instant) {
  note_events();
  if (hidden_ > 0) note_hidden();
  out_(diagram_);
}

}  // namespace tools
