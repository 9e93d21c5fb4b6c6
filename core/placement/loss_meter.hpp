// The share of a leader's probes that stay unanswered, as a moving average over about eight trials. One trial cannot
// tell a loss of 20% from one of 40%.
#pragma once

#include <algorithm>
#include <numeric>
#include <optional>
#include <vector>

#include "core/placement/link_trial.hpp"

namespace core {

class LossMeter {
 public:
  // This trial begins. It is the next sample, unless answers to the last one may still come, within `patience`.
  void on_trial(const LinkTrial& trial, Duration patience, std::size_t quorum) {
    if (sample_ && trial.begun() < sample_->begun() + patience) return;
    if (sample_) add(*sample_, quorum);
    sample_ = trial;
  }
  void on_answer(Member from, const ProbeAck& m) {
    if (sample_) sample_->count_answer(from, m);
  }
  // In thousandths, the mean over the links of the best quorum.
  [[nodiscard]] std::int64_t loss() const { return loss_; }

 private:
  // Peers that have not answered at all do not count: that is an outage.
  void add(const LinkTrial& sample, std::size_t quorum) {
    std::vector<std::int64_t> losses{0};
    for (const auto& [peer, answers] : sample.answers()) {
      const std::int64_t lost = 1'000 - (std::int64_t{1'000} * std::popcount(answers) / sample.demand().probes);
      of_peer_[peer] = (of_peer_[peer] * 7 + lost) / 8;
      losses.push_back(of_peer_[peer]);
    }
    std::ranges::sort(losses);
    if (losses.size() < quorum) return;
    losses.resize(quorum);
    loss_ = std::reduce(losses.begin(), losses.end()) / (std::ssize(losses) - 1);
  }

  std::optional<LinkTrial> sample_;
  std::map<Member, std::int64_t> of_peer_;
  std::int64_t loss_ = 0;
};

}  // namespace core
