#include "tools/runs/export/shiviz.hpp"

#include <algorithm>
#include <utility>

#include "tools/runs/trace/json_line.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

constexpr std::size_t kLogBufferBytes = 1 << 16;
constexpr std::string_view kHeader =
    R"re((?<time>\S+) (?<kind>\S+) (?<msg>\S+) (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\}))re"
    "\n\n";

bool has_host(const Record& record) {
  const bool of_the_run = record.kind == Kind::fault || record.kind == Kind::heal || record.kind == Kind::violation;
  return !of_the_run && record.kind != Kind::drop && record.node != core::kNobody;
}

}  // namespace

ShivizExport::ShivizExport(const sim::Scenario& scenario, Output out)
    : record_text_(scenario), out_(std::move(out)), buffer_(kHeader) {}

void ShivizExport::on(const Record& record) {
  if (!has_host(record)) return;
  Clock& clock = clocks_[record.node];
  ++clock[record.node];
  const bool message = record.kind == Kind::send || record.kind == Kind::recv;
  if (record.kind == Kind::send) sent_[record.number] = clock;
  if (const auto sent = sent_.find(record.number); record.kind == Kind::recv && sent != sent_.end())
    for (const auto& [member, count] : sent->second) clock[member] = std::max(clock[member], count);
  buffer_ += seconds_text(record.at) + " " + std::string(core::name_of(record.kind)) + " " +
             (message ? std::to_string(record.number) : "-") + " " + record_text_.predicate(record) + "\n";
  buffer_ += record_text_.name(record.node) + " ";
  JsonLine line(buffer_);
  for (const auto& [member, count] : clock) line.number(record_text_.name(member), count);
  line.end();
  if (buffer_.size() < kLogBufferBytes) return;
  out_(buffer_);
  buffer_.clear();
}

void ShivizExport::end(core::Instant) {
  out_(buffer_);
  buffer_.clear();
}

}  // namespace tools
