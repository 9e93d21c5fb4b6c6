// System calls of programs under virtual time: signals, masks, random numbers, the end of the first thread.
#include <catch2/catch.hpp>
#include <csignal>

#include "tests/tools/programs.hpp"
#include "tests/tools/virtual_program.hpp"

namespace {

using core::Duration;
using tests::can_run;
using tests::CompiledProgram;
using tests::Lines;
using tests::ms;
using tests::Program;
using tests::texts;

const std::string kHeaders = R"(
#include <poll.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <iostream>
#include <thread>
)";

// The program prints one line at this time.
void check_line(const std::string& source, core::Instant at, const std::string& text) {
  const CompiledProgram program(kHeaders + source);
  const Lines lines = program.run(ms(10'000));
  REQUIRE(texts(lines) == std::vector{text});
  CHECK(lines[0].at - at < Duration::ms(1));
  CHECK(at - lines[0].at < Duration::ms(1));
}

}  // namespace

TEST_CASE("a sleep that signals interrupt goes on for the rest of its time", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  std::signal(SIGALRM, [](int) {});
  const itimerval often{{0, 300000}, {0, 300000}};
  setitimer(ITIMER_REAL, &often, nullptr);
  std::this_thread::sleep_for(std::chrono::seconds(1));
  std::cout << "awake" << std::endl;
  pause();
}
)",
             ms(1'000), "awake");
}

TEST_CASE("a signal that a program ignores interrupts no sleep", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  if (fork() == 0) {
    usleep(500000);
    _exit(0);
  }
  const timespec second{1, 0};
  std::cout << nanosleep(&second, nullptr) << std::endl;
}
)",
             ms(1'000), "0");
}

TEST_CASE("a signal that only the mask of a waiting call lets through ends the call", "[programs]") {
  if (!can_run("g++")) return;
  const std::string call =
      GENERATE("ppoll(nullptr, 0, &two, &none)", "pselect(0, nullptr, nullptr, nullptr, &two, &none)",
               "epoll_pwait(epoll_create1(0), &event, 1, 2000, &none)");
  CAPTURE(call);
  check_line(R"(
volatile int alarms = 0;
int main() {
  std::signal(SIGALRM, [](int) { alarms = alarms + 1; });
  sigset_t none, alarm;
  sigemptyset(&none), sigemptyset(&alarm), sigaddset(&alarm, SIGALRM);
  sigprocmask(SIG_BLOCK, &alarm, nullptr);
  const itimerval once{{0, 0}, {0, 200000}};
  setitimer(ITIMER_REAL, &once, nullptr);
  [[maybe_unused]] const timespec two{2, 0};
  [[maybe_unused]] epoll_event event{};
  const int result = )" +
                 call + R"(;
  std::cout << result << ' ' << (errno == EINTR) << ' ' << alarms << std::endl;
}
)",
             ms(200), "-1 1 1");
}

TEST_CASE("a signal that the mask of a waiting call blocks comes after the call", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
volatile int alarms = 0;
int main() {
  std::signal(SIGALRM, [](int) { alarms = alarms + 1; });
  sigset_t alarm;
  sigemptyset(&alarm), sigaddset(&alarm, SIGALRM);
  const itimerval once{{0, 0}, {0, 200000}};
  setitimer(ITIMER_REAL, &once, nullptr);
  const timespec two{2, 0};
  const int result = ppoll(nullptr, 0, &two, &alarm);
  std::cout << result << ' ' << alarms << std::endl;
}
)",
             ms(2'000), "0 1");
}

TEST_CASE("a program that does not want to wait for a message does not", "[programs]") {
  if (!can_run("g++")) return;
  const std::string call = GENERATE("recv(ends[0], &byte, 1, MSG_DONTWAIT)", "recvmsg(ends[0], &message, MSG_DONTWAIT)",
                                    "recvmmsg(ends[0], &messages, 1, MSG_DONTWAIT, nullptr)");
  CAPTURE(call);
  check_line(R"(
int main() {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_DGRAM, 0, ends) != 0) return 1;
  std::thread([&] { usleep(700000); send(ends[1], "x", 1, 0); }).detach();
  char byte = 0;
  iovec part{&byte, 1};
  mmsghdr messages{};
  messages.msg_hdr.msg_iov = &part, messages.msg_hdr.msg_iovlen = 1;
  [[maybe_unused]] msghdr& message = messages.msg_hdr;
  const long got = )" +
                 call + R"(;
  std::cout << got << ' ' << (errno == EAGAIN) << std::endl;
  sleep(1);
}
)",
             ms(0), "-1 1");
}

TEST_CASE("random numbers depend on the seed only, whatever call reads them", "[programs]") {
  if (!can_run("g++")) return;
  const std::string call = GENERATE("readv(file, parts, 2)", "pread(file, bytes, 16, 0)", "preadv(file, parts, 2, 0)");
  CAPTURE(call);
  const CompiledProgram program(kHeaders + R"(
int main() {
  const int file = open("/dev/urandom", O_RDONLY);
  unsigned char bytes[16] = {};
  [[maybe_unused]] const iovec parts[] = {{bytes, 5}, {bytes + 5, 11}};
  std::cout << )" + call + R"(;
  for (const int byte : bytes) std::cout << ' ' << byte;
  std::cout << std::endl;
}
)");
  const Lines first = program.run(ms(1));
  REQUIRE(first.size() == 1);
  CHECK(first[0].text.starts_with("16 "));
  CHECK_FALSE(first[0].text.ends_with(" 0 0 0"));
  CHECK(program.run(ms(1)) == first);
  CHECK(program.run(ms(1), {}, 2) != first);
}

TEST_CASE("a program that prints more than its memory has gets an error", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  volatile long size = -1;
  const long written = write(1, "x", static_cast<std::size_t>(size));
  std::cout << written << ' ' << (errno == EFAULT) << std::endl;
}
)",
             ms(0), "-1 1");
}

TEST_CASE("a program learns the number of no real processor", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  constexpr long kRestartableSequences = 334;  // the kernel would write the number into the thread's memory
  const long result = syscall(kRestartableSequences, nullptr, 0, 0, 0);
  std::cout << result << ' ' << (errno == ENOSYS) << ' ' << sched_getcpu() << std::endl;
}
)",
             ms(0), "-1 1 0");
}

TEST_CASE("a program goes on without its first thread", "[programs]") {
  if (!can_run("g++")) return;
  const CompiledProgram program(kHeaders + R"(
int main() {
  std::thread([] {
    for (std::string line; std::getline(std::cin, line) && line != "end";) std::cout << line << std::endl;
  }).detach();
  pthread_exit(nullptr);
}
)");
  tools::VirtualProcess process(program.options());
  const Lines input = {{ms(100), "a"}, {ms(3'000), "b"}, {ms(3'100), "end"}};
  CHECK(Program::run(process, ms(4'000), input) == Lines{input[0], input[1]});
  CHECK(process.warnings().empty());
  REQUIRE(process.ended());
  CHECK(process.ended()->code == 0);
  CHECK(process.ended()->signal == 0);
}

TEST_CASE("a thread can wait for the end of the first one", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  std::thread([first = pthread_self()] {
    pthread_join(first, nullptr);
    std::cout << "joined" << std::endl;
  }).detach();
  usleep(100000);
  pthread_exit(nullptr);
}
)",
             ms(100), "joined");
}

TEST_CASE("a process without its first thread gets signals, and its parent learns of its end", "[programs]") {
  if (!can_run("g++")) return;
  check_line(R"(
int main() {
  const pid_t child = fork();
  if (child == 0) {
    std::signal(SIGTERM, [](int) {});
    std::thread([] { pause(); }).detach();
    syscall(SYS_exit, 7);
  }
  usleep(300000);
  kill(child, SIGTERM);
  int status = 0;
  waitpid(child, &status, 0);
  std::cout << WIFEXITED(status) << ' ' << WEXITSTATUS(status) << std::endl;
}
)",
             ms(300), "1 7");
}

TEST_CASE("a descriptor that was closed or replaced is not the old one to the host", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Program program("python3", R"(
import os, select
print("started", flush=True)
for close in (os.close, lambda end: os.dup2(0, end), lambda end: os.closerange(end, end + 1)):
    out, into = os.pipe()
    os.write(into, b"x")
    os.read(out, 1)
    close(into)
    print(select.select([out], [], [], 1)[0] == [out] and os.read(out, 1), flush=True)
    os.close(out)
)");
  CHECK(tests::texts(program.run(tests::ms(5'000))) == std::vector<std::string>{"started", "b''", "b''", "b''"});
}

TEST_CASE("a version manager is asked once, and its shims are passed by", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_shims"};
  const std::string root = folder.path / ".pyenv";
  const auto script = [&](const std::string& name, const std::string& text) {
    std::filesystem::create_directories(std::filesystem::path{root + name}.parent_path());
    folder.write(".pyenv" + name, "#!/bin/sh\n" + text + "\n");
    std::filesystem::permissions(root + name, std::filesystem::perms::owner_all);
  };
  script("/bin/pyenv", "echo $1 >>" + root + "/asked; echo " + root + "/versions/1");
  script("/shims/mine", "exit 1");
  script("/versions/1/bin/mine", "exec python3 " SOURCE_DIR "/scenarios/programs/broadcast.py");
  CHECK(folder.call("maelstrom test -w broadcast --bin mine --node-count 2 --time-limit 3",
                    "PATH=" + root + "/shims:$PATH") == 0);
  CHECK(folder.read(".pyenv/asked") == "prefix\n");
}
