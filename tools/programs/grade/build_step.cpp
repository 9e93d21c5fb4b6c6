#include "tools/programs/grade/build_step.hpp"

#include "sim/scenario/units.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/grade/child_process.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/remove_tree.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// $1 is the new HOME, $2 the build. Tools that are told no other place keep their caches in HOME; Java does not look at
// that variable. Go fills its own cache from the modules that the user has downloaded, so it needs no network for them.
constexpr const char* kBuildScript = R"sh(
if command -v go > /dev/null; then
  export GOPROXY="file://$(go env GOMODCACHE)/cache/download,$(go env GOPROXY)" GOPATH="$1/.cache/go:$(go env GOPATH)"
  export GOMODCACHE="$1/.cache/go/pkg/mod" GOCACHE="$1/.cache/go-build" GOTMPDIR="$TMPDIR"
fi 2> /dev/null
export HOME="$1" npm_config_cache="$1/.npm"
export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS \"-Duser.home=$1\" \"-Djava.io.tmpdir=$TMPDIR\""
unset XDG_CACHE_HOME XDG_RUNTIME_DIR CARGO_HOME CARGO_TARGET_DIR CCACHE_DIR GRADLE_USER_HOME
exec /bin/sh -c "$2"
)sh";

// Links to the user's files, settings and compilers. Other hidden folders are left out: tools keep their caches there,
// and a shared cache would let one build spoil another.
void furnish_home(const fs::path& home) {
  const fs::path real{environment_variable("HOME")};
  fs::create_directories(home);
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator{real, ignored})
    if (!entry.path().filename().native().starts_with('.') || !entry.is_directory(ignored))
      fs::create_symlink(entry.path(), home / entry.path().filename());
  for (const char* name : {".config", ".local", ".asdf", ".rustup", ".cargo/bin", ".cargo/config.toml", ".cargo/env",
                           ".m2/settings.xml", ".gradle/gradle.properties", ".gradle/init.d"}) {
    if (real.empty() || !fs::exists(real / name, ignored)) continue;
    fs::create_directories((home / name).parent_path());
    fs::create_symlink(real / name, home / name);
  }
}

// Each start of Java repeats the variable.
void erase_java_options(std::string& output) {
  for (std::size_t at = 0; (at = output.find("Picked up JAVA_TOOL_OPTIONS:", at)) != std::string::npos;)
    output.erase(at, std::min(output.find('\n', at), output.size() - 1) + 1 - at);
}

}  // namespace

void run_build(const Rubric& rubric, const fs::path& folder, const fs::path& scratch) {
  const fs::path home = scratch / "home", temporary = scratch / "tmp";
  furnish_home(home);
  fs::create_directories(temporary);
  ChildEnd end = run_child({.words = {"/bin/sh", "-c", kBuildScript, "sh", home, rubric.build},
                            .variables = {"TMPDIR=" + temporary.string()},
                            .folder = folder},
                           rubric.build_timeout);
  remove_tree(temporary);
  remove_tree(home / ".cache");  // the rest stays, since a class path may lead there
  if (end.by_itself && end.status == 0) return;
  erase_java_options(end.output);
  throw NotStarted("`" + rubric.build +
                   (end.by_itself ? "` failed" : "` took more than " + sim::show(rubric.build_timeout)) +
                   last_words(end));
}

}  // namespace tools
