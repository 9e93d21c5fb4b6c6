#include "sim/programs/clients/maelstrom_clients.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "core/base/check.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/clients/answers.hpp"
#include "sim/programs/clients/final_reads.hpp"
#include "sim/programs/clients/history_problems.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

constexpr std::uint32_t kSetupClient = 0;
constexpr core::Duration kReadinessPoll = core::Duration::ms(10);
constexpr std::string_view kJudge = "judge";  // a service, see OrderedEvents and AgreedValues
constexpr std::string_view kSilent = "has printed nothing at all: does it flush its stdout after each line?";

std::string client_name(std::uint32_t number) {
  return "c" + std::to_string(number);
}

// The number in "c12"; none: this is no client's name.
std::optional<std::uint32_t> client_number(std::string_view name) {
  if (name.size() < 2 || name.size() > 10 || name[0] != 'c') return std::nullopt;
  std::uint32_t number = 0;
  for (const char digit : name.substr(1)) {
    if (digit < '0' || digit > '9') return std::nullopt;
    number = number * 10 + static_cast<std::uint32_t>(digit - '0');
  }
  return number;
}

bool is_omission(const Contradiction& contradiction) {
  return contradiction.operations.empty() || contradiction.rule == "not-available";
}

void read_names(PlannedRequest& submit) {
  const Json body = Json::parse(submit.body);
  submit.event = body["event"].get<std::string>();
  for (const Json& cause : body["depends_on"]) submit.causes.push_back(cause.get<std::string>());
}

// `body`: null if there was no answer in time.
sim::Outside::Fact fact_of(core::Kind kind, const OpenRequests::Request& request, const Json& body) {
  const auto number = static_cast<std::uint64_t>(request.msg_id);
  sim::Outside::Fact fact{.record = {.kind = kind,
                                     .type = core::MessageType::program,
                                     .node = request.node,
                                     .id = core::EventId::asked_by(request.client, number)}};
  if (!body.is_null()) fact.more.detail = type_in(body), fact.more.fact = body_text(body);
  return fact;
}

}  // namespace

MaelstromClients::MaelstromClients(TestPlan plan, std::uint64_t seed, HistoryChecker check)
    : plan_{std::move(plan)},
      seed_{seed},
      check_{std::move(check)},
      pace_{core::Rng::stream(seed, core::Purpose::client, {2})},
      delays_{core::Rng::stream(seed, core::Purpose::client, {3})},
      generator_{make_generator(plan_, seed)},
      services_{make_services(seed)},
      setup_{plan_},
      planned_{plan_.requests},
      next_operation_{core::Instant{} + NodeSetup::kTimeout},
      has_printed_(plan_.node_names.size()),
      agreement_{plan_.node_names} {
  core::check(plan_.problem().empty(), "the test plan is usable");
  if (plan_.fresh_clients && plan_.has_final_reads()) replace_waiting_at_ = plan_.first_final_read();
  if (plan_.judges_order()) {
    events_.emplace(plan_.node_names.size());
    std::ranges::for_each(planned_, read_names);
  }
  for (std::uint32_t i = 0; i < plan_.concurrency; ++i)
    clients_.push_back({.number = i + 1, .node = static_cast<core::Member>(i % plan_.node_names.size())});
}

void MaelstromClients::on_start(core::Instant now, core::Member node, Output& out) {
  if (events_) events_->on_start(node);
  read_back_.doubt(now, now);
  for (Client& client : clients_)
    if (client.node == node && client.busy && plan_.fresh_clients) replace(client);
  send_setup(now, node, setup_.on_start(node), out);
}

// Its open request may still be answered.
void MaelstromClients::replace(Client& client) const {
  client.number += plan_.concurrency;
  client.busy = false;
}

void MaelstromClients::on_line(core::Instant now, core::Member from, std::string_view line, Output& out) {
  has_printed_[from] = true;
  NodeLine read = read_line(line);
  if (!read.rule.empty()) report(now, from, read.rule, "printed " + read.detail);
  if (!read.message) return;
  WireMessage& message = *read.message;
  const bool to_judge = message.dest == kJudge;
  if (const std::string marked = mark_long_integers(line); marked != line)
    message.body = read_line(marked).message->body;
  if (to_judge || services_.contains(message.dest)) return on_service_request(now, from, message, out);
  if (member_of(message.dest) != core::kNobody) return;  // it came here for what is wrong with it, and is on its way
  on_answer(now, from, std::move(message), out);
  ask_due(now, out);
}

void MaelstromClients::on_timers(core::Instant now, Output& out) {
  while (const auto request = requests_.expire(now)) on_timeout(now, *request, out);
  ask_due(now, out);
}

core::Instant MaelstromClients::next_timer() const {
  const core::Instant next = std::min(requests_.next_deadline(), next_ask());
  return std::ranges::any_of(clients_, &Client::busy) ? std::min(next, replace_waiting_at_) : next;
}

// --- Clients ask.

void MaelstromClients::ask_due(core::Instant now, Output& out) {
  if (!begun_ && (setup_.complete() || now >= next_operation_)) {
    if (!servers_ready_()) {
      next_operation_ = now + kReadinessPoll;
      return;
    }
    begun_ = true;
    next_operation_ = std::max(now, core::Instant{} + plan_.start);
    if (plan_.interval == core::Duration::forever() && plan_.requests.empty()) next_operation_ = plan_.last_operation();
  }
  if (now >= plan_.last_operation()) next_operation_ = std::max(next_operation_, reads_from_);
  if (now >= replace_waiting_at_) {
    replace_waiting_at_ = core::Instant::never();
    for (Client& client : clients_)
      if (client.busy) replace(client);
  }
  if (begun_) resolve_roles(now);
  while (next_ask() <= now) ask_once(now, out);
}

void MaelstromClients::resolve_roles(core::Instant now) {
  for (PlannedRequest& request : planned_) {
    if (request.at > now) return;
    const core::Member node = request.role && facts_ != nullptr ? facts_->node_in(*request.role) : core::kNobody;
    if (node != core::kNobody) request.node = node;
    request.role.reset();
  }
}

core::Instant MaelstromClients::next_ask() const {
  if (!begun_) return next_operation_;
  if (std::ranges::none_of(clients_, [this](const Client& client) { return is_free(client); }))
    return core::Instant::never();
  const auto planned = next_planned();
  const core::Instant planned_at = planned == planned_.end() ? core::Instant::never() : planned->at;
  const core::Instant of_test = plan_.requests.empty() ? next_operation_ : std::max(next_operation_, planned_at);
  if (of_test < plan_.last_operation() && !overtime_) return of_test;
  const core::Instant next = std::max(next_operation_, reads_from_);
  return plan_.has_final_reads() && next < reads_until_ ? next : core::Instant::never();
}

std::vector<std::size_t> MaelstromClients::free_clients() const {
  std::vector<std::size_t> free;
  for (std::size_t i = 0; i < clients_.size(); ++i)
    if (is_free(clients_[i])) free.push_back(i);
  return free;
}

std::vector<PlannedRequest>::const_iterator MaelstromClients::next_planned() const {
  if (planned_.empty()) return planned_.end();
  const std::vector<std::size_t> free = free_clients();
  return std::find_if(planned_.begin(), planned_.end(), [&](const PlannedRequest& request) {
    const auto is_cause = [&](const PlannedRequest& one) { return sim::is_listed(request.causes, one.event); };
    if (!request.causes.empty() && std::any_of(planned_.data(), &request, is_cause)) return false;
    if (request.role) return true;  // its node is known only at its time
    return std::any_of(free.begin(), free.end(), [&](std::size_t i) { return clients_[i].node == request.node; });
  });
}

void MaelstromClients::ask_planned(core::Instant now, Output& out) {
  const auto next = next_planned();
  const PlannedRequest request = *next;
  planned_.erase(next);
  for (const std::size_t i : free_clients()) {
    Client& client = clients_[i];
    if (client.node != request.node) continue;
    const Json written = Json::parse(mark_long_integers(request.body));
    Json body = generator_->planned(client.number, written);
    if (events_) events_->name_next(request.event);
    return start_operation(now, client, std::move(body), false, out);
  }
}

// Jepsen draws the time between operations from a uniform distribution, and a random free client for each.
void MaelstromClients::ask_at_random(core::Instant now, std::vector<std::size_t> free, Output& out) {
  const bool chains = plan_.chain > 1;
  if (chains && facts_ != nullptr)
    std::erase_if(free, [&](std::size_t i) { return !facts_->nodes.runs(clients_[i].node); });
  next_operation_ = now + kReadinessPoll;
  if (free.empty()) return;
  const std::size_t first = free[pace_.below(free.size())];
  std::erase_if(free, [&](std::size_t i) { return i == first || clients_[i].node != clients_[first].node; });
  free.resize(plan_.burst == 1 || chains ? 0 : std::min<std::size_t>(free.size(), pace_.below(plan_.burst)));
  free.push_back(first);
  const auto interval_at = [&](core::Instant at) {
    return sim::interval_at(at - core::Instant{}, plan_.interval, plan_.rate_at);
  };
  const core::Duration interval = interval_at(now);
  next_operation_ = now;
  for (const std::size_t i : free) {
    core::Rng rng = core::Rng::stream(seed_, core::Purpose::workload, {history_.size()});
    const core::Duration gap{static_cast<std::int64_t>(pace_.below(2 * static_cast<std::uint64_t>(interval.ns)))};
    const std::uint32_t client = clients_[i].number;
    Json request = may_write(now) ? generator_->next(client, rng) : generator_->next_read(client, rng);
    next_operation_ = next_operation_ + (chains && !request.is_null() ? chain_.add(request, gap) : gap);
    if (!request.is_null()) start_operation(now, clients_[i], read_back_.before(std::move(request)), false, out);
  }
  for (const sim::RateChange& change : plan_.rate_at)  // a higher rate begins on time
    if (const core::Instant at = core::Instant{} + change.at; at > now && interval_at(at) < interval)
      next_operation_ = std::min(next_operation_, at);
}

void MaelstromClients::ask_once(core::Instant now, Output& out) {
  if (now < plan_.last_operation() && !plan_.requests.empty()) return ask_planned(now, out);
  const std::vector<std::size_t> free = free_clients();
  if (now < plan_.last_operation()) return ask_at_random(now, free, out);
  Client& client = clients_[*std::min_element(free.begin(), free.end(), [&](std::size_t a, std::size_t b) {
    return clients_[a].final_reads < clients_[b].final_reads;
  })];
  Json request = generator_->final_read(client.number, client.final_reads++);
  client.done = request.is_null();
  if (client.done) return;
  next_operation_ = now + generator_->final_interval();
  start_operation(now, client, std::move(request), true, out);
}

void MaelstromClients::start_operation(core::Instant now, Client& client, Json request, bool last, Output& out) {
  client.busy = true;
  is_checked_ = false;
  if (last) ++open_final_reads_;
  const core::Instant deadline = now + plan_.request_timeout();
  const std::int64_t msg_id = send_request({client.number, client.node, history_.size(), deadline}, request, out);
  history_.push_back({.client = client.number,
                      .node = client.node,
                      .request = std::move(request),
                      .answer = nullptr,
                      .begin = now,
                      .end = core::Instant::never(),
                      .result = Operation::Result::unknown,
                      .last = last,
                      .msg_id = static_cast<std::uint64_t>(msg_id)});
  if (events_) events_->on_request(history_.back(), out.facts);
}

// --- Nodes answer, or do not.

void MaelstromClients::on_answer(core::Instant now, core::Member from, WireMessage message, Output& out) {
  const std::optional<std::uint32_t> client = client_number(message.dest);
  const auto text = [&] { return excerpt_of(body_text(message.body)); };
  if (!client || !requests_.sent(*client, 1))
    return report(now, from, "unknown-destination",
                  "sent a message to " + excerpt_of(message.dest) + ", which is no node, service or client: " + text());
  const Json in_reply_to = message.body.value("in_reply_to", Json());
  const std::string type = type_in(message.body);
  if (in_reply_to.is_null() && !type.ends_with("_ok") && type != "error") return;  // no answer, and not meant as one
  if (!requests_.sent(*client, in_reply_to))
    return report(now, from, "unasked-answer",
                  "sent " + message.dest + " a message whose in_reply_to is " + body_text(in_reply_to) +
                      ", which is the msg_id of none of its requests: " + text());
  const auto request = requests_.answer(*client, in_reply_to);
  if (!request) return;  // late or repeated
  Json answer = std::move(message.body);
  answer.erase("in_reply_to");
  answer.erase("msg_id");
  out.facts.push_back(fact_of(core::Kind::answer, *request, answer));
  if (*client == kSetupClient) return on_setup_answer(now, *request, answer, out);
  const Operation::Result result = result_of(history_[request->tag].request, answer);
  finish_operation(now, *request, result, std::move(answer), out);
}

void MaelstromClients::on_setup_answer(core::Instant now, const OpenRequests::Request& request, const Json& answer,
                                       Output& out) {
  const NodeSetup::Next next = setup_.on_answer(request.node, request.tag, answer);
  if (!next.problem.empty())
    report(now, request.node, "malformed-answer", "answered " + excerpt_of(body_text(answer)) + "; " + next.problem);
  if (!next.request.is_null()) send_setup(now, request.node, next.request, out);
}

void MaelstromClients::on_timeout(core::Instant now, const OpenRequests::Request& request, Output& out) {
  if (request.client == kSetupClient) return on_setup_timeout(now, request, out);
  out.facts.push_back(fact_of(core::Kind::answer, request, nullptr));
  finish_operation(now, request, result_without_answer(history_[request.tag].request), nullptr, out);
}

void MaelstromClients::on_setup_timeout(core::Instant now, const OpenRequests::Request& request, Output& out) {
  OpenRequests::Request extended = request;
  extended.deadline = std::min(now, stalled_until_(request.node)) + NodeSetup::kTimeout;
  if (extended.deadline > now) return requests_.reopen(extended);
  const std::string type = setup_.on_timeout(request.node, request.tag);
  if (type.empty()) return;  // it was for a process that has ended
  out.facts.push_back(fact_of(core::Kind::answer, request, nullptr));
  report(
      now, request.node, "no-" + type + "-answer",
      "did not answer " + type + " within 10 s" + (has_printed_[request.node] ? "" : "; it " + std::string(kSilent)));
}

void MaelstromClients::finish_operation(core::Instant now, const OpenRequests::Request& request,
                                        Operation::Result result, Json answer, Output& out) {
  Operation& operation = history_[request.tag];
  operation.result = result;
  operation.answer = std::move(answer);
  is_checked_ = false;
  if (operation.last) --open_final_reads_;
  Client& client = clients_[(request.client - 1) % plan_.concurrency];
  const bool waits = client.number == request.client;  // else it was replaced
  if (waits) client.busy = false;
  if (result != Operation::Result::unknown)
    operation.end = now;
  else if (waits)
    replace(client);
  if (events_) events_->on_result(operation, out.facts);
  chain_.on_result(operation);
  if (!plan_.keeps_answers && sim::workload_named(plan_.workload).reads_sets()) packer_.pack(history_, operation);
  Json next = generator_->on_result(operation);
  const bool has_read_back = read_back_.on_result(operation);
  if (overtime_) {
    on_result_in_overtime(now, operation, has_read_back);
    const bool reads_on = has_read_back && read_back_.any_unread() && overtime_->progress;
    if (waits && reads_on && !client.busy) start_operation(now, client, read_back_.next(), false, out);
  } else if (waits && !next.is_null() && plan_.requests.empty() && may_write(now)) {
    start_operation(now, client, std::move(next), false, out);
  }
}

// --- Messages.

void MaelstromClients::on_service_request(core::Instant now, core::Member from, const WireMessage& message,
                                          Output& out) {
  const bool to_judge = message.dest == kJudge;
  Json answer = to_judge ? on_delivery(now, from, message.body, out)
                         : services_.at(message.dest)->handle(message.src, message.body);
  if (to_judge && !message.body.contains("msg_id")) return;  // the sender does not want to know
  if (!to_judge && !overtime_) service_messages_ += 2;
  answer["in_reply_to"] = message.body.value("msg_id", Json());
  const core::Member sender = member_of(message.src);
  send(sender == core::kNobody ? from : sender, message.dest, answer, plan_.latency * 2 + short_delay(), out);
}

Json MaelstromClients::on_delivery(core::Instant now, core::Member from, const Json& body, Output& out) {
  std::string problem = delivery_problem(body);
  if (problem.empty() && events_)
    problem = events_->on_delivery(from, delivery_in(body), out.facts);
  else if (problem.empty())
    agreement_.on_delivery(now, from, delivery_in(body), out.facts);
  if (problem.empty()) return {{"type", "deliver_ok"}};
  report(now, from, "wrong-delivery", problem);
  return service_error(12, problem);
}

void MaelstromClients::send_setup(core::Instant now, core::Member node, const Json& body, Output& out) {
  send_request({kSetupClient, node, setup_.starts(node), now + NodeSetup::kTimeout}, body, out);
}

std::int64_t MaelstromClients::send_request(OpenRequests::Request request, const Json& body, Output& out) {
  request.msg_id = requests_.open(request);
  out.facts.push_back(fact_of(core::Kind::request, request, body));
  Json numbered = {{"type", body["type"]}, {"msg_id", request.msg_id}};
  numbered.update(body);
  const bool setup = request.client == kSetupClient;  // nothing may overtake `init`
  const bool at_once = setup || plan_.burst > 1;
  send(request.node, client_name(request.client), numbered, at_once ? core::Duration{} : short_delay(), out);
  return request.msg_id;
}

void MaelstromClients::send(core::Member to, std::string_view from, const Json& body, core::Duration delay,
                            Output& out) {
  std::string line = unmark_long_integers(write_line(next_line_++, from, plan_.node_names[to], body));
  out.lines.push_back({to, std::move(line), delay});
}

core::Member MaelstromClients::member_of(std::string_view name) const {
  const auto found = std::find(plan_.node_names.begin(), plan_.node_names.end(), name);
  return found == plan_.node_names.end() ? core::kNobody : static_cast<core::Member>(found - plan_.node_names.begin());
}

// --- Problems.

void MaelstromClients::report(core::Instant now, core::Member node, const std::string& rule,
                              const std::string& detail) {
  if (reported_.emplace(node, rule).second)
    problems_.push_back({rule, plan_.node_names[node] + " (" + sim::in_seconds(now) + ") " + detail, node, now});
}

std::vector<sim::Outside::Problem> MaelstromClients::end(core::Instant now) {
  for (core::Member node = 0; node < has_printed_.size(); ++node)
    if (setup_.waits(node) && !has_printed_[node]) report(now, node, "no-init-answer", std::string(kSilent));
  if (!servers_ready_()) return take_problems();
  std::vector<Problem> unanswered = unanswered_types(history_, before_overtime().size(), plan_).problems;
  if (unanswered.empty() && events_ && !history_.empty() && !events_->any_delivered())
    problems_.push_back({"nothing-delivered", "no node has told the service `judge` of an event that it delivers"});
  report_history();
  for (const Contradiction& contradiction : contradictions_) {
    if (!is_omission(contradiction)) continue;
    unanswered.push_back(problem_of(contradiction, history_));
    reported_contradictions_.push_back(contradiction);
  }
  for (Problem& problem : unanswered) {
    if (problem.rule == "not-decided" && plan_.has_final_reads()) quote_last_read(problem, history_, plan_);
    problems_.push_back(std::move(problem));
  }
  return take_problems();
}

void MaelstromClients::check_history() {
  if (std::exchange(is_checked_, true)) return;
  const Check check = [this](const History& history) { return check_(plan_.workload, history); };
  const bool has_faults = overtime_ && facts_ != nullptr && !facts_->faults.all().empty();
  contradictions_ = has_faults ? check_by_parts(check, history_, overtime_->aftermath,
                                                facts_->faults.all().front().from - plan_.time_to_spread())
                               : check(history_);
}

// A run is named after its first problem, and a wrong answer says more than a missing one. So those come at the end.
void MaelstromClients::report_history() {
  check_history();
  const std::size_t before = reported_contradictions_.size();
  for (const Contradiction& contradiction : contradictions_) {
    const auto earlier = std::span{reported_contradictions_}.first(before);
    if (is_omission(contradiction) || std::ranges::count(earlier, contradiction.rule, &Contradiction::rule) > 0)
      continue;
    problems_.push_back(problem_of(contradiction, history_));
    reported_contradictions_.push_back(contradiction);
  }
}

}  // namespace tools
