// System calls leave behind what they do on Linux.
#include <catch2/catch.hpp>

#include "tests/tools/programs.hpp"
#include "tests/tools/virtual_program.hpp"

namespace {

using tests::ms;
using tests::texts;
using Texts = std::vector<std::string>;

}  // namespace

TEST_CASE("a system call keeps the registers of its arguments, and writes the time that is left", "[programs]") {
  if (!tests::can_run("g++")) return;
  const tests::CompiledProgram program{R"code(
    #include <poll.h>
    #include <stdio.h>
    #include <sys/epoll.h>
    #include <sys/select.h>
    #include <sys/syscall.h>
    #include <unistd.h>
    bool keeps(long call, long a, long b, long c, long d) {
      long rdi = a, rsi = b, rdx = c;
      register long r10 asm("r10") = d;
      asm volatile("syscall" : "+a"(call), "+D"(rdi), "+S"(rsi), "+d"(rdx), "+r"(r10) : : "rcx", "r11", "memory");
      return call >= 0 && rdi == a && rsi == b && rdx == c && r10 == d;
    }
    int main() {
      timeval all{0, 50000}, part{2, 0};
      syscall(SYS_select, 0, 0, 0, 0, &all);
      fd_set input{};
      FD_SET(0, &input);
      select(1, &input, 0, 0, &part);
      printf("%ld %ld.%ld\n", all.tv_usec, part.tv_sec, part.tv_usec / 100000);
      pollfd ready{0, POLLIN, 0};
      epoll_event event{EPOLLIN};
      const int events = epoll_create1(0), child = vfork();
      if (child == 0) _exit(0);
      epoll_ctl(events, EPOLL_CTL_ADD, 0, &event);
      printf("%d%d%d%d\n", keeps(SYS_poll, (long)&ready, 1, 900, 0),
             keeps(SYS_epoll_wait, events, (long)&event, 1, 900),
             keeps(SYS_kill, getpid(), 0, 5, 0), keeps(SYS_wait4, child, 0, 0, 0));
    })code"};
  CHECK(texts(program.run(ms(3'000), {{ms(500), "line"}})) == Texts{"0 1.5", "1111"});
}

TEST_CASE("a program finds itself by its process id", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Program program{"python3", R"(
import os, resource, threading
me = os.getpid()
print(os.path.exists(f"/proc/{me}"), os.readlink("/proc/self") == str(me),
      os.readlink(f"/proc/{me}/cwd") == os.getcwd())
print(open(f"/proc/{me}/task/{threading.get_native_id()}/comm").read() == open("/proc/self/comm").read())
print(os.getpriority(os.PRIO_PROCESS, me) == os.nice(0), resource.prlimit(me, 0) == resource.getrlimit(0))
)"};
  CHECK(texts(program.run(ms(1'000))) == Texts{"True True True", "True", "True True"});
}

TEST_CASE("the files of a program have its own dates, also after a restart", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Program program{"python3", R"(
import os, time
if not os.path.exists("folder"):
    os.mkdir("folder")
    time.sleep(10)
    with open("new", "w") as file:
        time.sleep(10)
        file.write("text")
    time.sleep(10)
    os.rename("new", "folder/file")
    open("set", "w").close()
    os.utime("set", (1, 1_700_000_005))
    time.sleep(10)
    assert os.stat("folder/file").st_ctime < time.time()
print(*(int(os.stat(name).st_mtime) - 1_700_000_000 for name in ("folder/file", "folder", "set")))
)"};
  for (int start = 0; start < 2; ++start) CHECK(texts(program.run(ms(60'000))) == Texts{"20 30 5"});
}

TEST_CASE("opening stderr by its name erases nothing", "[programs]") {
  if (!tests::can_run("sh")) return;
  const tests::Program program{"sh", "echo a >&2; echo b >/dev/stderr; exec 3>/dev/fd/2; echo c >&2; echo d >&3\n"};
  tools::VirtualProcess process{program.options()};
  tests::Program::run(process, ms(1'000));
  std::string log;
  for (const auto& line : process.take_log()) log += line.text;
  CHECK(log == "abcd");
}
