// Measures what a run has exercised, as a set of features. A feature is a state of the whole group, without names and
// numbers, and the record that has led to it. More features mean that more different things have happened.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/search/random/swarm.hpp"

namespace tools {

// A set of hashes with 2^18 bits. A few of many features share a bit.
class Features {
 public:
  static constexpr std::size_t kBits = 1 << 18;

  // False: it was there already.
  bool insert(std::uint64_t hash);
  void add(const Features& others);
  [[nodiscard]] std::size_t count() const;

  // As text for a file.
  [[nodiscard]] std::string hex() const;
  static Features from_hex(const std::string& text);  // throws std::invalid_argument

  friend bool operator==(const Features&, const Features&) = default;

 private:
  static constexpr std::size_t kWords = kBits / 64;
  std::vector<std::uint64_t> words_ = std::vector<std::uint64_t>(kWords);
};

// Where a run first had a feature.
struct FirstHit {
  std::uint32_t feature = 0;  // below Features::kBits
  sim::RecordPlace place;
};

// Collects the features of one run.
class Coverage : public core::RecordSink {
 public:
  explicit Coverage(std::size_t nodes) : nodes_(nodes) {}
  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  // One for each feature, in the order of the run.
  [[nodiscard]] std::vector<FirstHit> take() { return std::move(first_hits_); }

 private:
  struct Node {
    core::Role role{};
    bool down = true, paused = false, has_leader = false;
    core::Epoch epoch = 0;
    core::Seq commit = 0;
  };

  void follow(const core::Record& record, Node& node);
  [[nodiscard]] unsigned state_of(const Node& node) const;
  [[nodiscard]] unsigned state_of_group() const;

  std::vector<Node> nodes_;
  core::Epoch epoch_ = 0;        // the highest of any node
  core::Seq commit_ = 0;         // likewise
  core::Point ordered_;          // the newest entry
  core::Seq voters_change_ = 0;  // the newest entry that changes them
  bool links_closed_ = false;
  std::array<std::uint64_t, core::kKinds> counts_{};
  Features features_;
  std::vector<FirstHit> first_hits_;
};

}  // namespace tools
