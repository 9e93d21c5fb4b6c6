#include "tools/remote/submitter.hpp"

#include <poll.h>

#include <algorithm>
#include <iostream>
#include <iterator>
#include <random>

#include "net/api/client_api.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "sim/scenario/units.hpp"
#include "sim/text/json.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/remote/find_nodes.hpp"

namespace tools {
namespace {

constexpr std::size_t kMaxPending = 1'000;                      // lines
constexpr core::Duration kGiveUpAfter = core::Duration::s(15);  // without a success
constexpr core::Duration kConnectInterval = core::Duration::ms(50);
constexpr core::Duration kStatusTimeout = core::Duration::s(2);  // for a node's first answer
constexpr core::Duration kShowProblemAfter = core::Duration::s(1);
constexpr int kPollMs = 500;

// No other client has it.
std::string random_name() {
  std::random_device device;
  return "submit-" + std::to_string(std::uint64_t{device()} << 32 | device());
}

}  // namespace

Submitter::Submitter(const SubmitOptions& options, std::vector<Endpoint> nodes, int input)
    : options_{options},
      client_{options.client.empty() ? random_name() : options.client},
      nodes_{std::move(nodes)},
      input_{input},
      socket_{options.contact} {}

ExitCode Submitter::run() {
  catch_interrupts();
  last_success_ = net::machine_time();
  while (!done() && !interrupted() && std::cout) {
    if (!socket_.open() && !connect()) break;
    wait_for_input();
    send_lines();
  }
  report_uncertain();
  if (interrupted()) return ExitCode::interrupted;
  return failed_ ? ExitCode::failed : ExitCode::held;
}

// Tries one node after another. False: none accepted anything for too long, or there is nothing more to submit.
bool Submitter::connect() {
  while (!interrupted()) {
    if (queued_.empty()) read_meanwhile();
    if (done()) return false;
    const core::Instant now = net::machine_time();
    const bool denied = !socket_.denial().empty();
    if (denied) problem_ = net::text_of(session_.node) + " " + socket_.denial();
    if (now - last_success_ > kGiveUpAfter || timeouts_ >= nodes_.size() || (denied && nodes_.size() == 1)) {
      give_up();
      return false;
    }
    show_problem(now);
    if (now < next_connect_) {
      poll(nullptr, 0, static_cast<int>((next_connect_ - now).ns / 1'000'000) + 1);
      continue;
    }
    next_connect_ = now + kConnectInterval;
    session_ = {.node = nodes_[next_node_++ % nodes_.size()], .connected = now};
    if (socket_.connect(session_.node)) {
      socket_.send(R"({"type":"STATUS"})");
      return true;
    }
    problem_ = net::text_of(session_.node) + " cannot be reached";
  }
  return false;
}

// Without a node: the input may have ended, and then none is needed any more.
void Submitter::read_meanwhile() {
  pollfd input{input_.descriptor(), POLLIN, 0};
  if (!input_.ended() && poll(&input, 1, 0) > 0) input_.read();
  queue_lines();
}

void Submitter::show_problem(core::Instant now) {
  if (now - last_success_ < kShowProblemAfter || problem_.empty() || std::exchange(problem_shown_, true)) return;
  std::cerr << problem_ << "; trying again for up to " << kGiveUpAfter.ns / 1'000'000'000 << " s" << std::endl;
}

void Submitter::disconnect(const std::string& why) {
  problem_ = net::text_of(session_.node) + " " + why;
  if (session_.is_node) {
    std::cerr << problem_;
    if (!pending_.empty()) std::cerr << "; unanswered lines, which are submitted again: " << pending_.size();
    std::cerr << '\n';
  }
  for (auto line = pending_.rbegin(); line != pending_.rend(); ++line) queued_.push_front(std::move(line->second));
  pending_.clear();
  socket_.close();
}

// Waits for an answer, or for a line if there is room for more.
void Submitter::wait_for_input() {
  const core::Instant now = net::machine_time();
  if (!session_.is_node && now - session_.connected > kStatusTimeout)
    return disconnect("does not answer as a node does");
  const bool idle = queued_.empty() && pending_.empty();
  if (session_.is_node && !session_.closing && idle) last_success_ = now;
  const bool room = pending_.size() + queued_.size() < kMaxPending && !input_.ended();
  if (socket_.wait(kPollMs, room ? input_.descriptor() : -1).other) input_.read();
  read_answers();
  if (!pending_.empty() && net::machine_time() - session_.last_answer > options_.timeout) on_timeout();
}

void Submitter::read_answers() {
  while (const auto answer = socket_.next_line()) on_answer(*answer);
  std::cout.flush();
  if (!socket_.open()) return disconnect("has closed the connection");
  if (session_.closing && pending_.empty()) socket_.close();
}

// The node may be stopped, or have no quorum. The next one gets the full time to be reached.
void Submitter::on_timeout() {
  ++timeouts_;
  last_success_ = net::machine_time();
  disconnect("has answered nothing for " + sim::show(options_.timeout));
}

void Submitter::queue_lines() {
  while (queued_.size() + pending_.size() < kMaxPending) {
    const auto text = input_.next_line();
    if (!text) break;
    const Line line{++lines_read_, *text};
    if (text->size() <= net::kMaxPayload) {
      queued_.push_back(line);
      continue;
    }
    const std::string reason = "longer than " + std::to_string(net::kMaxPayload) + " bytes";
    print({line.number, ""}, {{"rejected", reason}}, "rejected: " + reason, false);
  }
}

void Submitter::send_lines() {
  queue_lines();
  if (!socket_.open() || !session_.is_node || session_.closing) return;
  for (; !queued_.empty(); queued_.pop_front()) submit(queued_.front());
}

void Submitter::submit(const Line& line) {
  Json event{{"type", options_.type}, {"payload", net::json_of_bytes(line.text)}};
  // The node links the events of one connection. The first of them names the last one of the connection before. What
  // follows a repetition is not linked: if the first copy was ordered, the group rejects the second, and all that
  // depends on it. A node keeps the order of its own events anyway.
  if (options_.chain && !session_.repeated) event["chain"] = true;
  session_.repeated = line.submitted;
  if (options_.chain && !session_.submitted && !last_event_.empty()) event["depends_on"] = {last_event_};
  session_.submitted = true;
  const Json request{{"type", "SUBMIT_EVENT"}, {"group", options_.contact.group}, {"request", line.number},
                     {"client", client_},      {"number", line.number},           {"event", event}};
  socket_.send(request.dump());
  if (pending_.empty()) session_.last_answer = net::machine_time();
  pending_.emplace(line.number, line).first->second.submitted = true;
}

void Submitter::on_answer(const std::string& text) {
  const Json answer = net::parse_received(text);
  if (!answer.is_object()) return;
  const Json type = answer.value("type", Json());
  if (type == "STATUS") {
    session_.is_node = true;
    return add_peers_in(answer, nodes_);
  }
  const Json request = answer.value("request", Json());
  const auto found = request.is_number_unsigned() ? pending_.find(request.get<std::uint64_t>()) : pending_.end();
  if (found == pending_.end()) return;
  Line line = std::move(found->second);
  pending_.erase(found);
  session_.last_answer = net::machine_time();
  timeouts_ = 0;
  const bool refused =
      type == "REJECT" && answer.value("event", Json()).is_null() && answer.value("final", Json()) != true;
  const bool closed = type == "ERROR" && answer.value("closed", Json()) == true;
  if (!refused && !closed) return on_decision(answer, line);
  on_refusal(std::move(line), net::text_or_empty(answer, "reason"));
}

void Submitter::on_decision(const Json& answer, const Line& line) {
  last_success_ = net::machine_time();
  problem_shown_ = false;
  if (answer.value("type", Json()) != "ACK") {
    const std::string reason = answer.contains("reason") ? net::text_or_empty(answer, "reason") : "no reason given";
    return print(line, {{"rejected", reason}}, "rejected: " + reason, false);
  }
  last_event_ = net::text_or_empty(answer, "event");
  const Json seq = answer.value("seq", Json());
  print(line, {{"event", last_event_}, {"seq", seq}}, last_event_ + "  " + (seq.is_null() ? "-" : seq.dump()), true);
}

// The line was certainly not accepted, so it can be submitted again: to another node, or to this one a little later.
void Submitter::on_refusal(Line line, const std::string& reason) {
  if (reason == "overloaded") last_success_ = net::machine_time();
  problem_ = net::text_of(session_.node) + ": " + reason;
  session_.closing = true;
  next_connect_ = net::machine_time() + kConnectInterval;
  const auto place = std::ranges::find_if(queued_, [&](const Line& other) { return other.number > line.number; });
  queued_.insert(place, std::move(line));
}

void Submitter::give_up() {
  failed_ = true;
  const auto first = std::ranges::find(queued_, false, &Line::submitted);
  std::cerr << "no node accepts events (" << problem_ << "); not submitted: all from line "
            << (first == queued_.end() ? lines_read_ + 1 : first->number) << " on\n";
}

// Reports all lines that no node has answered, consecutive ones together. Some may wait to be submitted again.
void Submitter::report_uncertain() {
  for (; !queued_.empty() && queued_.front().submitted; queued_.pop_front())
    pending_.emplace(queued_.front().number, std::move(queued_.front()));
  for (auto first = pending_.begin(); first != pending_.end();) {
    std::uint64_t last = first->first;
    auto next = std::next(first);
    while (!options_.json && next != pending_.end() && next->first == last + 1) last = (next++)->first;
    const std::string range = last == first->first ? "" : ", and so is all up to line " + std::to_string(last);
    print(first->second, {{"uncertain", true}}, "uncertain: it may be ordered or not" + range, false);
    first = next;
  }
  pending_.clear();
}

void Submitter::print(const Line& line, const Json& fields, const std::string& text, bool accepted) {
  failed_ |= !accepted;
  if (options_.json) {
    Json json{{"line", line.number}};
    json.update(fields);
    std::cout << json.dump() << '\n';
  } else if (accepted) {
    std::cout << text << '\n';
  } else {
    std::cerr << "line " << line.number << " is " << text << '\n';
  }
}

}  // namespace tools
