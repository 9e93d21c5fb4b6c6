// The kinds of file at which no call waits.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

class ClosedFile final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "closed file"; }
  short poll(const Call& /*call*/, const Descriptor& /*file*/, short /*events*/) override { return POLLNVAL; }
};

// Or a directory.
class RegularFile final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "file"; }
  Outcome control(const Call& call) override;
  Outcome write(const Call& call) override;
};

class RandomFile final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "random device"; }
  Outcome read(const Call& call) override;
};

// The stdout of a program.
class OutputFile : public File {
 public:
  explicit OutputFile(Program& program) : program_{program} {}

  [[nodiscard]] std::string_view kind() const override { return "stdout"; }
  Outcome write(const Call& call) override;

 private:
  Program& program_;
};

// Of write() and its relatives. No value: the program has no such memory. It may pass any size, such as -1.
std::optional<std::string> written_text(const Call& call);

}  // namespace tools::program
