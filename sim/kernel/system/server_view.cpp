#include "sim/kernel/system/server_view.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <utility>

#include "sim/kernel/system/process_files.hpp"

namespace tools::program {
namespace {

namespace fs = std::filesystem;

constexpr std::array kDevices{"fd", "full", "null", "random", "shm", "stderr", "stdin", "stdout", "urandom", "zero"};

bool is_of_kernel(std::string_view path) {
  return is_within(path, "/proc") || is_within(path, "/sys");
}

bool is_hidden_device(std::string_view path) {
  constexpr std::string_view kDirectory = "/dev/";
  return path.starts_with(kDirectory) && std::ranges::count(kDevices, path.substr(kDirectory.size())) == 0;
}

}  // namespace

ServerView::ServerView(NodeDirectory& node, const std::string& here, const HostFacts& host)
    : FileView{node}, generated_{node.hidden() / "generated"}, here_{here}, host_{host} {}

FileView::Entry ServerView::find(const Call& call, const std::string& shown) {
  if (is_within(shown, kNodeDirectory)) return entry_at(directory() + shown.substr(kNodeDirectory.size()));
  const std::string path = here_.real(shown);
  // The scenario itself may lie in /dev/shm.
  const bool is_scenario = HereAlias::covers(shown) && is_within(path, "/dev/shm");
  if (node().copies().has(path))
    if (Entry copy = entry_at(copies() + path); copy.mode != 0 || !is_scenario) return copy;
  if (is_of_kernel(path) || path.starts_with("/etc/")) {
    if (auto file = generate(call, path))
      return {generated_ + path, file->mode, std::move(file->text), std::move(file->nameless)};
    if (is_of_kernel(path)) return {generated_ + path};
  }
  if (is_own(path) || (is_hidden_device(path) && !is_scenario)) return {generated_ + path};
  return shared_entry(path);
}

std::optional<GeneratedFile> ServerView::generate(const Call& call, const std::string& shown) {
  if (auto file = process_file(call, shown)) return file;
  std::optional<GeneratedFile> file = fixed_file(shown, call, host_);
  if (shown != "/proc") return file;
  file->names.insert("self");
  file->names.insert("1");
  for (const Process* const one : call.machine.threads.processes()) file->names.insert(std::to_string(one->shown_id));
  return file;
}

void ServerView::use(const Call& call, const std::string& shown, const Entry& entry) {
  last_used_ = shown;
  const bool opens = call.roles().find(Role::open_flags) >= 0;
  if (opens || call.which() == SYS_chdir || call.which() == SYS_execve) here_.use(shown);
  if (opens && S_ISREG(entry.mode) && (entry.mode & S_IROTH) == 0 && entry.real == shown)
    call.warn("opens files in " + fs::path{shown}.parent_path().native() +
              " that not all users may read, so the run depends on who starts it");
  if (entry.mode == 0 || !is_within(entry.real, generated_)) return;
  const auto [known, fresh] = written_.try_emplace(entry.real);
  if (fresh || known->second != entry.text) write(entry);
  known->second = entry.text;
}

void ServerView::write(const Entry& entry) {
  const std::string& real = entry.real;
  std::error_code ignored;  // the call will fail
  fs::create_directories(fs::path{real}.parent_path(), ignored);
  if (S_ISDIR(entry.mode)) {
    fs::create_directory(real, ignored);
  } else if (S_ISLNK(entry.mode)) {
    fs::remove(real, ignored);
    return fs::create_symlink(entry.text, real, ignored);
  } else {
    fs::remove(real, ignored);
    std::ofstream{real} << entry.text;
  }
  fs::permissions(real, static_cast<fs::perms>(entry.mode & ALLPERMS), ignored);
}

std::optional<long> ServerView::change_special(const Call& call, const std::string& shown, const Entry& entry) const {
  const std::string path = here_.real(shown);
  const bool opens = open_flags(call) != 0;
  if (opens && (S_ISCHR(entry.mode) || S_ISDIR(entry.mode) || is_within(entry.real, "/proc"))) return 0;
  if (is_of_kernel(path)) return opens && (entry.mode & S_IWUSR) != 0 ? 0 : -EACCES;
  if (is_within(path, "/dev") || is_own(path)) return -EACCES;
  return std::nullopt;
}

// Nobody is surprised that a computer has a /var/lib of its own.
bool ServerView::is_expected_for_real(const std::string& path) const {
  return is_within(path, here_.real(std::string{HereAlias::kName}));
}

std::optional<FileView::Names> ServerView::names_in(const Call& call, const std::string& real) {
  if (is_within(real, generated_)) return generate(call, shown(real)).value_or(GeneratedFile{}).names;
  if (real == "/dev") return Names{kDevices.begin(), kDevices.end()};
  Names names;
  if (real == "/") names.emplace(kNodeDirectory.substr(1));
  if (!is_own(real)) {
    add_names(copies() + real, names);
    // Beside a file that it has used, others may matter too, as the modules beside a script do.
    if (is_temporary(shown(real)) && !has_used_file_in(real)) return names;
    if (shown(real) == real && names.empty() && !is_temporary(real)) return std::nullopt;
  }
  add_names(real, names);
  hide_other_runs(real, names);
  return names;
}

std::string ServerView::shown(const std::string& real) {
  if (is_in_directory(real)) return std::string{kNodeDirectory} + real.substr(directory().size());
  for (const std::string* root : {&copies(), &std::as_const(generated_)})
    if (is_within(real, *root)) return here_.shown(real.substr(root->size()));
  for (const std::string_view kind : {"pipe:[", "socket:["})
    if (real.starts_with(kind))
      return std::string{kind} + std::to_string(number_of(std::strtoul(&real[kind.size()], nullptr, 10))) + "]";
  return here_.shown(real);
}

std::string ServerView::executable(const std::string& shown) {
  if (is_within(shown, kNodeDirectory)) return directory() + shown.substr(kNodeDirectory.size());
  if (!HereAlias::covers(shown)) return shown;
  const std::string normal = fs::path{shown}.lexically_normal();
  here_.use(normal);
  return here_.real(normal);
}

void ServerView::advise_on_missing(const Call& call, const std::string& given, bool creates) const {
  const std::string inside = std::string{kNodeDirectory} + "/";
  std::string missing = given.starts_with(inside) ? given.substr(inside.size()) : given;
  if (missing.starts_with('/')) return;
  if (creates) missing = fs::path{missing}.parent_path().native() + "/";
  std::error_code any_text;
  const fs::path name = fs::path{missing}.lexically_normal();
  const fs::path beside = here_.real(std::string{HereAlias::kName}) / name;
  if (!(missing.ends_with('/') ? fs::is_directory(beside, any_text) : fs::is_regular_file(beside, any_text)) ||
      fs::exists(directory() / name, any_text))
    return;
  call.warn("does not find " + name.native() +
            ", which is beside the scenario but not in the node's directory; if it needs that, add `copy: [" +
            name.native() + "]`, or `copy: .` for the whole project");
}

}  // namespace tools::program
