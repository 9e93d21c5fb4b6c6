#include "tools/programs/hosted/variable_watch.hpp"

#include <algorithm>
#include <bit>
#include <filesystem>

#include "tools/programs/hosted/file_bytes.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostNames = 4;
// Each handler sets it anew, so it carries nothing over, even if a crash has left it changed.
constexpr std::string_view kOfHeader = "bellwether::detail::violation";

}  // namespace

VariableWatch::VariableWatch(const link_map& library)
    : file_{library.l_name},
      base_{library.l_addr},
      memory_{variable_memory_of(library)},
      of_new_thread_{memory_.thread_template},
      of_first_thread_{memory_.of_this_thread()} {
  for (const std::span<const std::byte> part : memory_.shared) regions_.push_back({part, FirstBytes{part}});
}

std::size_t VariableWatch::size() const {
  std::size_t bytes = memory_.thread_size;
  for (const Region& region : regions_) bytes += region.memory.size();
  return bytes;
}

void VariableWatch::compare() {
  for (const Region& region : regions_) compare(region.memory, region.first, false);
  const bool is_first_thread = std::this_thread::get_id() == first_thread_;
  compare(memory_.of_this_thread(), is_first_thread ? of_first_thread_ : of_new_thread_, true);
}

void VariableWatch::compare(std::span<const std::byte> memory, const FirstBytes& first, bool is_thread_local) {
  const std::size_t start = is_thread_local ? 0 : std::bit_cast<std::uintptr_t>(memory.data()) - base_;
  for (std::size_t at = 0; at < memory.size() && names_.size() < kMostNames;) {
    at = first.next_change(memory, at);
    if (at < memory.size()) at += std::min(note_change(start + at, is_thread_local), memory.size() - at);
  }
}

std::size_t VariableWatch::note_change(std::size_t offset, bool is_thread_local) {
  if (!variables_) variables_ = variables_of(bytes_of_file(file_));
  std::size_t to_next = SIZE_MAX;
  for (const ElfVariable& variable : *variables_) {
    if (variable.is_thread_local != is_thread_local || variable.offset + variable.size <= offset) continue;
    if (variable.offset <= offset) {
      if (!variable.name().starts_with(kOfHeader)) names_.insert(variable.name());
      return variable.offset + variable.size - offset;
    }
    to_next = std::min(to_next, variable.offset - offset);
  }
  names_.emplace();
  return to_next;
}

std::set<std::string> VariableWatch::changed() const {
  if (names_.empty()) return {};
  const std::string place = " in " + std::filesystem::path{file_}.filename().native();
  std::set<std::string> texts;
  for (const std::string& name : names_)
    if (!name.empty()) texts.insert(("`" + name + "`").append(place));
  if (texts.empty()) texts.insert("a variable" + place);
  return texts;
}

}  // namespace tools
