// A test of programs ends as soon as they have sent more messages than `expect.at_most` allows, and violates `runaway`.
// Else a storm of messages could take hours. A run with a small bound is cheap, and goes on to its end.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr std::uint64_t kLeastSendLimit = 10'000;
constexpr const char* kRunaway = "runaway";

std::optional<std::uint64_t> send_limit_of(const Scenario& scenario);

class SendLimit final : public core::RecordSink {
 public:
  explicit SendLimit(std::uint64_t most) : most_{most} {}

  void on(const core::Record& record) override;
  [[nodiscard]] bool exceeded() const { return sent_ > most_; }
  void begin_anew() { sent_ = 0; }
  void report(const core::Config& group, core::RecordSink& records) const;  // REQUIRES: exceeded()

 private:
  struct Tally {
    std::uint64_t count = 0;
    std::string example;
  };

  std::uint64_t most_, sent_ = 0;
  std::map<std::pair<Member, std::string>, Tally> counts_;  // by sender and type
};

}  // namespace sim
