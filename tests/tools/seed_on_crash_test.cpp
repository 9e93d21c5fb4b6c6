#include "tools/search/fuzz/seed_on_crash.hpp"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <csignal>
#include <stdexcept>
#include <string>
#include <tuple>

namespace {

struct Ended {
  int status = 0;
  std::string printed;
};

Ended in_child(const auto& work) {
  std::array<int, 2> ends{};
  REQUIRE(pipe(ends.data()) == 0);
  const pid_t child = fork();
  if (child == 0) {
    const rlimit no_core{};
    setrlimit(RLIMIT_CORE, &no_core);
    dup2(ends[1], STDERR_FILENO);
    std::ignore = std::signal(SIGSEGV, SIG_DFL);  // in place of Catch2's handler
    work();
    _exit(0);
  }
  close(ends[1]);
  Ended ended;
  for (char byte = 0; read(ends[0], &byte, 1) == 1;) ended.printed += byte;
  close(ends[0]);
  waitpid(child, &ended.status, 0);
  return ended;
}

}  // namespace

TEST_CASE("a crash in a run names its seed, and still ends the process") {
  const Ended ended = in_child([] {
    const tools::SeedOnCrash note{4711};
    std::ignore = raise(SIGSEGV);
  });
  CHECK_THAT(ended.printed, Catch::Contains("seed 4711") && Catch::Contains("--seed 4711 --runs 1"));
  CHECK((WIFSIGNALED(ended.status) && WTERMSIG(ended.status) == SIGSEGV));
}

TEST_CASE("an exception in a run names its seed, and a run that ends names none") {
  const Ended ended = in_child([] {
    { const tools::SeedOnCrash note{1}; }
    try {
      const tools::SeedOnCrash note{2};
      throw std::out_of_range("planted");
    } catch (const std::out_of_range&) {
      return;
    }
  });
  CHECK_THAT(ended.printed, Catch::Contains("seed 2") && !Catch::Contains("seed 1"));
}
