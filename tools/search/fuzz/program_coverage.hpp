// The features of a run of programs, which tell nothing of their states. A feature is a type of message or the shape of
// a log line, together with what its node did before, and with the node's trouble.
#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "tools/search/coverage/coverage.hpp"

namespace tools {

// Of a log line: its first words, but for those with a digit, which are mostly times, names and counts.
std::uint64_t shape_of_line(std::string_view line);

class ProgramCoverage final : public core::RecordSink {
 public:
  explicit ProgramCoverage(std::size_t nodes) : nodes_(nodes) {}
  void on(const core::Record& record) override;
  // One for each feature, in the order of the run.
  [[nodiscard]] std::vector<FirstHit> take() { return std::move(first_hits_); }

 private:
  struct Node {
    std::uint64_t last = 0, before_last = 0;  // what it has sent, got or logged; the two differ
    bool restarted = false, cut = false;
  };

  // Of a message or a fact. A run has few types, and each very often.
  struct Type {
    std::uint64_t shape = 0;
    std::array<std::uint64_t, core::kKinds> records{};  // so far, by kind
  };

  Type& type_named(std::string_view name);
  std::uint64_t shape_of_logged(std::string_view line);

  std::vector<Node> nodes_;
  std::map<std::string, Type, std::less<>> types_;  // "": for the records of no message
  Features features_;
  std::vector<FirstHit> first_hits_;
};

}  // namespace tools
