#include "net/member/history_copier.hpp"

#include "net/discovery/endpoints.hpp"
#include "net/member/next_tick.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"
#include "net/wire/raw_entries.hpp"

namespace tools {
namespace {

constexpr core::Duration kPassInterval = core::Duration::ms(500);
constexpr core::Duration kVisitPatience = core::Duration::s(5);  // for the next part of an answer

// Members up to 0.5.0 answer with what consumers get: the entries have no epoch, and no causes.
std::vector<core::Entry> entries_in(const net::Json& answer, const core::Config& config) {
  const net::JsonReader reader(config);
  std::vector<core::Entry> entries;
  for (const net::Json& one : net::list_at(answer, "events", SIZE_MAX)) {
    core::Event event;
    reader.get(one, "id", event.id), reader.get(one, "type", event.type), reader.get(one, "payload", event.payload);
    entries.push_back({net::number_at(one, "seq"), 0, std::make_shared<const core::Event>(std::move(event))});
  }
  return entries;
}

}  // namespace

HistoryCopier::HistoryCopier(boost::asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership,
                             const Log& log, net::Credentials* credentials)
    : runtime_{runtime},
      membership_{membership},
      log_{log},
      link_{io,
            {.credentials = credentials, .max_line = net::kMaxMessageBytes},
            {.on_open = [this] { ask(); },
             .on_line = [this](const std::string& line) { on_answer(line); },
             .on_close = [this](const std::string&) { leave_peer(false); }}},
      timer_{io} {
  timer_.expires_after(std::chrono::milliseconds(100));  // the node has not started yet
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code) { on_timer(); }));
}

bool HistoryCopier::complete() const {
  const core::Node& node = runtime_.engine.node();
  if (node.role() == core::Role::recovering || node.role() == core::Role::learner) return false;
  if (node.log().base().seq > runtime_.delivered.last() || is_copying()) return false;
  return runtime_.delivered.first_missing(1) == 0 || !has_unasked_voter(false);
}

std::vector<EventRange> HistoryCopier::gaps() const {
  const DeliveredEvents& delivered = runtime_.delivered;
  return delivered.gaps_from(delivered.history().may_have_dropped() && !is_copying() ? delivered.first() : 1);
}

bool HistoryCopier::has_unasked_voter(bool only_heard) const {
  const core::Node& node = runtime_.engine.node();
  for (core::Member peer = 0; peer < runtime_.config.size(); ++peer)
    if (peer != runtime_.self && node.voters().has(peer) && !exhausted_.has(peer) &&
        (!only_heard || node.parts().peers.links().hears(peer)))
      return true;
  return false;
}

void HistoryCopier::on_timer() {
  find_damage();
  if (pass_) {
    watch_visit();
  } else if (runtime_.delivered.first_missing(1) != 0 && (is_copying() || has_unasked_voter(true)) &&
             net::machine_time() >= next_pass_) {
    pass_ = {.end = runtime_.delivered.history_end(), .exhausted = core::MemberSet{runtime_.config.size()}};
    visit_from(0);
  }
  timer_.expires_at(next_tick(std::chrono::milliseconds(100)));
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (!error) on_timer();
  }));
}

void HistoryCopier::find_damage() {
  const auto files = runtime_.delivered.history().set_aside_damaged();
  if (files.empty()) return;
  const std::string more =
      files.size() > 1 ? ". The same holds for " + std::to_string(files.size() - 1) + " more files" : "";
  log_(files.front().string() + " is damaged; its events are copied again if another member has them" + more);
  settled_to_ = 0;
  if (pass_) pass_->conclusive = false;
}

void HistoryCopier::watch_visit() {
  if (pass_->paused) return ask();
  if (std::exchange(pass_->line_bytes, link_.begun_line_bytes()) != link_.begun_line_bytes())
    pass_->moved = net::machine_time();
  if (net::machine_time() - pass_->moved > kVisitPatience) leave_peer(false);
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

void HistoryCopier::visit_from(core::Member first) {
  const core::Node& node = runtime_.engine.node();
  for (core::Member peer = first; peer < runtime_.config.size() && runtime_.delivered.first_missing(1) != 0; ++peer) {
    if (peer == runtime_.self || !node.voters().has(peer)) continue;
    if (runtime_.gate.open_for(peer) && node.parts().peers.links().hears(peer) && peer < membership_.peers().size()) {
      pass_->peer = peer;
      pass_->wanted = 1;
      pass_->peer_copies = false;
      pass_->moved = net::machine_time();
      return link_.connect(net::tcp_endpoint(membership_.peers()[peer].address));
    }
    if (runtime_.may_run(peer)) pass_->conclusive = false;
  }
  end_pass();
}

void HistoryCopier::ask() {
  pass_->moved = net::machine_time();
  pass_->paused = log_lags();
  if (pass_->paused) return;
  pass_->wanted = runtime_.delivered.first_missing(pass_->wanted);
  if (pass_->wanted != 0) return link_.send(net::Json{{"type", "TAIL"}, {"from", pass_->wanted}, {"raw", true}}.dump());
  if (!pass_->peer_copies) pass_->exhausted.insert(pass_->peer);
  leave_peer(true);
}

void HistoryCopier::on_answer(const std::string& line) {
  if (const auto entries = net::entries_in_raw_line(line)) return on_entries(*entries);
  try {
    const net::Json answer = net::parse_received(line);
    if (net::text_at(answer, "type") == "GONE") {
      pass_->wanted = std::max(net::number_at(answer, "next"), pass_->wanted + 1);
      if (answer.contains("copying")) pass_->peer_copies = true;
      return ask();
    }
    if (const auto entries = entries_in(answer, runtime_.config); !entries.empty()) return on_entries(entries);
    // The peer has not got so far yet. Unless it is stalled, it may soon deliver the event from its own log.
    leave_peer(answer.value("stalled", net::Json()) == true);
  } catch (const net::BadValue&) {
    leave_peer(false);
  }
}

void HistoryCopier::on_entries(const std::vector<core::Entry>& entries) {
  const core::Seq first = std::exchange(pass_->wanted, runtime_.delivered.fill(pass_->wanted, entries));
  if (pass_->wanted == first) return leave_peer(false);
  pass_->copied += pass_->wanted - first;
  settled_to_ = std::min(settled_to_, first - 1);
  ask();
}

void HistoryCopier::leave_peer(bool conclusive) {
  link_.close();
  pass_->paused = false;
  if (!conclusive) pass_->conclusive = false;
  visit_from(static_cast<core::Member>(pass_->peer + 1));
}

void HistoryCopier::end_pass() {
  if (pass_->conclusive) {
    settled_to_ = pass_->end;
    exhausted_ = pass_->exhausted;
  }
  if (pass_->copied > 0)
    log_("has copied " + std::to_string(pass_->copied) + " events of the history from other members");
  next_pass_ = net::machine_time() + kPassInterval;
  pass_.reset();
}

}  // namespace tools
