#include "net/member/history_copier.hpp"

#include "net/discovery/endpoints.hpp"
#include "net/member/next_tick.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

HistoryCopier::HistoryCopier(boost::asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership,
                             const Log& log, net::Credentials* credentials)
    : io_{io}, runtime_{runtime}, membership_{membership}, log_{log}, credentials_{credentials}, timer_{io} {
  wait();
}

bool HistoryCopier::complete() const {
  const core::Node& node = runtime_.engine.node();
  return node.role() != core::Role::recovering && node.role() != core::Role::learner &&
         node.log().base().seq <= runtime_.delivered.last() && runtime_.delivered.first_missing(complete_to_ + 1) == 0;
}

void HistoryCopier::wait() {
  timer_.expires_at(next_tick(std::chrono::milliseconds(pass_.all_answered ? 100 : 1'000)));
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (error) return;
    if (const auto files = runtime_.delivered.history().set_aside_damaged(); !files.empty()) {
      const std::string more =
          files.size() > 1 ? ". The same holds for " + std::to_string(files.size() - 1) + " more files" : "";
      log_(files.front().string() + " is damaged; its events are copied again if another member has them" + more);
      complete_to_ = 0;
    }
    if (runtime_.delivered.first_missing(complete_to_ + 1) == 0) return wait();
    pass_ = {.base = runtime_.engine.node().log().base().seq};
    fetch_from(complete_to_ + 1);
  }));
}

// The log comes first: a thin link may not carry both.
bool HistoryCopier::log_lags() {
  const core::Node& node = runtime_.engine.node();
  const core::Instant now = net::machine_time();
  if (node.log().size() >= goal_ || node.parts().sync.wanted() < goal_) {
    goal_ = node.parts().sync.wanted();
    goal_set_ = now;
  }
  return now - goal_set_ > core::Duration::s(1) || node.role() == core::Role::learner ||
         node.role() == core::Role::recovering;
}

void HistoryCopier::fetch_from(core::Seq seq) {
  pass_.wanted = runtime_.delivered.first_missing(seq);
  pass_.next_known = UINT64_MAX;
  if (pass_.wanted != 0) return log_lags() ? wait() : ask(0);
  // Gaps are hidden while the node is ahead of its records.
  if (pass_.all_answered && runtime_.engine.node().log().base().seq <= runtime_.delivered.last())
    complete_to_ = pass_.base;
  if (pass_.copied > 0)
    log_("has copied " + std::to_string(pass_.copied) + " events of the history from other members");
  wait();
}

// Asks the first voter from this one on. What none of them has is passed over.
void HistoryCopier::ask(core::Member first) {
  for (core::Member peer = first; peer < runtime_.config.size(); ++peer) {
    if (peer == runtime_.self || !runtime_.engine.node().voters().has(peer)) continue;
    if (!runtime_.gate.open_for(peer)) {
      pass_.all_answered = false;
      continue;
    }
    const net::Json request{{"type", "TAIL"}, {"from", pass_.wanted}};
    const auto then = [this, peer](const net::LineCall::Answer& answer) {
      on_answer(peer, net::parse_received(answer.line));
    };
    return net::LineCall::begin(io_, net::tcp_endpoint(membership_.peers()[peer].address), request.dump(),
                                lifetime_.guard(then), credentials_);
  }
  fetch_from(pass_.next_known);
}

void HistoryCopier::on_answer(core::Member peer, const net::Json& answer) {
  core::Seq after = pass_.wanted;
  try {
    if (net::text_at(answer, "type") == "GONE") {
      pass_.next_known = std::clamp(net::number_at(answer, "next"), after + 1, pass_.next_known);
    } else {
      after = runtime_.delivered.fill(after, net::list_at(answer, "events", SIZE_MAX));
      if (after == pass_.wanted) pass_.all_answered = false;  // it lags
    }
  } catch (const net::BadValue&) {
    pass_.all_answered = false;
  }
  pass_.copied += after - pass_.wanted;
  after == pass_.wanted ? ask(static_cast<core::Member>(peer + 1)) : fetch_from(after);
}

}  // namespace tools
