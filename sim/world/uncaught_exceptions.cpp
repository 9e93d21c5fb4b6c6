#include "sim/world/uncaught_exceptions.hpp"

#include "sim/check/names.hpp"
#include "sim/text/excerpt.hpp"

namespace sim {

void UncaughtExceptions::on(const core::Record& record) {
  constexpr std::size_t kMostColumns = 200;
  if (record.kind != core::Kind::log) return;
  const std::string& line = record.more->text;
  const auto known = first_.find(record.node);
  if (known == first_.end()) {
    const bool panic = line.starts_with("thread '") && line.find(" panicked at ") != std::string::npos;
    if (panic || line.starts_with("Exception in thread "))
      first_[record.node] = {record.at, tools::cut(line, kMostColumns), !line.ends_with(':')};
    return;
  }
  Printed& printed = known->second;
  if (printed.complete || line.starts_with(' ') || line.starts_with("Traceback ")) return;
  printed.text += " " + tools::cut(line, kMostColumns);
  printed.complete = true;
}

void UncaughtExceptions::add_warnings(const core::Config& group, std::vector<std::string>& warnings) const {
  for (const auto& [node, printed] : first_)
    warnings.push_back("a thread has ended by an exception; " + Names{group}.of(node) + " printed at " +
                       in_seconds(printed.at) + ": " + printed.text);
}

}  // namespace sim
