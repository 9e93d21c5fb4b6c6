#include "tools/runs/figures/figure_table.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <numeric>
#include <tuple>

#include "sim/judge/facts/running_leaders.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/figures/run_times.hpp"

namespace tools {
namespace {

using Value = std::optional<double>;

constexpr std::uint64_t kMedian = 500, kP99 = 990, kLongest = 1000;  // per mille
constexpr double kNsPerMs = 1e6;

const sim::Judgement& judged(const Result& result) {
  return result.outcome.judgement;
}

bool is_built_in(const Result& result) {
  return node_traits(*result.job.scenario).have_roles;
}

bool has_leaders(const Result& result) {
  return sim::knows_leaders(*result.job.scenario);
}

Value count_if(bool applies, std::uint64_t count) {
  return applies ? Value{static_cast<double>(count)} : std::nullopt;
}

Value quantile_of(const Distribution& times, std::uint64_t per_mille) {
  return times.count() == 0 ? std::nullopt : Value{static_cast<double>(times.quantile(per_mille).ns) / kNsPerMs};
}

// Rounded as the waits are.
Value in_ms(std::optional<core::Duration> time) {
  Distribution one;
  if (time) one.add(*time);
  return quantile_of(one, kLongest);
}

template <Distribution RunTimes::*Times, std::uint64_t PerMille>
Value wait(const Result& result) {
  return result.times ? quantile_of(*result.times.*Times, PerMille) : std::nullopt;
}

Value longest_failover(const Result& result) {
  return judged(result).failovers.empty() ? std::nullopt : in_ms(judged(result).longest_failover);
}

template <std::uint64_t PerMille>
Value wait_for_answer(const Result& result) {
  return result.waits ? quantile_of(result.waits->answered, PerMille) : std::nullopt;
}

bool has_clients(const Result& result) {
  return result.waits && (result.waits->longest || result.waits->turned_away > 0);
}

template <core::Duration ClientWaits::*Time>
Value of_clients(const Result& result) {
  return has_clients(result) ? in_ms(*result.waits.*Time) : std::nullopt;
}

Value longest_wait(const Result& result) {
  return result.waits && result.waits->longest ? in_ms(result.waits->longest->length) : std::nullopt;
}

Value unanswered(const Result& result) {
  if (!has_clients(result)) return std::nullopt;
  std::uint64_t count = 0;
  for (const ClientWaits::Unanswered& at_node : result.waits->unanswered) count += at_node.count;
  return static_cast<double>(count);
}

Value turned_away(const Result& result) {
  return has_clients(result) ? count_if(is_built_in(result), result.waits->turned_away) : std::nullopt;
}

template <core::Duration sim::Judgement::*Time>
Value after_first_election(const Result& result) {
  return judged(result).first_election ? in_ms(judged(result).*Time) : std::nullopt;
}

using Amount = sim::SentTotals::Amount;

template <std::uint64_t Amount::*What, core::MessageType... Types>
Value sent_after_fault(const Result& result) {
  const sim::SentTotals& sent = result.outcome.sent;
  std::uint64_t count = 0;
  for (const core::MessageType type : {Types...}) {
    const auto index = static_cast<std::size_t>(type);
    count += sent.by_type[index].*What - sent.before_faults[index].*What;
  }
  return count_if(is_built_in(result) && result.outcome.count(core::Kind::fault) > 0, count);
}

template <std::uint64_t Amount::*What>
Value of_elections(const Result& result) {
  using enum core::MessageType;
  return sent_after_fault<What, election, answer, claim, promise, refuse, coordinator>(result);
}

template <core::MessageType Type>
constexpr FigureKind election_type(std::string_view name) {
  return {name,
          "election messages by type",
          name_of(Type),
          "",
          "From the first fault on, so without the first election.",
          sent_after_fault<&Amount::messages, Type>};
}

// Rounded to four digits.
Value per_second(std::uint64_t count, core::Duration time) {
  constexpr double kNsPerSecond = 1e9;
  if (count == 0 || time == core::Duration{}) return std::nullopt;
  return std::stod(rounded_text(static_cast<double>(count) * kNsPerSecond / static_cast<double>(time.ns)));
}

Value undelivered(const Result& result) {
  return result.times ? count_if(result.outcome.count(core::Kind::submit) > 0, result.times->undelivered)
                      : std::nullopt;
}

Value throughput(const Result& result) {
  if (!result.waits) return std::nullopt;
  if (result.waits->served_of_load == 0) return count_if(result.waits->requests > 0, 0);
  return per_second(result.waits->served_of_load, result.waits->answering);
}

std::uint64_t all_bytes(const Result& result) {
  const std::vector<std::uint64_t>& bytes = result.outcome.sent.bytes;
  return std::accumulate(bytes.begin(), bytes.end(), std::uint64_t{0});
}

Value byte_rate(const Result& result) {
  return result.times ? per_second(all_bytes(result), result.times->uptime) : std::nullopt;
}

Value taken_back(const Result& result) {
  return result.times ? count_if(knows_suspicions(*result.job.scenario), result.times->taken_back) : std::nullopt;
}

Value most_bytes(const Result& result) {
  const std::vector<std::uint64_t>& bytes = result.outcome.sent.bytes;
  const std::uint64_t most = bytes.empty() ? 0 : std::ranges::max(bytes);
  return count_if(most > 0, most);
}

Value mean_bytes(const Result& result) {
  if (!most_bytes(result)) return std::nullopt;
  return std::round(static_cast<double>(all_bytes(result)) / static_cast<double>(result.outcome.sent.bytes.size()));
}

Value submitted(const Result& result) {
  if (is_built_in(result)) return count_if(true, result.outcome.judgement.events.submitted);
  return result.waits ? count_if(true, result.waits->requests) : std::nullopt;
}

Value acknowledged(const Result& result) {
  if (is_built_in(result)) return count_if(true, result.outcome.judgement.events.acknowledged);
  return result.waits ? count_if(true, result.waits->answered.count()) : std::nullopt;
}

Value lost(const Result& result) {
  const sim::Scenario& scenario = *result.job.scenario;
  return count_if(is_built_in(result) || (scenario.test && judges_order(*scenario.test)), judged(result).events.lost);
}

Value refused(const Result& result) {
  return has_clients(result) ? count_if(true, result.waits->refused) : std::nullopt;
}

Value timed_out(const Result& result) {
  const bool can_time_out = !is_built_in(result) || sim::has_load_clients(*result.job.scenario);
  return has_clients(result) ? count_if(can_time_out, result.waits->timed_out) : std::nullopt;
}

Value longest_overlap(const Result& result) {
  if (!sim::knows_ends_of_terms(*result.job.scenario)) return std::nullopt;
  return in_ms(sim::longest_of(judged(result).two_leaders).value_or(sim::TwoLeaders{}).length());
}

constexpr std::string_view kDetection =
    "From the moment when a node stops, or a fault cuts it off from another, until that one suspects it.";
constexpr std::string_view kAcknowledgement =
    "From the submission of an event, or the request to a program, until it is served. The others are left out, "
    "and so is the wait for the first leader.";
constexpr std::string_view kDelivery =
    "From the submission of an event until all nodes have it that ran then and have not crashed since. Events that "
    "one of them still lacks at the end are left out, and so is the wait for the first leader.";
constexpr std::string_view kBytes = "The sizes of the messages that a node has sent in the whole run.";

constexpr std::array kFigureKinds{
    FigureKind{"detection_p50_ms", "detection time", "median", "ms", kDetection,
               [](const Result& result) { return in_ms(judged(result).detector.p50); }},
    FigureKind{"false_suspicions", "false suspicions", "", "", "Suspicions of a node that runs and is not cut off.",
               [](const Result& result) {
                 return count_if(knows_suspicions(*result.job.scenario), judged(result).detector.false_suspicions);
               }},
    FigureKind{"suspicions_taken_back", "suspicions taken back", "", "",
               "Suspicions of a node that had not crashed and was heard again: after a pause, a cut, or by mistake.",
               taken_back},
    FigureKind{"failover_max_ms", "failover", "longest", "ms",
               "From a fault that leaves a connected majority without a leader until it has one again, or falls apart, "
               "or the run ends; from when the disk of a leader hangs until another node leads. Not if the old leader "
               "just comes back.",
               longest_failover},
    FigureKind{"election_messages", "election messages", "from the first fault on", "",
               "ELECTION, ANSWER, CLAIM, PROMISE, REFUSE and COORDINATOR, without those before the first fault.",
               of_elections<&Amount::messages>},
    election_type<core::MessageType::election>("election_messages:ELECTION"),
    election_type<core::MessageType::answer>("election_messages:ANSWER"),
    election_type<core::MessageType::claim>("election_messages:CLAIM"),
    election_type<core::MessageType::promise>("election_messages:PROMISE"),
    election_type<core::MessageType::refuse>("election_messages:REFUSE"),
    election_type<core::MessageType::coordinator>("election_messages:COORDINATOR"),
    FigureKind{"acknowledged_per_s", "throughput", "", "1/s",
               "Events or requests that were served, over the time from the first submission to the last submission or "
               "answer.",
               throughput},
    FigureKind{"ack_p50_ms", "wait for acknowledgement", "median", "ms", kAcknowledgement, wait_for_answer<kMedian>},
    FigureKind{"ack_p99_ms", "wait for acknowledgement", "p99", "ms", kAcknowledgement, wait_for_answer<kP99>},
    FigureKind{"ack_max_ms", "wait for acknowledgement", "longest", "ms", kAcknowledgement, wait_for_answer<kLongest>},
    FigureKind{"delivery_p50_ms", "wait until all deliver", "median", "ms", kDelivery,
               wait<&RunTimes::delivery, kMedian>},
    FigureKind{"delivery_p99_ms", "wait until all deliver", "p99", "ms", kDelivery, wait<&RunTimes::delivery, kP99>},
    FigureKind{"delivery_max_ms", "wait until all deliver", "longest", "ms", kDelivery,
               wait<&RunTimes::delivery, kLongest>},
    FigureKind{"undelivered", "wait until all deliver", "events not at all nodes by the end", "",
               "Events that a node lacks at the end, although it has not crashed since their submission.", undelivered},
    FigureKind{
        "held_events", "held back", "events", "",
        "How often the causal buffer of a leader has held an event back, for a cause or an earlier event.",
        [](const Result& result) { return count_if(is_built_in(result), result.outcome.count(core::Kind::hold)); }},
    FigureKind{"held_max_ms", "held back", "longest", "ms",
               "The wait of an event that has left the causal buffer again.", wait<&RunTimes::held, kLongest>},
    FigureKind{"detection_max_ms", "detection time", "longest", "ms", kDetection,
               [](const Result& result) { return in_ms(judged(result).detector.max); }},
    FigureKind{"first_election_ms", "first election", "", "ms", "From the start of the run until some node leads.",
               [](const Result& result) { return in_ms(judged(result).first_election); }},
    FigureKind{"leaderless_max_ms", "later without a leader", "longest", "ms",
               "A time after the first election in which a connected majority has no leader, for whatever reason.",
               after_first_election<&sim::Judgement::longest_later>},
    FigureKind{"leaderless_total_ms", "later without a leader", "in all", "ms",
               "All time after the first election in which no connected majority has a leader, or there is none.",
               after_first_election<&sim::Judgement::later_in_all>},
    FigureKind{"failovers", "failovers", "", "",
               "How often a fault has left a connected majority without a leader, or made it replace one that hangs.",
               [](const Result& result) { return count_if(has_leaders(result), judged(result).failovers.size()); }},
    FigureKind{"leader_changes", "changes of leader", "", "", "How often a node has begun to lead, after the first.",
               [](const Result& result) { return count_if(has_leaders(result), judged(result).leader_changes); }},
    FigureKind{"submitted", "submitted", "", "", "Events that nodes have accepted, or requests to programs.",
               submitted},
    FigureKind{"acknowledged", "acknowledged", "", "",
               "Events that were acknowledged, or requests that were served. An error about the data, such as a "
               "missing key, serves a request.",
               acknowledged},
    FigureKind{"election_bytes", "election messages", "bytes", "bytes",
               "The sizes of the election messages from the first fault on.", of_elections<&Amount::bytes>},
    FigureKind{"bytes_per_node_s", "bytes sent", "per node and second", "bytes/s",
               "The sizes of all messages, over the time for which the nodes were up.", byte_rate},
    FigureKind{"bytes_per_node", "bytes sent", "per node", "bytes", kBytes, mean_bytes},
    FigureKind{"bytes_max_node", "bytes sent", "busiest node", "bytes", kBytes, most_bytes},
    FigureKind{"messages", "messages", "", "", "All that nodes have sent to each other, with those that were lost.",
               [](const Result& result) { return count_if(true, result.outcome.sent.messages()); }},
    FigureKind{"stall_max_ms", "nobody served", "longest", "ms",
               "A time in which clients wait or are turned away, and none is served at any node.",
               of_clients<&ClientWaits::longest_stall>},
    FigureKind{"wait_max_ms", "wait of a client", "longest", "ms",
               "Of all events or requests, also those that are rejected or still wait at the end.", longest_wait},
    FigureKind{"first_leader_wait_ms", "wait for the first leader", "longest", "ms",
               "From the first event or request until some node leads. The other waits leave this time out.",
               of_clients<&ClientWaits::for_first_leader>},
    FigureKind{"unanswered", "unanswered at the end", "", "",
               "Events or requests that have no answer when the run ends.", unanswered},
    FigureKind{"turned_away", "turned away", "", "",
               "Events that no node has accepted, since theirs was down, paused or full.", turned_away},
    FigureKind{"refused", "refused", "", "",
               "Events that were accepted and then rejected, or requests that got an error and were not served.",
               refused},
    FigureKind{"timed_out", "timed out", "", "", "Requests that their clients have given up for want of an answer.",
               timed_out},
    FigureKind{"two_leaders_max_ms", "two leaders", "longest", "ms",
               "A time in which two running nodes both lead, whatever their epochs.", longest_overlap},
    FigureKind{"lost", "lost", "acknowledged events", "", "Acknowledged events that the group no longer has.", lost}};

std::size_t place_of(std::string_view name) {
  const auto row = std::ranges::find(kFigureKinds, name, &FigureKind::name);
  if (row != kFigureKinds.end()) return static_cast<std::size_t>(row - kFigureKinds.begin());
  std::size_t type = 0;
  while (type < core::kMessageTypes &&
         name_of(static_cast<core::MessageType>(type)) != name.substr(kMessagesOfType.size()))
    ++type;
  return kFigureKinds.size() + type;
}

std::string with_decimals(double value, int decimals) {
  std::array<char, 64> digits{};
  std::snprintf(digits.data(), digits.size(), "%.*f", decimals, value);
  std::string text = digits.data();
  if (decimals > 0) text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

}  // namespace

std::string FigureKind::title() const {
  return part.empty() ? std::string{subject} : std::string{subject} + ", " + std::string{part};
}

std::span<const FigureKind> figure_kinds() {
  return kFigureKinds;
}

FigureKind figure_kind(std::string_view name) {
  if (!name.starts_with(kMessagesOfType)) return kFigureKinds.at(place_of(name));
  return {name, kByType, name.substr(kMessagesOfType.size()), "", "Sent in the whole run, with those that were lost."};
}

FigureValues figure_values(const Result& result) {
  FigureValues values;
  for (const FigureKind& kind : kFigureKinds)
    if (const Value value = kind.of(result)) values.emplace(kind.name, *value);
  const auto add_type = [&](std::string_view type, std::uint64_t count) {
    if (count > 0) values.emplace(std::string{kMessagesOfType}.append(type), static_cast<double>(count));
  };
  const sim::SentTotals& sent = result.outcome.sent;
  for (const auto& [type, count] : sent.of_programs) add_type(type, count);
  for (std::size_t index = 0; index < core::kMessageTypes; ++index) {
    const auto type = static_cast<core::MessageType>(index);
    if (type != core::MessageType::program) add_type(name_of(type), sent.by_type[index].messages);
  }
  return values;
}

bool is_shown_before(std::string_view a, std::string_view b) {
  return std::tuple{place_of(a), a} < std::tuple{place_of(b), b};
}

std::string exact_text(double value) {
  constexpr int kDecimalsOfNanoseconds = 6;
  return with_decimals(value, kDecimalsOfNanoseconds);
}

std::string rounded_text(double value) {
  constexpr int kMostDecimals = 3;
  int decimals = kMostDecimals;
  for (const double bound : {10.0, 100.0, 1000.0})
    if (std::abs(value) >= bound) --decimals;
  return with_decimals(value, decimals);
}

}  // namespace tools
