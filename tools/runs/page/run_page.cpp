#include "tools/runs/page/run_page.hpp"

#include <algorithm>
#include <array>

#include "core/json/json.hpp"
#include "sim/check/names.hpp"
#include "sim/text/json.hpp"

namespace tools {
namespace {

bool is_about_nodes_or_faults(core::Kind kind) {
  using enum core::Kind;
  constexpr std::array kKinds{start, restart, crash, core::Kind::pause, resume, leave, role, leader,
                              fault, heal,    fate,  violation};
  return std::ranges::count(kKinds, kind) > 0;
}

// Each event or request has only one of each.
bool is_about_waits(core::Kind kind) {
  using enum core::Kind;
  constexpr std::array kKinds{blocked, submit, ack, reject, request, answer, hold, release, suspect, trust};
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
  if (written_ >= kWholeRecords && !whole_until_) whole_until_ = record.at;
  if (written_ >= kWithEvents && !events_until_) events_until_ = record.at;
  if (!whole_until_ && !repeat_) account_.on_explained(record);
  const bool is_kept =
      !whole_until_ || is_about_nodes_or_faults(record.kind) || (!events_until_ && is_about_waits(record.kind));
  if (!is_kept) return;
  trace_.on(record);
  ++written_;
}

std::string RunPage::shortening() const {
  if (!whole_until_) return "";
  return "the report is shortened: it has no messages and deliveries after " + sim::in_seconds(*whole_until_) +
         (events_until_ ? ", and no events after " + sim::in_seconds(*events_until_) : "") +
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
  file_.end(Json::array({std::move(account)}));
}

}  // namespace tools
