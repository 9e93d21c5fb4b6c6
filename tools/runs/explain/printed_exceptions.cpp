#include "tools/runs/explain/printed_exceptions.hpp"

#include <map>
#include <set>

#include "sim/base/text/exception_reader.hpp"

namespace tools {
namespace {

// `known`: the line with which the exception became known.
void add_lines(const CausalGraph& graph, RecordIndex known, const PrintedException& exception, Branch& branch) {
  constexpr std::size_t kBeginOfMessage = 40;  // its end may be cut off
  const core::Record& last = graph.at(known);
  const auto is_line = [&](const core::Record& r) { return r.kind == core::Kind::log && r.node == last.node; };
  const auto last_with = [&](const std::string& text) {
    return graph.last([&](const core::Record& r) { return is_line(r) && r.more->text.find(text) != std::string::npos; },
                      known + 1);
  };
  const auto is_java_frame = [&](const core::Record& r) { return is_line(r) && !own_java_place(r.more->text).empty(); };
  const std::string file = exception.place.substr(0, exception.place.find_first_of(",:"));
  branch.records.insert(last_with(exception.message.substr(0, kBeginOfMessage)));
  branch.records.insert(file.empty() ? graph.first(is_java_frame, known) : last_with(file));
  branch.records.erase(kNoRecord);
}

}  // namespace

Branch printed_exceptions(const CausalGraph& graph, core::Instant until) {
  constexpr std::size_t kMost = 3;
  Branch branch{"The first uncaught exceptions", kNoRecord, {}};
  std::map<core::Member, ExceptionReader> readers;
  std::set<std::string> seen;
  for (RecordIndex index = 0; index < graph.size() && graph.at(index).at <= until && seen.size() < kMost; ++index) {
    const core::Record& record = graph.at(index);
    if (record.kind != core::Kind::log) continue;
    const std::optional<PrintedException> found = readers[record.node].on_line(record.more->text);
    if (found && !found->is_logged && seen.insert(found->signature()).second) add_lines(graph, index, *found, branch);
  }
  return branch;
}

}  // namespace tools
