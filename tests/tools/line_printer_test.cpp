// Lines are printed at once where that is possible, else by a thread: nobody waits for those who read them.
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <catch2/catch.hpp>
#include <csignal>

#include "tests/support/child.hpp"
#include "tests/tools/text.hpp"
#include "tools/live/node/line_printer.hpp"

namespace {

// Reads so many lines.
void read_lines(int file, std::uint64_t count) {
  std::string part(1 << 16, ' ');
  while (count > 0) {
    const ssize_t size = read(file, part.data(), part.size());
    REQUIRE(size > 0);
    count -= static_cast<std::uint64_t>(std::count(part.begin(), part.begin() + size, '\n'));
  }
}

}  // namespace

TEST_CASE("lines that nobody reads are dropped, counted, and printed again when somebody does") {
  const tests::Pipe pipe;
  tools::LinePrinter printer(pipe.ends[1]);
  const std::string line(100'000, 'x');  // more than a pipe holds
  std::string news = printer.print(line);
  pollfd written{pipe.ends[0], POLLIN, 0};
  REQUIRE(poll(&written, 1, -1) == 1);  // the thread waits with this line
  std::uint64_t printed = 1;
  while (news.empty()) news = printer.print(line), ++printed;
  CHECK(news == "is not read: lines are dropped until it is");
  CHECK(printer.print(line).empty());  // said once
  CHECK(printer.print(line).empty());
  read_lines(pipe.ends[0], printed - 1);
  CHECK(printer.print("more") == "is read again; lines that were dropped: 3");
  CHECK(printer.print("and more").empty());
  read_lines(pipe.ends[0], 2);
}

// A node that is killed then has printed all that it has acknowledged.
TEST_CASE("a line is written before print() returns, if the pipe has space") {
  const tests::Pipe pipe;
  tools::LinePrinter printer(pipe.ends[1]);
  for (int i = 0; i < 100; ++i) {
    printer.print("x");
    pollfd written{pipe.ends[0], POLLIN, 0};
    REQUIRE(poll(&written, 1, 0) == 1);
    read_lines(pipe.ends[0], 1);
  }
}

TEST_CASE("a printer that nobody reads ends, and one that cannot print says why") {
  const auto before = std::signal(SIGPIPE, SIG_DFL);
  tests::Pipe pipe;
  {
    tools::LinePrinter printer(pipe.ends[1]);
    printer.print(std::string(1 << 20, 'x'));
  }
  close(std::exchange(pipe.ends[0], -1));
  tools::LinePrinter printer(pipe.ends[1]);
  std::string news;
  while (news.empty()) news = printer.print("x");
  CHECK(news == "cannot be written: Broken pipe; nothing more is printed there");
  CHECK(printer.print("x").empty());
  std::signal(SIGPIPE, before);
}
