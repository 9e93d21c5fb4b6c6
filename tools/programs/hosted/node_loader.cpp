#include "tools/programs/hosted/node_loader.hpp"

#include <dlfcn.h>
#include <fcntl.h>
#include <link.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <filesystem>
#include <map>
#include <optional>
#include <sstream>

#include "core/base/bad_input.hpp"
#include "sim/process/computer/computers.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/text/group_text.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/file_bytes.hpp"
#include "tools/programs/hosted/loaded_library.hpp"
#include "tools/programs/hosted/node_environment.hpp"
#include "tools/programs/hosted/own_symbols.hpp"
#include "tools/programs/hosted/sanitizer.hpp"
#include "tools/programs/hosted/unsimulated_imports.hpp"
#include "tools/programs/hosted/watched_libraries.hpp"

namespace tools {
namespace {

constexpr const char* kSanitizerInit = "__asan_init";

std::map<std::string, LoadedNode> loaded_nodes;  // by path
std::set<std::string> unique_symbols;
std::map<std::string, std::string> loaded_libraries;  // the paths of those that nodes link to, by name

// A temporary file. It lies beside the original if it can, where $ORIGIN leads to the same libraries.
class ChangedCopy {
 public:
  ChangedCopy(const std::filesystem::path& original, const std::string& image) {
    const std::string name = original.filename().native() + "-XXXXXX";
    if (!create(original.parent_path() / name, image) && !create(std::filesystem::temp_directory_path() / name, image))
      throw BadInput(original.native() + " must be copied to be loaded, but " + path_ +
                     " cannot be written; set TMPDIR");
  }
  ~ChangedCopy() { unlink(path_.c_str()); }
  ChangedCopy(const ChangedCopy&) = delete;
  ChangedCopy& operator=(const ChangedCopy&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  bool create(const std::string& pattern, const std::string& image) {
    path_ = pattern;
    const int file = mkostemp(path_.data(), O_CLOEXEC);
    if (file < 0) return false;
    const bool written = write(file, image.data(), image.size()) == std::ssize(image);
    close(file);
    if (!written) unlink(path_.c_str());
    return written;
  }

  std::string path_;
};

[[noreturn]] void refuse_second_library(const std::string& node, const std::string& needed, const std::string& loaded) {
  throw BadInput(node + " needs " + needed + ", but another node has loaded " + loaded +
                 "; link the library statically, or test the two in separate commands");
}

// The paths of all that the object needs, by name.
std::map<std::string, std::string> libraries_of(const std::string& path) {
  std::map<std::string, std::string> libraries;
  std::istringstream lines{run_command({"ldd", path}, std::filesystem::current_path(), [] {}).output};
  for (std::string line; std::getline(lines, line);) {  // "\tNAME => FILE (ADDRESS)"
    const std::size_t arrow = line.find(" => ");
    const std::size_t address = line.rfind(" (");
    if (arrow == std::string::npos || address == std::string::npos) continue;
    libraries[line.substr(0, arrow)] = line.substr(0, address).substr(arrow + std::strlen(" => "));
  }
  return libraries;
}

// A process has only one library of each name, wherever an object would look for it.
void require_same_libraries(const std::string& path, const std::string& image) {
  if (!has_library_path(image)) return;
  for (const auto& [name, file] : libraries_of(path)) {
    const std::string& first = loaded_libraries.try_emplace(name, file).first->second;
    if (first != file && bytes_of_file(first) != bytes_of_file(file)) refuse_second_library(path, file, first);
  }
}

// Of the object, and of the libraries that have come into the process with it. They follow it in the loader's list.
std::vector<std::string> warnings_on_imports(const std::string& path, void* object) {
  std::set<std::string> names;
  bool has_libcxx = false;
  for (const link_map* library = library_of(object); library != nullptr; library = library->l_next) {
    if (is_runtime_library(library->l_name)) continue;
    const std::string image = bytes_of_file(library->l_name);
    names.merge(unsimulated_imports(image));
    has_libcxx = has_libcxx || uses_libcxx(image);
  }
  std::vector<std::string> warnings;
  if (has_libcxx)
    warnings.push_back(path +
                       " uses libc++, which is not supported in a shared object: the simulator's process has "
                       "libstdc++, and exceptions of a correct node may crash it. Build it without -stdlib=libc++, or "
                       "as a program, without -shared");
  if (!names.empty())
    warnings.push_back(path + " imports " + list_text({names.begin(), names.end()}) +
                       ", which a shared object gets from the real machine. If a node calls that, its runs may not be "
                       "repeatable; then build it as a program, without -shared");
  return warnings;
}

// The constructors of global variables run while an object is loaded, so a child process tries that first. Returns
// what happened to it; empty: it has survived.
std::string trial_load(const std::string& path) {
  constexpr int kSurvived = 111;
  constexpr unsigned kMostSeconds = 10;
  const pid_t child = fork();
  if (child == 0) {
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGALRM}) std::signal(signal, SIG_DFL);
    for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(open("/dev/null", O_RDWR), stream);
    close_range(STDERR_FILENO + 1, ~0U, 0);
    on_exit([](int code, void* /*unused*/) { _exit(code); }, nullptr);  // before the parent's destructors
    alarm(kMostSeconds);
    dlopen(path.c_str(), RTLD_NOW);
    _exit(kSurvived);
  }
  int status = 0;
  if (child < 0 || TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0) return "";
  if (WIFEXITED(status))
    return WEXITSTATUS(status) == kSurvived ? "" : "exits with code " + std::to_string(WEXITSTATUS(status));
  if (WTERMSIG(status) == SIGALRM) return "hangs";
  return std::string{"crashes ("} + strsignal(WTERMSIG(status)) + ")";
}

constexpr std::string_view kClangFlags =
    "-shared-libsan -Wl,-rpath,$(dirname $(clang++ -print-file-name=libclang_rt.asan-x86_64.so))";

std::string advice_on_load(const std::string& error) {
  const auto names = [&](const char* part) { return error.find(part) != std::string::npos; };
  if (names("__tsan_") || names("__msan_") || names("tsan.so") || names("libclang_rt.tsan"))
    return "a shared object cannot have this sanitizer; build it as a program, without -shared";
  if (names("__ubsan_") || names("libclang_rt."))
    return "link with -fsanitize=undefined, and with clang also with " + std::string{kClangFlags};
  return "build it with c++ -std=c++20 -shared -fPIC";
}

LoadedNode load_anew(const std::string& path) {
  std::string image = bytes_of_file(path);
  require_same_libraries(path, image);
  std::optional<ChangedCopy> copy;
  if (bind_to_own_symbols(image, unique_symbols)) copy.emplace(path, image);
  const std::string& file = copy ? copy->path() : path;
  NodeEnvironment of_constructors{0};
  const InEnvironment inside{of_constructors};
  if (const std::string end = trial_load(file); !end.empty())
    throw BadInput(path + " " + end +
                   " while it is loaded; check the constructors of its global variables, or build it as a program, "
                   "without -shared, to see its output");
  void* const object = dlopen(file.c_str(), RTLD_NOW);
  if (object == nullptr) {
    const std::string error = sim::replaced(dlerror(), file, path);
    throw BadInput(error + "; " + advice_on_load(error));
  }
  void* const entry = dlsym(object, "bellwether_node_1");
  if (entry == nullptr) throw BadInput(path + " has no node; end its source with BELLWETHER_NODE(YourClass, ...)");
  watch_as_node(object, path);
  if (has_sanitizer_runtime()) catch_sanitizer_reports();
  void* const monitor = dlsym(object, "bellwether_monitor_1");
  return {reinterpret_cast<const bellwether::abi::Entry* (*)()>(entry)(),
          monitor == nullptr ? nullptr : reinterpret_cast<const bellwether::abi::MonitorEntry* (*)()>(monitor)(),
          object, warnings_on_imports(path, object)};
}

}  // namespace

const LoadedNode& load_node(const std::string& path) {
  const LoaderLock lock;
  if (!loaded_nodes.contains(path)) loaded_nodes.emplace(path, load_anew(path));
  return loaded_nodes.at(path);
}

// Its own code may be without the sanitizer, and only a library of it with.
std::string sanitizer_runtime_of(const std::string& path) {
  const std::string image = bytes_of_file(path);
  const bool is_sanitized = imports_of(image).contains(kSanitizerInit);
  if (!is_sanitized && !has_library_path(image)) return "";
  for (const auto& [name, file] : libraries_of(path))
    if (is_sanitizer_runtime(file) && name.find("asan") != std::string::npos) return file;
  if (!is_sanitized) return "";
  throw BadInput(path +
                 " is built with AddressSanitizer, but its library is not found; link with -fsanitize=address, and "
                 "with clang also with " +
                 std::string{kClangFlags});
}

}  // namespace tools
