#include "tools/live/emulator/link_layer.hpp"

#include <chrono>
#include <utility>

namespace tools {

using sim::Fate;

LinkLayer::LinkLayer(boost::asio::io_context& io, core::Member self, EmulatedEnvironment& environment,
                     TraceWriter& trace, net::Transport& sockets)
    : self_{self}, environment_{environment}, trace_{trace}, sockets_{sockets}, timer_{io} {}

void LinkLayer::update_environment() {
  environment_.update();
  if (environment_.take_clock_change()) engine_->clock_changed();
  for (const sim::SoonerArrivals& sooner : environment_.take_sooner()) move_delayed(sooner);
}

void LinkLayer::move_delayed(const sim::SoonerArrivals& sooner) {
  for (auto waiting = std::exchange(delayed_, {}); !waiting.empty(); waiting.pop()) {
    Delayed next = waiting.top();
    const auto* broken = std::get_if<net::LinkDown>(&next.content);
    const core::Member from = broken != nullptr ? broken->peer : std::get<core::Message>(next.content).from;
    next.at = sooner.of({from, self_}, next.at);
    delayed_.push(std::move(next));
  }
  set_timer();
}

void LinkLayer::send(core::Member to, const core::Message& message, std::string_view written) {
  update_environment();
  const bool leaves = open({self_, to});
  trace_.sent(message, to, engine_->node().epoch(), environment_.carried_by(message), [&] {
    if (leaves) sockets_.send(to, message, written);
  });
  if (!leaves) trace_.dropped(message, {self_, to}, "closed");
}

void LinkLayer::on_message(core::Message message, std::string_view) {
  update_environment();
  const core::Instant now = environment_.run_time();
  const Fate fate = environment_.network().send(now, message.from, self_, size_of(message), message.type(), {},
                                                environment_.carried_by(message));
  if (fate.kind != Fate::Kind::arrives)
    return trace_.dropped(message, {message.from, self_}, fate.kind == Fate::Kind::lost ? "lost" : "closed");
  delay_until(fate.at, message);
  if (fate.copy != core::Instant::never()) delay_until(fate.copy, std::move(message));
  deliver_due();
}

void LinkLayer::on_link_down(core::Member peer) {
  update_environment();
  if (!open({peer, self_}) || environment_.is_silent(peer)) return;
  delay_until(environment_.network().latency_from(environment_.run_time(), peer, self_), net::LinkDown{peer});
  deliver_due();
}

void LinkLayer::delay_until(core::Instant at, Content content) {
  delayed_.push({at, ++order_, std::move(content)});
}

void LinkLayer::deliver_due() {
  while (!delayed_.empty() && delayed_.top().at <= environment_.run_time()) {
    const Delayed next = delayed_.top();
    delayed_.pop();
    deliver(next);
  }
  set_timer();
}

void LinkLayer::deliver(const Delayed& due) {
  update_environment();
  if (const auto* broken = std::get_if<net::LinkDown>(&due.content)) {
    if (open({broken->peer, self_})) engine_->on_link_down(broken->peer);
    return;
  }
  const auto& message = std::get<core::Message>(due.content);
  if (!open({message.from, self_})) return trace_.dropped(message, {message.from, self_}, "closed");
  trace_.received(message);
  engine_->on_message(message, {});
  if (auto lie = environment_.forgery_after(message)) engine_->on_message(std::move(*lie), {});
}

void LinkLayer::set_timer() {
  if (delayed_.empty()) return;
  timer_.expires_at(environment_.machine_time_of(delayed_.top().at));
  timer_.async_wait([this](boost::system::error_code error) {
    if (!error) deliver_due();
  });
}

}  // namespace tools
