// Unmodified programs under virtual time. Each test writes its program, and runs it for some seconds of its clock.
#include "sim/programs/actor/virtual_process.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <csignal>
#include <cstdlib>
#include <thread>

#include "tests/tools/programs.hpp"
#include "tests/tools/virtual_program.hpp"

namespace {

using core::Duration;
using core::Instant;
using tests::can_run;
using tests::CompiledProgram;
using tests::Line;
using tests::Lines;
using tests::ms;
using tests::Program;
using tests::texts;

const std::string kThreads = R"(
import random, sys, threading, time
def work(name):
    for i in range(5):
        time.sleep(random.random() / 10)
        print(name, i, random.random(), time.time(), flush=True)
for name in "abc": threading.Thread(target=work, args=name).start()
for line in sys.stdin: print("got", line.strip(), time.monotonic(), hash(line), flush=True)
)";

}  // namespace

TEST_CASE("a program in Python gets lines and answers at once", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import queue, sys, threading
lines = queue.Queue()
threading.Thread(target=lambda: [lines.put(line) for line in sys.stdin], daemon=True).start()
while True: print("echo " + lines.get().strip(), flush=True)
)");
  const Lines expected = {{ms(5), "echo a"}, {ms(5), "echo b"}, {ms(700), "echo c"}};
  CHECK(program.run(ms(1'000), {{ms(5), "a"}, {ms(5), "b"}, {ms(700), "c"}}) == expected);
}

TEST_CASE("a program in Node.js has virtual timers and clocks", "[programs]") {
  if (!can_run("node")) return;
  const Program program("node", R"(
process.stdin.on('data', text => setTimeout(() => console.log(text.toString().trim(), Date.now()), 250));
)");
  const Lines lines = program.run(ms(1'000), {{ms(100), "a"}});
  REQUIRE(lines.size() == 1);
  CHECK(lines[0].text == "a 1700000000350");
  CHECK(lines[0].at - ms(350) < Duration::ms(1));
}

TEST_CASE("clocks agree with the time that run() is given, and sleeping takes none of ours", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import subprocess, time
for i in range(3):
    time.sleep(3600)
    print(round(time.time() - 1700000000, 1), round(time.monotonic() - 1000, 1), flush=True)
print(subprocess.check_output(["date", "+%s"], text=True), end="", flush=True)
)");
  const Lines lines = program.run(ms(11'000'000));
  CHECK(texts(lines) == std::vector<std::string>{"3600.0 3600.0", "7200.0 7200.0", "10800.0 10800.0", "1700010800"});
  for (const Line& line : lines)
    CHECK(line.at.ns / 3'600'000'000'000 == std::min<std::int64_t>(&line - &lines[0] + 1, 3));
}

TEST_CASE("threads, timers and random numbers are the same in each run", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", kThreads);
  const Lines input = {{ms(10), "x"}, {ms(200), "y"}};
  const Lines first = program.run(ms(1'000), input, 1);
  CHECK(first.size() == 17);
  CHECK(program.run(ms(1'000), input, 1) == first);
  CHECK(program.run(ms(1'000), input, 2) != first);
}

TEST_CASE("the first run of a Python program is like the others", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", "import module, time\nprint(time.monotonic_ns(), flush=True)\n");
  program.folder.write("module.py", "import heapq\n");
  const Lines first = program.run(ms(100));
  REQUIRE(first.size() == 1);
  CHECK(program.run(ms(100)) == first);
}

TEST_CASE("programs in several threads of the host do not disturb each other", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", kThreads);
  const Lines expected = program.run(ms(300));
  std::array<Lines, 3> lines;
  std::vector<std::thread> hosts;
  for (Lines& one : lines) hosts.emplace_back([&] { one = program.run(ms(300)); });
  for (std::thread& one : hosts) one.join();
  for (const Lines& one : lines) CHECK(one == expected);
}

TEST_CASE("random numbers of the standard library of C++ depend on the seed only", "[programs]") {
  if (!can_run("g++")) return;
  const CompiledProgram program(R"(
#include <iostream>
#include <random>
int main() { std::cout << std::random_device()() << std::endl; }
)");
  CHECK(program.run(ms(1)) == program.run(ms(1)));
  CHECK(program.run(ms(1)) != program.run(ms(1), {}, 2));
}

TEST_CASE("a program that polls the clock or its input gets on", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import select, sys, time
while time.time() < 1700000000.05: pass
print("clock", flush=True)
while not select.select([sys.stdin], [], [], 0)[0]: pass
print(sys.stdin.readline().strip(), flush=True)
)");
  const Lines lines = program.run(ms(300), {{ms(200), "input"}});
  CHECK(texts(lines) == std::vector<std::string>{"clock", "input"});
  CHECK(lines.at(0).at - ms(50) < Duration::ms(2));
  CHECK(lines.at(1).at - ms(200) < Duration::ms(2));
}

TEST_CASE("a thread that always finds input does not keep others from their work", "[programs]") {
  if (!can_run("g++")) return;
  const CompiledProgram program(R"(
#include <poll.h>
#include <unistd.h>
#include <atomic>
#include <cstdio>
#include <thread>
std::atomic<int> left{3};
void work() {
  for (int i = 0; i < 5000; ++i) getppid();
  --left;
}
int main() {
  int ends[2];
  if (pipe(ends) != 0 || write(ends[1], "x", 1) != 1) return 1;
  std::thread workers[] = {std::thread(work), std::thread(work), std::thread(work)};
  pollfd input{ends[0], POLLIN, 0};
  for (int looks = 0; left > 0 && looks < 100000; ++looks) poll(&input, 1, 0);
  puts(left == 0 ? "done" : "starved");
  fflush(stdout);
  for (std::thread& one : workers) one.join();
}
)");
  CHECK(texts(program.run(ms(1'000))) == std::vector<std::string>{"done"});
}

TEST_CASE("a thread that looks at the clock all the time keeps no other from waking up", "[programs]") {
  if (!can_run("g++")) return;
  const CompiledProgram program(R"(
#include <atomic>
#include <chrono>
#include <iostream>
#include <thread>
std::atomic<int> left{2};
int main() {
  std::thread sleeper([] { std::this_thread::sleep_for(std::chrono::milliseconds(10)); --left; });
  std::thread reader([] { std::cin.get(); --left; });
  while (left > 0) std::chrono::steady_clock::now();
  sleeper.join();
  reader.join();
  std::cout << "done" << std::endl;
}
)");
  const Lines lines = program.run(ms(1'000), {{ms(20), "x"}});
  REQUIRE(texts(lines) == std::vector<std::string>{"done"});
  CHECK(lines[0].at - ms(20) < Duration::ms(2));
}

TEST_CASE("a signal reaches a thread that was about to wait", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import signal, time
signal.signal(signal.SIGALRM, lambda *_: print("alarm", flush=True))
for i in range(20):
    signal.setitimer(signal.ITIMER_REAL, 0.0001 + i * 1e-7)
    end = time.monotonic() + 0.0001
    while time.monotonic() < end: pass
    time.sleep(1)
)");
  const Lines lines = program.run(ms(25'000));
  REQUIRE(lines.size() == 20);
  for (std::size_t i = 0; i < lines.size(); ++i)
    CHECK(lines[i].at - ms(1'000 * static_cast<std::int64_t>(i)) < Duration::ms(100));
}

TEST_CASE("the end of a program is reported with its last output", "[programs]") {
  if (!can_run("sh")) return;
  const Program program("sh", "echo out; printf rest; echo problem >&2; exit 3");
  tools::VirtualProcess process(program.options());
  CHECK_FALSE(process.ended());
  CHECK(texts(Program::run(process, ms(1))) == std::vector<std::string>{"out", "rest"});
  REQUIRE(process.ended());
  CHECK(process.ended()->code == 3);
  CHECK(process.next_wakeup() == Instant::never());
  const auto log = process.take_log();
  REQUIRE(log.size() == 1);
  CHECK(log[0].text == "problem");
  CHECK(log[0].at < ms(1));
}

TEST_CASE("a crash is reported with its signal", "[programs]") {
  if (!can_run("sh")) return;
  const Program program("sh", "kill -SEGV $$");
  tools::VirtualProcess process(program.options());
  CHECK(Program::run(process, ms(1)).empty());
  REQUIRE(process.ended());
  CHECK(process.ended()->signal == SIGSEGV);
}

TEST_CASE("children and signals have virtual time too", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import os, signal, time
child = os.fork()
if child == 0:
    time.sleep(0.2)
    os._exit(7)
print(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), flush=True)
signal.signal(signal.SIGALRM, lambda *_: print("alarm", flush=True))
signal.setitimer(signal.ITIMER_REAL, 0.1, 0.1)
time.sleep(0.25)
)");
  const Lines lines = program.run(ms(1'000));
  CHECK(texts(lines) == std::vector<std::string>{"7", "alarm", "alarm"});
  for (std::size_t i = 0; i < lines.size(); ++i)
    CHECK(lines[i].at - ms(200 + 100 * static_cast<std::int64_t>(i)) < Duration::ms(10));
}

TEST_CASE("a thread that waits in a loop lets the others run, and its author is warned", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import threading, time
done = False
def finish():
    global done
    time.sleep(0.1)
    done = True
threading.Thread(target=finish).start()
while not done: pass
print("done", flush=True)
)");
  tools::VirtualProcess process(program.options());
  CHECK(texts(Program::run(process, ms(1'000))) == std::vector<std::string>{"done"});
  REQUIRE(process.warnings().size() == 1);
  CHECK(process.warnings()[0].starts_with("n1 idles in a loop without a sleep"));
}

TEST_CASE("a program that computes for ever does not hold up the run", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", "n = 0\nwhile True: n += 1");
  tools::VirtualProcess process(program.options());
  int runs = 0;
  for (Instant now; now < ms(60'000); now = process.next_wakeup(), ++runs) process.run(now);
  CHECK(runs < 30);
  CHECK(process.warnings().at(0).starts_with("n1 computes without ever waiting"));
}

TEST_CASE("a line without its end is told, but not the silence of a program that has ended", "[programs]") {
  if (!can_run("sh")) return;
  const auto warnings = [](const std::string& source) {
    const Program program("sh", source);
    tools::VirtualProcess process(program.options());
    Program::run(process, ms(10), {{ms(1), "x"}});
    return process.warnings();
  };
  REQUIRE(warnings("read line; printf '{\"src\"'; read line").size() == 1);
  CHECK(warnings("read line; printf '{\"src\"'; read line")[0].ends_with(
      "without a line end, so nobody gets it: {\"src\""));
  CHECK(warnings("read line; exit 1").empty());
}

TEST_CASE("a program that prints a line without end is stopped, and its author is told why", "[programs]") {
  if (!can_run("python3")) return;
  const Program program("python3", R"(
import os, time
os.write(1, b"hello\n")
for i in range(20): os.write(1, b"x" * (1 << 20))
time.sleep(1)
)");
  tools::VirtualProcess process(program.options());
  CHECK(texts(Program::run(process, ms(10))) == std::vector<std::string>{"hello"});
  REQUIRE(process.ended());
  CHECK(process.ended()->reason.find("16 MB without a line end") != std::string::npos);
}

TEST_CASE("a program that never flushes its stdout is told so", "[programs]") {
  if (!can_run("python3")) return;
  unsetenv("PYTHONUNBUFFERED");  // it would flush
  const Program program("python3", "import sys\nfor line in sys.stdin: print(line)\n");
  tools::VirtualProcess process(program.options());
  CHECK(Program::run(process, ms(10), {{ms(1), "x"}}).empty());
  REQUIRE(process.warnings().size() == 1);
  CHECK(process.warnings()[0].find("flush") != std::string::npos);
}

TEST_CASE("what cannot be started is explained", "[programs]") {
  if (!can_run("sh")) return;
  const Program program("sh", "");
  const auto problem = [&](const std::string& name) -> std::string {
    tools::ProgramOptions options = program.options();
    options.command = {name};
    try {
      const tools::VirtualProcess process(options);
    } catch (const tools::ProgramError& error) {
      return error.what();
    }
    return "";
  };
  CHECK(problem("no-such-program") == "there is no program no-such-program in the folders of PATH");
  CHECK(problem(program.command[1]).ends_with(" is not executable: chmod +x " + program.command[1]));
}
