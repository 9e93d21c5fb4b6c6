#include "sim/check/availability.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "sim/check/names.hpp"

namespace sim {

bool sets_up(const core::Record& record) {
  return record.id.origin == core::EventId::asked_by(0, 0).origin;
}

bool is_served(const core::Record& record) {
  constexpr std::string_view kCode = "\"code\":";
  constexpr std::array kAboutData{20, 21, 22, 30};  // no such key, it exists, another value, a conflict
  if (record.kind != core::Kind::answer || record.more == nullptr || sets_up(record)) return false;
  const std::string& body = record.more->fact;
  if (record.more->detail != "error") return !body.empty();
  int code = 0;
  if (const std::size_t at = body.find(kCode); at != std::string::npos)
    std::from_chars(body.data() + at + kCode.size(), body.data() + body.size(), code);
  return std::ranges::find(kAboutData, code) != kAboutData.end();
}

void Availability::on(const core::Record& record) {
  if (!scenario_.expect.available_within || sets_up(record)) return;
  if (record.kind == core::Kind::request) {
    if (connectivity_.clean() && connectivity_.reaches_quorum(record.node) && !electorate_.halted())
      open_[record.id] = record.at;
    return;
  }
  if (is_served(record)) failing_.erase(record.node), served_[record.node] = record.at;
  const auto request = open_.extract(record.id);
  if (request.empty()) return;
  judged_ = true;
  const core::Instant begin = request.mapped();
  if (is_served(record) || begin < served_[record.node]) return;
  core::Instant& since = failing_.try_emplace(record.node, begin).first->second;
  since = std::min(since, begin);
  if (begin - since > longest_.length) longest_ = {record.node, since, begin - since};
}

void Availability::on_disturbance() {
  open_.clear();
  failing_.clear();
}

Expectation Availability::answer() const {
  const Duration limit = scenario_.expect.available_within.value();
  if (!judged_) return {"available_within", false, "no node of a connected majority was asked", "no request"};
  const std::string outage = longest_.node == core::kNobody
                                 ? "no node of a connected majority failed two requests in a row"
                                 : Names{scenario_.group}.of(longest_.node) + " served no request for " +
                                       in_seconds(longest_.length) + ", from " + in_seconds(longest_.from) +
                                       " on, though it was connected to a majority";
  return {"available_within", longest_.length <= limit, outage + "; the limit is " + in_seconds(limit), "outage"};
}

}  // namespace sim
