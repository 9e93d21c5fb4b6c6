#include "tools/live/remote/consumer.hpp"

#include <poll.h>

#include <iostream>

#include "net/member/event_data.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {

using net::Json;

namespace {

constexpr int kIdleMs = 20, kNextNodeMs = 100;
constexpr core::Duration kFirstAnswerWithin = core::Duration::s(5);

// 0: there is no such number.
core::Seq seq_at(const Json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_number_unsigned() ? found->get<core::Seq>() : 0;
}

// Also while there is nothing to print: `tail | head` must end.
bool has_reader() {
  pollfd out{STDOUT_FILENO, 0, 0};
  return std::cout && poll(&out, 1, 0) <= 0;
}

std::string problem_with(const Json& answer) {
  return net::text_or_empty(answer, "type") == "ERROR" ? "answers: " + net::text_or_empty(answer, "reason")
                                                       : "does not answer";
}

// After an answer without events. Returns why that node will have none soon; empty: it may.
std::string wait_for_events(const Json& answer) {
  if (answer.value("has_leader", Json()) != true) return "knows no leader";
  if (answer.value("stalled", Json()) == true) return "delivers nothing, though events wait";
  poll(nullptr, 0, kIdleMs);
  return "";
}

}  // namespace

Consumer::Consumer(const TailOptions& options, NodeList nodes)
    : options_{options}, nodes_{std::move(nodes)}, socket_{options.contact}, left_{options.count} {
  cursor_.next = options.from;
  cursor_.load(options.cursor);
  cursor_.save(options.cursor);
  if (cursor_.group_id != Cursor::kUnknown) nodes_.keep_to(cursor_.group_id);
}

bool Consumer::goes_on() const {
  return left_ > 0 && !interrupted() && has_reader();
}

bool Consumer::is_gone_at_all_voters() const {
  return !gone_.empty() &&
         std::ranges::all_of(voters_, [&](const std::string& voter) { return gone_.contains(voter); });
}

Consumer::Gone Consumer::nearest_gone() const {
  return std::ranges::min_element(gone_, {}, [](const auto& one) { return one.second.next; })->second;
}

// Each node is asked once for event 1. A member that is down is not awaited, or a full history could not be read.
void Consumer::choose_oldest() {
  if (std::exchange(has_oldest_, std::nullopt)) return gone_.clear();  // that node has failed
  if (is_gone_at_all_voters() || (!gone_.empty() && turn_ + 1 - gone_since_ >= nodes_.size()))
    has_oldest_ = nearest_gone().node;
}

ExitCode Consumer::run() {
  catch_interrupts();
  const core::Instant begun = net::machine_time();
  for (; goes_on(); ++turn_) {
    const Endpoint node = has_oldest_ ? *has_oldest_ : nodes_.next();
    std::string problem = read_from(node);
    if (!goes_on()) break;
    if (!socket_.denial().empty()) problem = socket_.denial();
    if (!problem.empty() && std::exchange(problems_[node], problem) != problem)
      std::cerr << net::text_of(node) << ' ' << inert_text(problem) << '\n';
    if (cursor_.next == 0) {
      choose_oldest();
    } else if (is_gone_at_all_voters()) {
      std::cerr
          << "no node has event " << cursor_.next << " any more; go on with --from " << nearest_gone().next
          << ". If `status --json` lists it under history_gaps, it was lost or deleted; otherwise let the nodes keep "
             "more with --history\n";
      return ExitCode::failed;
    }
    if (differs_since_ && turn_ + 1 - *differs_since_ >= nodes_.size()) {
      std::cerr
          << "the events read so far are of another history: the group was restored or founded anew. To read this one, "
          << (options_.cursor.empty() ? "" : "delete " + options_.cursor + " and ") << "choose --from\n";
      return ExitCode::failed;
    }
    const bool hopeless = !socket_.denial().empty() || net::machine_time() > begun + kFirstAnswerWithin;
    if (!answered_ && turn_ + 1 >= nodes_.size() && hopeless) return ExitCode::failed;
    if (!problem.empty()) poll(nullptr, 0, kNextNodeMs);
  }
  return interrupted() ? ExitCode::interrupted : std::cout ? ExitCode::held : ExitCode::failed;
}

std::string Consumer::read_from(const Endpoint& node) {
  if (!socket_.connect(node)) return "cannot be reached";
  nodes_.on_reached(node);
  std::string problem = greet();
  if (problem.empty()) problem = compare_previous();
  while (problem.empty() && goes_on()) {
    if (nodes_.wants_status()) nodes_.learn(socket_.ask({{"type", "STATUS"}}));
    Json answer = socket_.ask({{"type", "TAIL"}, {"from", cursor_.next == 0 && !has_oldest_ ? 1 : cursor_.next}});
    const std::string type = net::text_or_empty(answer, "type");
    if (type == "GONE") return on_gone(node, answer);
    if (type != "EVENTS" || !print(answer["events"])) return problem_with(answer);
    if (answer["events"].empty()) problem = wait_for_events(answer);
  }
  return problem;
}

std::string Consumer::on_gone(const Endpoint& node, const Json& answer) {
  if (answer.contains("copying")) {
    gone_.erase(member_);
    return "still copies the history from other members";
  }
  if (gone_.empty()) gone_since_ = turn_;
  gone_[member_] = {node, seq_at(answer, "next")};
  if (cursor_.next == 0) return "";
  return "does not have event " + std::to_string(cursor_.next) + "; its next is " +
         std::to_string(seq_at(answer, "next"));
}

std::string Consumer::greet() {
  const Json status = socket_.ask({{"type", "STATUS"}});
  if (net::text_or_empty(status, "type") != "STATUS") return problem_with(status);
  answered_ = true;
  group_id_ = net::text_or_empty(status, "group_id");
  if (const std::string why = nodes_.learn(status); !why.empty())
    return nodes_.is_of_other_group(status) ? other_history(why) : why;
  member_ = net::text_or_empty(status, "member");
  has_diverged_ = status.contains("diverged");
  if (voters_.empty() || status.value("leader", Json()).is_string()) {
    voters_.clear();
    for (const Json& voter : status.value("voters", Json::array()))
      if (voter.is_string()) voters_.push_back(voter.get<std::string>());
  }
  // Its id is not known yet, and it may become a member between two requests.
  return status.contains("progress") ? "is not a member yet" : "";
}

// Waits until the node has the event that was read last. One that it has dropped cannot be compared.
std::string Consumer::compare_previous() {
  core::Instant beyond_since = net::machine_time();
  while (cursor_.has_read && goes_on()) {
    Json answer = socket_.ask({{"type", "TAIL"}, {"from", cursor_.next - 1}});
    if (answer["type"] == "GONE") return "";
    const Json& events = answer["events"];
    if (!events.is_array() || (!events.empty() && !events[0].is_object())) return problem_with(answer);
    if (!events.empty()) {
      if (cursor_.previous == Cursor::kUnknown || cursor_.previous == checksum_of_event(events[0])) break;
      return other_history("has another event " + std::to_string(cursor_.next - 1) + " than the one that was read");
    }
    if (std::string problem = wait_for_events(answer); !problem.empty()) return problem;
    // A leader has all that was ever delivered, unless it has been replaced and does not know it yet.
    const core::Instant now = net::machine_time();
    if (!answer.contains("end") || seq_at(answer, "end") >= cursor_.next - 1) beyond_since = now;
    if (std::cmp_greater((now - beyond_since).ns / 1'000'000, seq_at(answer, "patience_ms")))
      return other_history("ends with event " + answer["end"].dump() + ", but " + std::to_string(cursor_.next - 1) +
                           " was read");
  }
  if (!has_diverged_) differs_since_.reset();
  return "";
}

std::string Consumer::other_history(const std::string& why) {
  if (!differs_since_) differs_since_ = turn_;
  return why;
}

bool Consumer::print(const Json& events) {
  if (events.empty()) return true;
  for (auto event = events.begin(); event != events.end() && left_ > 0; ++event, --left_) {
    const core::Seq seq = seq_at(*event, "seq");
    if (seq == 0 || (cursor_.next != 0 && seq != cursor_.next)) return false;
    if (cursor_.next == 0 && seq != 1)
      std::cerr << "begins at event " << seq << ": no member that answers has the earlier ones\n";
    std::cout << inert_json(net::dumped(*event)) << '\n';
    cursor_.next = seq + 1;
    cursor_.has_read = true;
    const bool last = left_ == 1 || std::next(event) == events.end();
    cursor_.previous = last ? checksum_of_event(*event) : Cursor::kUnknown;
  }
  if (!group_id_.empty()) cursor_.group_id = group_id_;
  if (std::cout.flush()) cursor_.save(options_.cursor);
  differs_since_.reset();
  has_oldest_.reset();
  gone_.clear(), problems_.clear();
  return true;
}

}  // namespace tools
