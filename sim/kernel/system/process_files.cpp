#include "sim/kernel/system/process_files.hpp"

#include <charconv>
#include <iomanip>
#include <sstream>

#include "sim/kernel/system/file_view.hpp"
#include "sim/kernel/system/system_layer.hpp"
#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {
namespace {

// Whose directory it is.
struct Subject {
  const Call& call;
  const Process& process;
  const Thread* thread;  // null: a zombie, or process 1

  [[nodiscard]] pid_t shown_id() const { return thread != nullptr ? thread->shown_id : process.shown_id; }
  [[nodiscard]] pid_t parent() const {
    return process.parent != nullptr ? process.parent->shown_id : std::min(process.shown_id - 1, 1);
  }
  [[nodiscard]] std::string name() const { return thread != nullptr ? name_of_thread(thread->id) : process.name; }
  [[nodiscard]] std::string read(const char* file) const {
    return thread != nullptr ? read_proc(thread->id, file) : "";
  }
  [[nodiscard]] std::size_t threads() const { return std::max<std::size_t>(call.machine.threads.count(process), 1); }
  [[nodiscard]] std::string_view state() const {
    if (process.ended) return "Z (zombie)";
    if (process.stopped) return "T (stopped)";
    return thread == nullptr || thread->wait ? "S (sleeping)" : "R (running)";
  }
};

const Process& init_process() {
  static const Process kInit = [] {
    Process init;
    init.name = "init";
    init.shown_id = 1;
    init.group = 1;
    return init;
  }();
  return kInit;
}

std::string stat_text(const Subject& of) {
  constexpr std::int64_t kTick = 10'000'000;  // ns
  const Process& process = of.process;
  std::ostringstream text;
  text << of.shown_id() << " (" << of.name() << ") " << of.state().front() << ' ' << of.parent() << ' ' << process.group
       << ' ' << process.session << " 0 -1 0 0 0 0 0 " << process.used.ns / kTick << " 0 "
       << process.used_by_children.ns / kTick << " 0 " << 20 + process.nice << ' ' << process.nice << ' '
       << of.threads() << " 0 " << of.call.machine.clock.uptime(process.started).ns / kTick
       << " 268435456 8192 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n";
  return text.str();
}

std::string status_text(const Subject& of) {
  std::ostringstream text;
  text << "Name:\t" << of.name() << "\nState:\t" << of.state() << "\nTgid:\t" << of.process.shown_id << "\nPid:\t"
       << of.shown_id() << "\nPPid:\t" << of.parent()
       << "\nTracerPid:\t0\nUid:\t1000\t1000\t1000\t1000\nGid:\t1000\t1000\t1000\t1000\nGroups:\t1000 \n"
          "VmPeak:\t262144 kB\nVmSize:\t262144 kB\nVmHWM:\t32768 kB\nVmRSS:\t32768 kB\nVmSwap:\t0 kB\nThreads:\t"
       << of.threads() << '\n';
  std::istringstream real{of.read("status")};
  for (std::string line; std::getline(real, line);)
    for (const char* field : {"Umask:", "SigPnd:", "ShdPnd:", "SigBlk:", "SigIgn:", "SigCgt:"})
      if (line.starts_with(field)) text << line << '\n';
  return text.str() +
         "CapEff:\t0000000000000000\nCpus_allowed_list:\t0\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:"
         "\t0\n";
}

std::string maps_text(const Subject& of) {
  if (of.thread == nullptr) return "";
  std::ostringstream text;
  text << std::hex << std::setfill('0');
  for (const Mapping& one : read_mappings(of.thread->id))
    text << std::setw(8) << one.begin << '-' << std::setw(8) << one.end << ' ' << one.rights << ' ' << std::setw(8)
         << one.offset << (one.path.starts_with('/') ? " fd:00 1 " : " 00:00 0 ")
         << of.call.layers().view->shown(one.path) << '\n';
  return text.str();
}

std::string command_text(const Subject& of) {
  std::string words = of.read("cmdline");
  return words.erase(0, words.find_first_not_of('\0'));  // see show_image_name()
}

std::string limits_text(const Subject& of) {
  const rlimit files = limit_of(of.process, RLIMIT_NOFILE);
  std::ostringstream text;
  text << "Limit                     Soft Limit           Hard Limit           Units     \n"
       << "Max open files            " << std::left << std::setw(21) << files.rlim_cur << std::setw(21)
       << files.rlim_max << "files     \n";
  return text.str();
}

using TextOf = std::string (*)(const Subject&);

const std::map<std::string_view, std::variant<const char*, TextOf>>& process_texts() {
  static const std::map<std::string_view, std::variant<const char*, TextOf>> kTexts{
      {"auxv", [](const Subject& of) { return of.read("auxv"); }},
      {"cgroup", "0::/\n"},
      {"cmdline", command_text},
      {"comm", [](const Subject& of) { return of.name() + "\n"; }},
      {"environ", [](const Subject& of) { return of.read("environ"); }},
      {"io", "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n"},
      {"limits", limits_text},
      {"maps", maps_text},
      {"mountinfo", "1 0 253:0 / / rw - ext4 /dev/vda rw\n2 1 0:2 / /proc rw - proc proc rw\n"},
      {"mounts", kMounts},
      {"oom_score_adj", "0\n"},
      {"stat", stat_text},
      {"statm", "65536 8192 1024 256 0 8192 0\n"},
      {"status", status_text}};
  return kTexts;
}

// exe, cwd, fd and what is in that.
std::optional<GeneratedFile> open_files_of(const Subject& of, std::string_view name) {
  const std::string path = "/proc/" + std::to_string(of.thread->id) + "/" + std::string{name};
  std::error_code missing;
  if (name == "fd") {
    std::set<std::string> numbers;
    for (const auto& entry : std::filesystem::directory_iterator{path, missing})
      numbers.insert(entry.path().filename());
    return GeneratedFile::directory(std::move(numbers));
  }
  const std::string target = std::filesystem::read_symlink(path, missing);
  if (missing) return std::nullopt;
  GeneratedFile link = GeneratedFile::link(of.call.layers().view->shown(target));
  if (!target.starts_with('/') || target.ends_with(" (deleted)")) link.nameless = path;
  return link;
}

std::optional<GeneratedFile> file_in(const Subject& of, std::string_view name) {
  if (const auto known = process_texts().find(name); known != process_texts().end()) {
    const auto* const fixed = std::get_if<const char*>(&known->second);
    GeneratedFile file = GeneratedFile::file(fixed != nullptr ? *fixed : std::get<TextOf>(known->second)(of));
    if (name == "comm" || name == "oom_score_adj") file.mode |= S_IWUSR;  // without effect
    return file;
  }
  if (name == "root" || name == "net") return GeneratedFile::link(name == "root" ? "/" : "/proc/net");
  if (of.thread != nullptr && (name == "exe" || name == "cwd" || is_within(name, "fd"))) return open_files_of(of, name);
  std::set<std::string> names;
  if (name == "task") {
    names.insert(std::to_string(of.process.shown_id));
    for (const auto& one : of.call.machine.threads.all())
      if (one->process == &of.process) names.insert(std::to_string(one->shown_id));
  } else if (name.empty()) {
    names = {"cwd", "exe", "fd", "net", "root", "task"};
    for (const auto& [file, text] : process_texts()) names.emplace(file);
  } else {
    return std::nullopt;
  }
  return GeneratedFile::directory(std::move(names));
}

// Removes `before`, an id and a slash from the path. 0: it does not begin so.
pid_t take_id(std::string_view& path, std::string_view before) {
  if (!path.starts_with(before)) return 0;
  pid_t id = 0;
  const char* const end = std::from_chars(path.begin() + before.size(), path.end(), id).ptr;
  if (end != path.end() && *end != '/') return 0;
  path = {end == path.end() ? end : end + 1, path.end()};
  return id;
}

}  // namespace

std::optional<GeneratedFile> process_file(const Call& call, const std::string& path) {
  const std::string own = std::to_string(call.process().shown_id);
  if (path == "/proc/self") return GeneratedFile::link(own);
  if (path == "/proc/thread-self") return GeneratedFile::link(own + "/task/" + std::to_string(call.thread.shown_id));
  std::string_view rest = path;
  pid_t id = take_id(rest, "/proc/");
  if (rest.starts_with("task/")) id = take_id(rest, "task/");
  if (id == 1) return file_in({call, init_process(), nullptr}, rest);
  const Thread* const thread = call.machine.threads.find_shown(id);
  const Process* const process = thread != nullptr ? thread->process : call.machine.threads.find_process(id);
  return process != nullptr ? file_in({call, *process, thread}, rest) : std::nullopt;
}

}  // namespace tools::program
