// Fetches from the other voters the events that this member has got as a snapshot, so that `tail` can read them here. A
// pass visits one voter after another, and asks it over one connection for all that is missing.
#pragma once

#include <optional>

#include "net/client/line_link.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class HistoryCopier {
 public:
  // Each piece takes a round trip, and becomes a file that is synced.
  static constexpr std::size_t kPieceBytes = 512 << 10;

  // REQUIRES: all outlive this.
  HistoryCopier(boost::asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership, const Log& log,
                net::Credentials* credentials);

  // The history has all that the other voters can give, also those that are down.
  [[nodiscard]] bool complete() const;
  // It lacks events that a running voter may have.
  [[nodiscard]] bool is_copying() const { return runtime_.delivered.first_missing(settled_to_ + 1) != 0; }
  // What the history lacks; not the events that have made room for newer ones.
  [[nodiscard]] std::vector<EventRange> gaps() const;

 private:
  struct Pass {
    core::Seq end = 0;                  // of the history, when the pass began
    core::MemberSet exhausted;          // voters that have nothing more
    core::Member peer = core::kNobody;  // that it visits
    core::Seq wanted = 0;
    bool paused = false;       // while the log lags
    bool peer_copies = false;  // so it may have more later, from a voter that this member does not reach
    bool conclusive = true;    // no running voter was passed over
    std::uint64_t copied = 0;
    core::Instant moved{};  // when the visit began, or a part of an answer came
    std::size_t line_bytes = 0;
  };

  void on_timer();
  void find_damage();
  [[nodiscard]] bool has_unasked_voter(bool only_heard) const;
  void watch_visit();
  bool log_lags();
  void visit_from(core::Member first);
  void ask();
  void on_answer(const std::string& line);
  void on_entries(const std::vector<core::Entry>& entries);
  void leave_peer(bool conclusive);
  void end_pass();

  NodeRuntime& runtime_;
  const net::Membership& membership_;
  const Log& log_;
  net::LineLink link_;
  std::optional<Pass> pass_;
  core::Instant next_pass_;
  // Of the last conclusive pass: none of these voters has a missing event up to there.
  core::MemberSet exhausted_{runtime_.config.size()};
  core::Seq settled_to_ = 0;
  core::Seq goal_ = 0;  // the end of the leader's log at that time
  core::Instant goal_set_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
