#include "tools/programs/hosted/node_loader.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <fstream>
#include <map>

#include "core/base/bad_input.hpp"
#include "core/base/text_input.hpp"
#include "sim/base/text/group_text.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/image_imports.hpp"
#include "tools/programs/hosted/loader_lock.hpp"
#include "tools/programs/hosted/node_environment.hpp"
#include "tools/programs/hosted/own_variables.hpp"
#include "tools/programs/hosted/refused_calls.hpp"
#include "tools/programs/hosted/sanitizer.hpp"
#include "tools/programs/hosted/unsimulated_imports.hpp"

namespace tools {
namespace {

constexpr const char* kSanitizerInit = "__asan_init";

// Of the object, and of the libraries that it links.
std::vector<std::string> warnings_on_imports(const LibraryFile& object) {
  const std::string& path = object.path;
  std::set<std::string> names;
  bool has_libcxx = false;
  for (const LibraryFile* library : with_needs(object)) {
    names.merge(unsimulated_imports(library->image));
    has_libcxx = has_libcxx || uses_libcxx(library->image);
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

constexpr int kSurvived = 111;

// The runs report a refused call, and the parent meets the same bad input.
[[noreturn]] void construct_and_exit(CopyPool& copies) {
  on_each_refusal([] { _exit(kSurvived); });
  try {
    OwnVariables variables{copies};
    NodeEnvironment environment{0};
    const InEnvironment inside{environment};
    const OwnVariables::InUse in_use{variables};
    const CoverageTurn turn{variables.copy().writes_coverage()};
    variables.construct();
    _exit(kSurvived);
  } catch (const BadInput&) {
    _exit(kSurvived);
  } catch (...) {
    std::abort();
  }
}

// A child process loads the object first, and runs the constructors of its global variables. Returns what happened to
// it; empty: it has survived.
std::string trial_load(CopyPool& copies) {
  constexpr unsigned kMostSeconds = 10;
  const pid_t child = fork();
  if (child == 0) {
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGALRM}) std::signal(signal, SIG_DFL);
    for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(open("/dev/null", O_RDWR), stream);
    close_range(STDERR_FILENO + 1, ~0U, 0);
    on_exit([](int code, void* /*unused*/) { _exit(code); }, nullptr);  // before the parent's destructors
    alarm(kMostSeconds);
    construct_and_exit(copies);
  }
  int status = 0;
  if (child < 0 || TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0) return "";
  if (WIFEXITED(status))
    return WEXITSTATUS(status) == kSurvived ? "" : "exits with code " + std::to_string(WEXITSTATUS(status));
  if (WTERMSIG(status) == SIGALRM) return "hangs";
  return std::string{"crashes ("} + strsignal(WTERMSIG(status)) + ")";
}

LoadedNode load_anew(const std::string& path) {
  auto copies = std::make_unique<CopyPool>(path);
  if (const std::string end = trial_load(*copies); !end.empty())
    throw BadInput(path + " " + end +
                   " while it is loaded; check the constructors of its global variables, or build it as a program, "
                   "without -shared, to see its output");
  const ObjectCopy& first = copies->take();
  copies->give_back(first);
  std::vector<std::string> warnings = warnings_on_imports(copies->object());
  return {copies.release(), first.monitor(), std::move(warnings)};
}

}  // namespace

const LoadedNode& load_node(const std::string& path) {
  static auto& loaded = *new std::map<std::string, LoadedNode>;  // by path; like the copies, it is never destroyed
  const LoaderLock lock;
  if (!loaded.contains(path)) loaded.emplace(path, load_anew(path));
  return loaded.at(path);
}

// Its own code may be without the sanitizer, and only a library of it with.
std::string sanitizer_runtime_of(const std::string& path) {
  const std::string image = core::read_all(std::ifstream{path});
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
