#include "tools/search/coverage/coverage.hpp"

#include <algorithm>
#include <bit>
#include <stdexcept>
#include <utility>

#include "core/base/rng.hpp"

namespace tools {
namespace {

constexpr std::string_view kDigits = "0123456789abcdef";
constexpr std::size_t kDigitsPerWord = 16;

// Records that come with each event, and change nothing of what Coverage knows.
bool is_routine(core::Kind kind) {
  using enum core::Kind;
  return kind == deliver || kind == submit || kind == ack || kind == application || kind == lie || is_note(kind);
}

}  // namespace

bool Features::insert(std::uint64_t hash) {
  std::uint64_t& word = words_[hash / 64 % kWords];
  const std::uint64_t before = std::exchange(word, word | std::uint64_t{1} << hash % 64);
  return word != before;
}

void Features::add(const Features& others) {
  for (std::size_t i = 0; i < kWords; ++i) words_[i] |= others.words_[i];
}

std::size_t Features::count() const {
  std::size_t total = 0;
  for (const std::uint64_t word : words_) total += static_cast<std::size_t>(std::popcount(word));
  return total;
}

std::string Features::hex() const {
  std::string text;
  text.reserve(kWords * kDigitsPerWord);
  for (const std::uint64_t word : words_)
    for (std::size_t digit = kDigitsPerWord; digit > 0; --digit) text += kDigits[word >> (4 * (digit - 1)) & 15];
  return text;
}

Features Features::from_hex(const std::string& text) {
  if (text.size() != kWords * kDigitsPerWord) throw std::invalid_argument("features: of the wrong length");
  Features out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::size_t value = kDigits.find(text[i]);
    if (value == std::string_view::npos) throw std::invalid_argument("features: not hexadecimal");
    std::uint64_t& word = out.words_[i / kDigitsPerWord];
    word = word << 4 | value;
  }
  return out;
}

// Which states the nodes have counts, not how many have each: else large groups would seem new all the time.
void Coverage::on(const core::Record& record) {
  const std::uint64_t nth = ++counts_[static_cast<std::size_t>(record.kind)];
  if (record.kind == core::Kind::fault || record.kind == core::Kind::heal) links_closed_ = !record.more->closed.empty();
  if (record.node >= nodes_.size() || is_routine(record.kind)) return;
  follow(record, nodes_[record.node]);
  std::uint64_t present = 0;
  for (const Node& node : nodes_) present |= std::uint64_t{1} << state_of(node);
  const unsigned own = static_cast<unsigned>(record.kind) << 16 | state_of(nodes_[record.node]) << 8 | state_of_group();
  const auto feature = static_cast<std::uint32_t>(core::mix64(core::mix64(present) + own) % Features::kBits);
  if (features_.insert(feature)) first_hits_.push_back({feature, {record.kind, nth, record.at}});
}

void Coverage::follow(const core::Record& record, Node& node) {
  using enum core::Kind;
  switch (record.kind) {
    case start:
    case restart:
      node = {.down = false, .epoch = node.epoch, .commit = record.seq};
      break;
    case crash:
      node.down = true;
      break;
    case pause:
    case resume:
      node.paused = record.kind == pause;
      break;
    case role:
      node.role = record.role, node.epoch = record.epoch;
      break;
    case leader:
      node.has_leader = record.peer != core::kNobody;
      break;
    case order:
      ordered_ = {record.epoch, record.seq};
      if (record.event != nullptr) voters_change_ = record.seq;
      break;
    case commit:
      node.commit = record.seq;
      break;
    default:
      break;
  }
  epoch_ = std::max(epoch_, node.epoch), commit_ = std::max(commit_, node.commit);
}

// Below 64.
unsigned Coverage::state_of(const Node& node) const {
  constexpr unsigned kDown = 6, kPaused = 7;  // after the roles
  if (node.down) return kDown;
  const unsigned role = node.paused ? kPaused : static_cast<unsigned>(node.role);
  return role | (node.has_leader ? 8U : 0) | (node.epoch < epoch_ ? 16U : 0) | (node.commit < commit_ ? 32U : 0);
}

unsigned Coverage::state_of_group() const {
  const unsigned uncommitted = ordered_.seq <= commit_ ? 0 : ordered_.epoch == epoch_ ? 1 : 2;
  return uncommitted | (voters_change_ > commit_ ? 4U : 0) | (links_closed_ ? 8U : 0);
}

}  // namespace tools
