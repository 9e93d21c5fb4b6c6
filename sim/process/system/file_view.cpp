#include "sim/process/system/file_view.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "core/base/digest.hpp"
#include "sim/process/disk/disk_layer.hpp"
#include "sim/process/system/process_files.hpp"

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

FileView::Entry entry_at(const std::string& real) {
  struct stat about {};
  if (lstat(real.c_str(), &about) != 0) return {real};
  std::error_code removed;
  return {real, about.st_mode, S_ISLNK(about.st_mode) ? fs::read_symlink(real, removed).native() : ""};
}

void add_names(const std::string& directory, std::set<std::string>& names) {
  std::error_code missing;
  for (const auto& entry : fs::directory_iterator{directory, missing}) names.insert(entry.path().filename());
}

}  // namespace

FileView::FileView(NodeDirectory& directory, const std::string& here, const HostFacts& host)
    : node_{directory},
      directory_{directory.path()},
      run_{fs::path{directory_}.parent_path()},
      copies_{directory.copies().root()},
      generated_{directory.hidden() / "generated"},
      here_{here},
      host_{host} {}

FileView::Entry FileView::find(const Call& call, const std::string& shown) {
  if (is_within(shown, kNodeDirectory)) return entry_at(directory_ + shown.substr(kNodeDirectory.size()));
  const std::string path = here_.real(shown);
  // The scenario itself may lie in /dev/shm.
  const bool is_scenario = HereAlias::covers(shown) && is_within(path, "/dev/shm");
  if (node_.copies().has(path))
    if (Entry copy = entry_at(copies_ + path); copy.mode != 0 || !is_scenario) return copy;
  if (is_of_kernel(path) || path.starts_with("/etc/")) {
    if (auto file = generate(call, path))
      return {generated_ + path, file->mode, std::move(file->text), std::move(file->nameless)};
    if (is_of_kernel(path)) return {generated_ + path};
  }
  if (is_own(path) || (is_hidden_device(path) && !is_scenario)) return {generated_ + path};
  const auto [known, fresh] = shared_.try_emplace(path);
  if (fresh) known->second = entry_at(path);
  return known->second;
}

std::optional<GeneratedFile> FileView::generate(const Call& call, const std::string& shown) {
  if (auto file = process_file(call, shown)) return file;
  std::optional<GeneratedFile> file = fixed_file(shown, call, host_);
  if (shown != "/proc") return file;
  file->names.insert("self");
  file->names.insert("1");
  for (const Process* const one : call.machine.threads.processes()) file->names.insert(std::to_string(one->shown_id));
  return file;
}

void FileView::use(const Call& call, const std::string& shown, const Entry& entry) {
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

void FileView::write(const Entry& entry) {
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

long FileView::make_private(const Call& call, const std::string& shown, Entry& entry) {
  const std::string path = here_.real(shown);
  const bool opens = open_flags(call) != 0;
  if (entry.mode != 0 && call.thread.row->steps.disk == &DiskLayer::create && call.roles().find(Role::changed_link) < 0)
    return -EEXIST;
  if (shown == kNodeDirectory && call.roles().find(Role::name) >= 0) return -EBUSY;
  if (is_in_directory(entry.real) || is_within(entry.real, copies_)) return 0;
  if (opens && (S_ISCHR(entry.mode) || S_ISDIR(entry.mode) || is_within(entry.real, "/proc"))) return 0;
  if (is_of_kernel(path)) return opens && (entry.mode & S_IWUSR) != 0 ? 0 : -EACCES;
  if (is_within(path, "/dev") || is_own(path)) return -EACCES;
  if (entry.mode == 0 && call.thread.row->steps.disk == &DiskLayer::remove) return -ENOENT;
  if (S_ISDIR(entry.mode)) return -EROFS;
  copies_in(fs::path{path}.parent_path());
  std::error_code ignored;  // the call will fail
  if (S_ISREG(entry.mode) || S_ISLNK(entry.mode))
    fs::copy(entry.real, copies_ + path, fs::copy_options::copy_symlinks, ignored);
  node_.copies().add(path);
  node_.on_created(copies_ + path, call.machine.clock.date());
  entry = entry_at(copies_ + path);
  return 0;
}

std::string FileView::copies_in(const std::string& real) {
  std::error_code ignored;  // the call will fail
  fs::create_directories(copies_ + real, ignored);
  return copies_ + real;
}

std::optional<std::set<std::string>> FileView::names_in(const Call& call, const std::string& real) {
  if (is_within(real, generated_)) return generate(call, shown(real)).value_or(GeneratedFile{}).names;
  if (real == "/dev") return std::set<std::string>{kDevices.begin(), kDevices.end()};
  std::set<std::string> names;
  if (real == "/") names.emplace(kNodeDirectory.substr(1));
  if (!is_own(real)) {
    add_names(copies_ + real, names);
    if (is_temporary(shown(real)) && !has_used_file_in(real)) return names;
    if (shown(real) == real && names.empty() && !is_temporary(real)) return std::nullopt;
  }
  add_names(real, names);
  if (real == fs::path{run_}.parent_path())  // where other runs come and go
    std::erase_if(names, [](const std::string& name) { return name.starts_with("bellwether-"); });
  return names;
}

// Then its neighbours may matter too, as the modules beside a script do.
bool FileView::has_used_file_in(const std::string& directory) const {
  return std::ranges::any_of(shared_, [&](const auto& one) {
    return S_ISREG(one.second.mode) && one.first.rfind('/') == directory.size() && one.first.starts_with(directory);
  });
}

std::string FileView::shown(const std::string& real) {
  if (is_in_directory(real)) return std::string{kNodeDirectory} + real.substr(directory_.size());
  for (const std::string* root : {&copies_, &generated_})
    if (is_within(real, *root)) return here_.shown(real.substr(root->size()));
  for (const std::string_view kind : {"pipe:[", "socket:["})
    if (real.starts_with(kind))
      return std::string{kind} + std::to_string(number_of(std::strtoul(&real[kind.size()], nullptr, 10))) + "]";
  return here_.shown(real);
}

std::string FileView::executable(const std::string& shown) {
  if (is_within(shown, kNodeDirectory)) return directory_ + shown.substr(kNodeDirectory.size());
  if (!HereAlias::covers(shown)) return shown;
  const std::string normal = fs::path{shown}.lexically_normal();
  here_.use(normal);
  return here_.real(normal);
}

std::uint32_t FileView::number_of(ino_t real) {
  constexpr std::uint32_t kFirst = 10'000;
  return numbers_.try_emplace(real, kFirst + numbers_.size()).first->second;
}

bool FileView::is_shared(const std::string& real) const {
  return real.starts_with('/') && !is_own(real) && !real.starts_with("/memfd:") && !is_within(real, "/proc");
}

std::uint64_t FileView::unique() const {
  core::Hasher hasher;
  hasher.text(directory_);
  return hasher.digest().low;
}

void FileView::advise_on_missing(const Call& call, const std::string& given) const {
  std::error_code any_text;
  const fs::path name = fs::path{given}.lexically_normal();
  const fs::path beside = here_.real(std::string{HereAlias::kName}) / name;
  if (!(given.ends_with('/') ? fs::is_directory(beside, any_text) : fs::is_regular_file(beside, any_text)) ||
      fs::exists(directory_ / name, any_text))
    return;
  call.warn("does not find " + name.native() +
            ", which is beside the scenario but not in the node's directory; if it needs that, add `copy: [" +
            name.native() + "]`, or `copy: .` for the whole project");
}

}  // namespace tools::program
