#include "sim/kernel/tracee/native_frames.hpp"

#include <cxxabi.h>
#include <dwarf.h>
#include <elfutils/libdwfl.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <memory>
#include <sstream>

namespace tools::program {
namespace {

constexpr std::size_t kDeepest = 64;
constexpr std::size_t kMostFrames = 5;

using Session = std::unique_ptr<Dwfl, decltype(&dwfl_end)>;

// Separate files of debug information differ between machines, and the usual search for them may use the network.
Session begin_session() {
  static constexpr Dwfl_Callbacks kCallbacks{
      .find_elf = dwfl_linux_proc_find_elf,
      .find_debuginfo = [](Dwfl_Module*, void**, const char*, Dwarf_Addr, const char*, const char*, GElf_Word,
                           char**) { return -1; },
      .section_address = nullptr,
      .debuginfo_path = nullptr};
  return {dwfl_begin(&kCallbacks), dwfl_end};
}

std::string text_or_empty(const char* text) {
  return text != nullptr ? text : "";
}

// All frames but the innermost have the address after their call.
int add_place(Dwfl_Frame* frame, void* places) {
  auto& stack = *static_cast<std::vector<CodePlace>*>(places);
  Dwarf_Addr address = 0;
  bool is_innermost = false;
  if (!dwfl_frame_pc(frame, &address, &is_innermost)) return DWARF_CB_ABORT;
  if (!is_innermost) --address;
  Dwfl_Module* const module = dwfl_addrmodule(dwfl_thread_dwfl(dwfl_frame_thread(frame)), address);
  Dwarf_Addr bias = 0;
  const bool has_file = module != nullptr && dwfl_module_getelf(module, &bias) != nullptr;
  const char* const file =
      has_file ? dwfl_module_info(module, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr) : nullptr;
  stack.push_back({text_or_empty(file), address - bias});
  return stack.size() < kDeepest ? DWARF_CB_OK : DWARF_CB_ABORT;
}

bool is_of_system(const CodePlace& place) {
  const std::string& file = place.file;
  const bool is_library = file.find(".so") != std::string::npos;
  return !file.starts_with('/') || (is_library && (file.starts_with("/lib") || file.starts_with("/usr/lib")));
}

bool is_own_source(const std::string& path) {
  constexpr std::array kOthers{"/usr/include/", "/include/c++/", "bellwether/node.hpp", "/rustc",
                               "library/std/",  "library/core/", "library/alloc/",      "library/panic_"};
  return std::ranges::none_of(kOthers, [&](const char* part) { return path.find(part) != std::string::npos; });
}

bool is_own_function(const std::string& name) {
  constexpr std::array kOthers{"_", "std::", "core::", "alloc::", "rust_", "bellwether::"};
  return std::ranges::none_of(kOthers, [&](const char* begin) { return name.starts_with(begin); });
}

std::string frame_text(const std::string& function, const std::filesystem::path& file, const std::string& within) {
  const std::string place = file.filename().string() + within;
  return function.empty() ? place : function + " (" + place + ")";
}

// Without its parameters.
std::string function_at(Dwfl_Module* module, Dwarf_Addr address) {
  const std::string symbol = text_or_empty(dwfl_module_addrname(module, address));
  const std::unique_ptr<char, decltype(&std::free)> plain{
      abi::__cxa_demangle(symbol.c_str(), nullptr, nullptr, nullptr), std::free};
  const std::string name = plain && symbol.starts_with("_Z") ? plain.get() : symbol;
  return name.substr(0, name.rfind('('));
}

Dwarf_Word number_of(Dwarf_Die& entry, unsigned name) {
  Dwarf_Attribute attribute{};
  Dwarf_Word number = 0;
  dwarf_formudata(dwarf_attr(&entry, name, &attribute), &number);
  return number;
}

// Those that have the address, the innermost first. dwarf_getscopes() does not look into the namespaces that clang and
// rustc put their functions in.
bool add_scopes(Dwarf_Die& parent, Dwarf_Addr address, std::vector<Dwarf_Die>& scopes) {
  constexpr std::array kHoldFunctions{DW_TAG_namespace, DW_TAG_class_type, DW_TAG_structure_type, DW_TAG_subprogram};
  Dwarf_Die child{};
  for (int end = dwarf_child(&parent, &child); end == 0; end = dwarf_siblingof(&child, &child)) {
    const bool has_address = dwarf_haspc(&child, address) > 0;
    if (!has_address && std::ranges::count(kHoldFunctions, dwarf_tag(&child)) == 0) continue;
    const bool is_within = add_scopes(child, address, scopes);
    if (has_address) scopes.push_back(child);
    if (has_address || is_within) return true;
  }
  return false;
}

// One for the function at the address, and one for each into which that was inlined.
std::vector<std::string> source_frames(Dwarf_Die& unit, Dwarf_Addr address) {
  Dwarf_Line* const row = dwarf_getsrc_die(&unit, address);
  Dwarf_Files* files = nullptr;
  if (row == nullptr || dwarf_getsrcfiles(&unit, &files, nullptr) != 0) return {};
  std::string source = text_or_empty(dwarf_linesrc(row, nullptr, nullptr));
  int line = 0;
  dwarf_lineno(row, &line);
  std::vector<Dwarf_Die> scopes;
  add_scopes(unit, address, scopes);
  std::vector<std::string> frames;
  for (Dwarf_Die& scope : scopes) {
    const int tag = dwarf_tag(&scope);
    if (tag != DW_TAG_subprogram && tag != DW_TAG_inlined_subroutine) continue;
    if (is_own_source(source))
      frames.push_back(frame_text(text_or_empty(dwarf_diename(&scope)), source, ":" + std::to_string(line)));
    if (tag == DW_TAG_subprogram) break;
    source = text_or_empty(dwarf_filesrc(files, number_of(scope, DW_AT_call_file), nullptr, nullptr));
    line = static_cast<int>(number_of(scope, DW_AT_call_line));
  }
  return frames;
}

// The units are searched one by one, since clang writes no index of their addresses.
std::vector<std::string> frames_at(const CodePlace& place) {
  const Session session = begin_session();
  Dwfl_Module* const module = dwfl_report_elf(session.get(), "", place.file.c_str(), -1, 0, true);
  if (module == nullptr || dwfl_report_end(session.get(), nullptr, nullptr) != 0) return {};
  Dwarf_Addr bias = 0;
  for (Dwarf_Die* unit = nullptr; (unit = dwfl_module_nextcu(module, unit, &bias)) != nullptr;)
    if (dwarf_haspc(unit, place.address - bias) > 0) return source_frames(*unit, place.address - bias);
  const std::string function = function_at(module, place.address);
  if (!is_own_function(function)) return {};
  std::ostringstream offset;
  offset << "+0x" << std::hex << place.address;
  return {frame_text(function, place.file, offset.str())};
}

}  // namespace

std::vector<CodePlace> stack_of(pid_t thread) {
  const Session session = begin_session();
  std::vector<CodePlace> stack;
  if (dwfl_linux_proc_report(session.get(), thread) == 0 && dwfl_report_end(session.get(), nullptr, nullptr) == 0 &&
      dwfl_linux_proc_attach(session.get(), thread, true) == 0)
    dwfl_getthread_frames(session.get(), thread, add_place, &stack);
  return stack;
}

std::vector<std::string> own_frames(const std::vector<CodePlace>& stack) {
  thread_local std::map<CodePlace, std::vector<std::string>> known;  // shrinking meets a crash again and again
  std::vector<std::string> frames;
  for (const CodePlace& place : stack) {
    if (is_of_system(place)) continue;
    if (!known.contains(place)) known.emplace(place, frames_at(place));
    for (const std::string& frame : known.at(place))
      if (frames.size() < kMostFrames && std::ranges::count(frames, frame) == 0) frames.push_back(frame);
    if (frames.size() == kMostFrames) break;
  }
  return frames;
}

}  // namespace tools::program
