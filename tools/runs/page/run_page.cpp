#include "tools/runs/page/run_page.hpp"

#include <algorithm>
#include <array>

#include "core/json/json.hpp"
#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

bool is_about_nodes_or_faults(core::Kind kind) {
  using enum core::Kind;
  constexpr std::array kKinds{start, restart, crash, core::Kind::pause, resume, leave, role, leader,
                              fault, heal,    fate,  violation};
  return std::ranges::count(kKinds, kind) > 0;
}

// These are much rarer than messages and deliveries.
bool is_about_waits_or_lamps(core::Kind kind) {
  using enum core::Kind;
  constexpr std::array kKinds{blocked, submit, ack, reject, request, answer, hold, release, suspect, trust, light};
  return std::ranges::count(kKinds, kind) > 0;
}

struct FirstRecords : core::RecordSink {
  FirstRecords(Account& to, std::uint64_t count) : account{to}, left{count} {}

  void on(const core::Record& record) override {
    if (left == 0) return;
    --left;
    account.on_explained(record);
  }

  Account& account;
  std::uint64_t left;
};

}  // namespace

void RunPage::listen(std::vector<core::RecordSink*>& sinks) {
  sinks.push_back(this);
  account_.listen(sinks, false);
}

void RunPage::on(const core::Record& record) {
  if (written_ >= kWholeRecords && !whole_until_) {
    whole_until_ = record.at;
    account_.stop_at_gap();
  }
  if (written_ >= kWithEvents && !events_until_) events_until_ = record.at;
  if (!whole_until_ && !repeat_) account_.on_explained(record);
  const bool is_kept = !whole_until_ || is_about_nodes_or_faults(record.kind) ||
                       (!events_until_ && is_about_waits_or_lamps(record.kind));
  if (!is_kept) {
    std::optional<core::Instant>& first = first_left_out_[static_cast<std::size_t>(record.kind)];
    if (!first) first = record.at;
    return;
  }
  trace_.on(record);
  ++written_;
}

std::string RunPage::shortening() const {
  if (!whole_until_) return "";
  return "the report is shortened: it has no messages, deliveries and other details after " +
         sim::in_seconds(*whole_until_) +
         (events_until_ ? ", and only roles and faults after " + sim::in_seconds(*events_until_) : "") +
         ". `--trace` writes all records, for `logs` and `export`";
}

void RunPage::end(const Result& result, const std::string& program) {
  trace_.end(result.outcome);
  const sim::Judgement& judgement = result.outcome.judgement;
  if (repeat_ && (!judgement.passed || !judgement.violations.empty())) {
    FirstRecords first{account_, kWholeRecords};
    repeat_(first);
  }
  Json account = account_.end(&result, program);
  if (whole_until_) account["notes"].push_back(shortening());
  for (std::size_t kind = 0; kind < core::kKinds; ++kind)
    if (const auto at = first_left_out_[kind]) account["gaps"][std::string{core::kKindInfos[kind].name}] = at->ns;
  file_.end(Json::array({std::move(account)}));
}

}  // namespace tools
