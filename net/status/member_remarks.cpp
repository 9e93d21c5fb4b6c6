#include "net/status/member_remarks.hpp"

#include <algorithm>

#include "core/trace/reason.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

using net::Json;
using net::text_or_empty;

// A later release may have other reasons. The clause of `backoff` claims too much, but it is part of recordings.
std::string reason_text(const std::string& name) {
  if (name == "backoff") return "it was away or lost the lead lately, so it waits before it takes over";
  const auto* const known = std::ranges::find(core::kReasonTexts, name, &core::ReasonText::name);
  return known == core::kReasonTexts.end() ? name : std::string{known->clause};
}

// One obstacle causes others: a member whose disk hangs sends no heartbeats, and so hears no quorum. This is the first
// of them; empty: there is none.
std::string obstacle_of(const Json& status) {
  if (status.contains("stalled") || status.contains("diverged")) return "";  // `trouble` names it
  std::string lack = text_or_empty(status, "not_ready");
  const bool votes = status["role"] != "recovering" && status["role"] != "learner";
  if (!votes || lack.starts_with("waits")) return lack;
  if (status["hears_quorum"] == Json(false)) return "hears no quorum of the group";
  return status["leader"].is_null() ? "" : lack;
}

// Empty: there is none.
std::string gaps_of(const Json& status) {
  const Json& gaps = status["history_gaps"];
  if (!gaps.is_array() || gaps.empty() || !gaps[0].is_object()) return "";
  return "its history lacks the events " + gaps[0]["first"].dump_lossy() + " to " + gaps[0]["last"].dump_lossy() +
         (gaps.size() > 1 ? " and others" : "") +
         (status["history_complete"] == Json(true) ? ", and no voter has them" : " so far");
}

}  // namespace

std::vector<Remark> remarks_on(const Json& status) {
  std::vector<Remark> remarks;
  if (const std::string why = text_or_empty(status, "lead_reason"); !why.empty() && status["role"] == "leader")
    remarks.push_back({"leads because " + reason_text(why)});
  if (const std::string why = text_or_empty(status, "reserved"); !why.empty())
    remarks.push_back({"is reserved because " + reason_text(why)});
  for (const std::string& text : {text_or_empty(status, "trouble"), obstacle_of(status), gaps_of(status)})
    if (!text.empty()) remarks.push_back({text, true});
  for (const Json& peer : status["peers"])
    if (const std::string other = text_or_empty(peer, "other_settings"); !other.empty())
      remarks.push_back({"ignores " + text_or_empty(peer, "name") + ", whose settings differ: " + other, true});
  return remarks;
}

}  // namespace tools
