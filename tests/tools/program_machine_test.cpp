// What programs under virtual time find on their machine: variables, files that others or earlier runs have left, and
// how long a look at something takes.
#include <catch2/catch.hpp>
#include <cstdlib>

#include "tests/tools/programs.hpp"
#include "tests/tools/virtual_program.hpp"

namespace {

using tests::can_run;
using tests::CompiledProgram;
using tests::Lines;
using tests::ms;
using tests::Program;
using tests::texts;

}  // namespace

TEST_CASE("a program gets all variables but those of the session", "[programs]") {
  if (!can_run("sh")) return;
  const Program program("sh", "echo $BELLWETHER_TEST $TZ $TMPDIR $SSH_TTY $LC_ALL");
  setenv("BELLWETHER_TEST", "passed on", 1);
  setenv("SSH_TTY", "/dev/pts/7", 1);
  const Lines lines = program.run(ms(100));
  unsetenv("SSH_TTY");
  unsetenv("BELLWETHER_TEST");
  CHECK(texts(lines) == std::vector<std::string>{"passed on UTC ."});
}

TEST_CASE("a run of a Java program does not depend on earlier ones", "[programs]") {
  if (!tests::can_run("javac")) return;
  Program program("java", "");
  program.folder.write("Node.java", R"(
public class Node {
  public static void main(String[] arguments) throws Exception {
    for (int i = 0; i < 3; ++i) {
      Thread.sleep(100);
      System.out.println(System.nanoTime() + " " + Math.random());
    }
    Thread.sleep(1_000_000);
  }
}
)");
  program.command = {"java", "-XX:TieredStopAtLevel=1", program.folder.path / "Node.java"};
  const Lines first = program.run(ms(2'000));
  CHECK(first.size() == 3);
  CHECK(program.run(ms(2'000)) == first);
}

TEST_CASE("a program that measures more and more work until it takes some time gets on", "[programs]") {
  if (!can_run("g++")) return;
  const CompiledProgram program(R"(
#include <chrono>
#include <iostream>
int main() {
  using Clock = std::chrono::steady_clock;
  volatile int work = 0;
  int steps = 1;
  for (std::chrono::nanoseconds time{}; time < std::chrono::microseconds(1) && steps < 1000; steps *= 2) {
    const auto begin = Clock::now();
    for (int i = 0; i < steps; ++i) work = work + 1;
    time = Clock::now() - begin;
  }
  std::cout << steps << std::endl;
}
)");
  CHECK(texts(program.run(ms(1))) == std::vector<std::string>{"2"});
}

TEST_CASE("a program that looks again and again for what is not there gets on", "[programs]") {
  if (!can_run("g++")) return;
  const std::string look = GENERATE(
      "read(0, &byte, 1) < 0", "recv(ends[0], &byte, 1, MSG_DONTWAIT) < 0", "waitpid(child, nullptr, WNOHANG) == 0",
      "waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG) == 0 && info.si_pid == 0",
      "poll(&input, 1, 0) == 0");
  CAPTURE(look);
  const CompiledProgram program(R"(
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include <iostream>
int main() {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0) return 1;
  const pid_t child = fork();
  if (child == 0) return usleep(1000000), write(ends[1], "x", 1) != 1;
  fcntl(0, F_SETFL, O_NONBLOCK);
  [[maybe_unused]] char byte = 0;
  [[maybe_unused]] siginfo_t info{};
  [[maybe_unused]] pollfd input{0, POLLIN, 0};
  int looks = 0;
  while (looks < 2000 && )" + look +
                                R"() ++looks;
  std::cout << (looks < 1000 ? "found" : "looked in vain") << std::endl;
}
)");
  const Lines lines = program.run(ms(2'000), {{ms(1'000), "x"}});
  REQUIRE(texts(lines) == std::vector<std::string>{"found"});
  CHECK(lines[0].at - ms(1'000) < core::Duration::ms(5));
}
