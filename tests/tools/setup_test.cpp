// tools/setup.sh and tools/run, in a folder without sources. Nothing is built or installed.
#include <catch2/catch.hpp>

#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"

using tests::has;

namespace {

struct Project {
  tests::Folder folder;

  explicit Project(const std::string& name) : folder{name} {
    for (const char* needed : {"tools", "bin", "build/release"})
      std::filesystem::create_directories(folder.path / needed);
    for (const char* script : {"tools/run", "tools/setup.sh", "tools/test"})
      std::filesystem::copy_file(std::filesystem::path(SOURCE_DIR) / script, folder.path / script);
    folder.write("build/release/build.ninja", "");
    add_program("apt-get", "exit 1");
    add_program("cmake", "echo \"$*\" >>calls; [[ $1 != --preset ]] || mkdir -p new; [[ $1 != --build ]]");
  }
  // The exit code of a command whose PATH is that of ordinary users on Debian.
  [[nodiscard]] int call(const std::string& command) const {
    const std::string all = "cd " + folder.path.string() + " && PATH=$PWD/bin:/usr/local/bin:/usr/bin:/bin " + command;
    return WEXITSTATUS(std::system((all + " >out 2>err").c_str()));
  }
  // As the first build leaves it. `first`: what its program does; `setup`: what tools/setup.sh does.
  void add_launcher(const std::string& first, const std::string& setup) const {
    std::filesystem::copy_file(SOURCE_DIR "/tools/cli/first/launcher", folder.path / "bin/bellwether");
    folder.write("bin/CMakeCache.txt", "bellwether_SOURCE_DIR:STATIC=" + folder.path.string() + "\n");
    folder.write("tools/setup.sh", "#!/usr/bin/env bash\n" + setup + "\n");
    add_program("bellwether-first", first);
    add_program("whole", "echo whole \"$@\"; exit 1");
  }
  // The exit code of a command on a system with only the basic tools, and those in bin/.
  [[nodiscard]] int call_without_apt(const std::string& command) const {
    std::filesystem::remove(folder.path / "bin/apt-get");
    return call("ln -sf $(which bash dirname readlink realpath sed uname) bin && PATH=$PWD/bin " + command);
  }
  void add_program(const std::string& name, const std::string& does) const {
    folder.write("bin/" + name, "#!/usr/bin/env bash\n" + does + "\n");
    std::filesystem::permissions(folder.path / "bin" / name, std::filesystem::perms::owner_all);
  }
};

}  // namespace

TEST_CASE("setup: a program that is only in root's PATH is not missing") {
  const Project project("setup_path");
  CHECK(project.call("bash -c 'source tools/setup.sh; missing_programs ldconfig no-such-program'") == 0);
  CHECK(project.folder.read("out") == "no-such-program\n");
}

TEST_CASE("setup: a folder that is not there yet is configured") {
  const Project project("setup_folder");
  static_cast<void>(project.call("tools/setup.sh new"));
  INFO(project.folder.read("err"));
  CHECK(has(project.folder.read("calls"), "--preset release -B " + (project.folder.path / "new").string() + " "));
}

TEST_CASE("setup: another system is told at once that Linux is needed") {
  const Project project("setup_system");
  project.add_program("uname", "echo Darwin");
  project.folder.write("bash3", "enable -n mapfile\n");
  for (const std::string script : {"tools/run any.yaml", "tools/test", "tools/setup.sh"}) {
    CHECK(project.call("BASH_ENV=bash3 " + script) == 2);
    CHECK(project.folder.read("err").starts_with("bellwether needs Linux, and this is Darwin."));
  }
}

TEST_CASE("setup: all that is too old is named, with the version that is needed") {
  const Project project("setup_versions");
  project.add_program("cmake", "echo cmake version 3.22.1");
  project.add_program("old-g++", "exec g++ -U__GNUC__ -D__GNUC__=9 \"$@\"");
  CHECK(project.call("CXX=old-g++ tools/setup.sh new") == 2);
  CHECK(has(project.folder.read("err"), "needs CMake 3.25 or later, and found 3.22.1."));
  CHECK(has(project.folder.read("err"), "needs g++ 12 or later, and found 9."));
  project.add_program("cmake", "echo cmake version 4.3.0");
  CHECK(project.call("CXX='g++ -D__clang_major__=14' tools/setup.sh new") == 2);
  CHECK(project.folder.read("err").starts_with("bellwether needs clang 16 or later, and found 14."));
}

TEST_CASE("setup: the packages for dnf and pacman are named in one round") {
  const Project fedora("setup_dnf"), arch("setup_pacman");
  fedora.add_program("dnf", "exit 1");
  CHECK(fedora.call_without_apt("CXX= tools/run any.yaml") == 2);
  CHECK(has(fedora.folder.read("err"),
            ": dnf install gcc-c++ ninja-build yaml-cpp-devel json-devel cli11-devel zlib-devel\n"));
  arch.add_program("pacman", "exit 1");
  arch.add_program("g++", "sed -n '/^missing.*nlohmann/p'");
  CHECK(arch.call_without_apt("CXX= tools/run any.yaml") == 2);
  CHECK(has(arch.folder.read("err"), ": pacman -S --needed ninja nlohmann-json\n"));
}

TEST_CASE("setup: CXX may have a launcher and flags") {
  const Project project("setup_launcher");
  project.add_program("ccache", "exec \"$@\"");
  static_cast<void>(project.call("CXX='ccache g++ -pipe' tools/setup.sh new"));
  INFO(project.folder.read("err"));
  CHECK(has(project.folder.read("calls"), " -DCMAKE_CXX_COMPILER=ccache;g++;-pipe\n"));
}

TEST_CASE("tools/run: a build that fails is no run that fails") {
  const Project project("setup_exit");
  CHECK(project.call("tools/run any.yaml") == 2);
  CHECK(has(project.folder.read("calls"), "--build "));
}

TEST_CASE("launcher: a command of the first build gets its input, and builds nothing") {
  const Project project("launcher_first");
  project.add_launcher("cat; echo \"$2\"; exit 1", "echo built >&2");
  CHECK(project.call("sh -c 'echo input | bellwether run \"a b\"'") == 1);
  CHECK(project.folder.read("out") == "input\na b\n");
  CHECK(project.folder.read("err").empty());
}

TEST_CASE("launcher: another command builds the whole program, and starts that") {
  const Project project("launcher_whole");
  project.add_launcher("exit 75", "mv \"$1/whole\" \"$1/bellwether\"");
  CHECK(project.call("bellwether fuzz --runs 1") == 1);
  CHECK(project.folder.read("out") == "whole fuzz --runs 1\n");
}

TEST_CASE("launcher: a build that fails says how to try again") {
  const Project project("launcher_fails");
  project.add_launcher("exit 75", "exit 1");
  CHECK(project.call("bellwether fuzz") == 2);
  CHECK(has(project.folder.read("err"), "tools/setup.sh"));
}

TEST_CASE("launcher: a signal reaches the program, whose exit code counts") {
  const Project project("launcher_signal");
  project.add_launcher("trap 'exit 130' TERM; kill $PPID; for _ in {1..100}; do sleep 0.1; done", "exit 1");
  CHECK(project.call("bellwether run") == 130);
}
