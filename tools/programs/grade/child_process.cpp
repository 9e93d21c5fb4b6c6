#include "tools/programs/grade/child_process.hpp"

#include <unistd.h>

#include <algorithm>

#include "sim/judge/operations/wire.hpp"
#include "sim/kernel/tracee/host_process.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {
namespace {

std::vector<std::string> environment_with(const std::vector<std::string>& variables) {
  std::vector<std::string> all = variables;
  for (char** own = environ; *own != nullptr; ++own) {
    const std::string_view text = *own, name = text.substr(0, text.find('=') + 1);
    if (std::ranges::none_of(variables, [&](const std::string& one) { return one.starts_with(name); }))
      all.emplace_back(text);
  }
  return all;
}

}  // namespace

ChildEnd run_child(const ChildCommand& command, core::Duration limit) {
  constexpr std::size_t kMostKept = 1 << 16;
  const program::HostPipe output;
  const int writer = output.writer.get();
  std::vector<int> files{program::kDevNull, command.drops_stdout ? program::kDevNull : writer, writer};
  files.insert(files.end(), command.files.begin(), command.files.end());
  program::HostProcess process{{.words = command.words,
                                .files = files,
                                .folder = command.folder,
                                .environment = environment_with(command.variables),
                                .leads_group = true}};
  const TimeLimit clock{limit};
  ChildEnd end;
  end.by_itself = process.collect(output, [&](std::string_view more) {
    end.output += more;
    if (end.output.size() > kMostKept) end.output.erase(0, end.output.size() - kMostKept);
    return !interrupted();
  });
  end.status = std::max(process.end(), 0);  // one that is unknown counts as success
  return end;
}

std::string last_words(const ChildEnd& end) {
  constexpr std::size_t kMostShown = 1'500;
  std::string said = end.output.substr(0, end.output.find_last_not_of('\n') + 1);
  if (said.size() > kMostShown) said.replace(0, said.size() - kMostShown + 3, "...");
  return said.empty() ? "" : ":\n" + as_utf8(said);
}

}  // namespace tools
