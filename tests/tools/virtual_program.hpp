// A program that a test writes and runs under virtual time, and what it prints.
#pragma once

#include <algorithm>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <ostream>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/programs/actor/virtual_process.hpp"
#include "tests/support/folder.hpp"

namespace tests {

struct Line {
  core::Instant at;
  std::string text;

  friend bool operator==(const Line&, const Line&) = default;
};
using Lines = std::vector<Line>;

inline std::ostream& operator<<(std::ostream& out, const Line& line) {
  return out << line.at.ns << ' ' << line.text;
}

constexpr core::Instant ms(std::int64_t value) {
  return core::Instant{} + core::Duration::ms(value);
}

inline std::vector<std::string> texts(const Lines& lines) {
  std::vector<std::string> all;
  for (const Line& line : lines) all.push_back(line.text);
  return all;
}

struct Program {
  Folder folder{"virtual_process"};
  std::vector<std::string> command;

  // `interpreter`: "python3", "node" or "sh".
  Program(const std::string& interpreter, const std::string& source)
      : command{interpreter, (folder.path / "p").string()} {
    folder.write("p", source);
  }

  [[nodiscard]] tools::ProgramOptions options(std::uint64_t seed = 1) const {
    return {.command = command, .name = "n1", .seed = seed, .folder = folder.path / "work", .started = {}};
  }
  [[nodiscard]] Lines run(core::Instant end, const Lines& input = {}, std::uint64_t seed = 1) const {
    tools::VirtualProcess process(options(seed));
    return run(process, end, input);
  }
  // What it prints until this time, when it gets these lines.
  static Lines run(tools::VirtualProcess& process, core::Instant end, const Lines& input = {}) {
    Lines output;
    auto next_input = input.begin();
    for (core::Instant now; now <= end && !process.ended();) {
      for (; next_input != input.end() && next_input->at <= now; ++next_input) process.write_line(next_input->text);
      for (const std::string& text : process.run(now)) output.push_back({now, text});
      // No REQUIRE: Catch2 is for one thread, and this runs in several.
      if (process.next_wakeup() <= now) throw std::logic_error("the program wants to wake up in the past");
      now = std::min(process.next_wakeup(), next_input == input.end() ? core::Instant::never() : next_input->at);
    }
    return output;
  }
};

// In C++.
struct CompiledProgram : Program {
  explicit CompiledProgram(const std::string& source) : Program("g++", source) {
    const std::string binary = folder.path / "binary";
    REQUIRE(std::system(("g++ -pthread -x c++ " + command[1] + " -o " + binary).c_str()) == 0);
    command = {binary};
  }
};

}  // namespace tests
