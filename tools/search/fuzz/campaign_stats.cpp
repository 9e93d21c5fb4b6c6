#include "tools/search/fuzz/campaign_stats.hpp"

#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/tested_rules.hpp"

#include <iterator>

namespace tools {
namespace {

void add_counts(Counts& sum, const Counts& more) {
  for (const auto& [name, count] : more) sum[name] += count;
}

Json json_of(const FailureGroup& failures) {
  Json first = Json::array();
  for (const auto& [key, run] : failures.first) {
    Json item{{"seed", key.seed}, {"at", run.at.ns}, {"detail", run.detail}};
    if (!key.is_drawn) item["as_written"] = key.variant, item["repeat"] = run.repeat;
    if (!run.cause.empty()) item["cause"] = run.cause;
    if (!run.values.empty()) item["set"] = run.values;
    if (run.saved) item["file"] = run.saved->file, item["size"] = run.saved->size;
    first.push_back(std::move(item));
  }
  return {{"runs", failures.count}, {"first", std::move(first)}, {"values", failures.values}};
}

FailureGroup failures_of(const Json& json) {
  FailureGroup out;
  json.at("runs").get_to(out.count);
  json.value("values", Json::object()).get_to(out.values);
  for (const Json& item : json.at("first")) {
    FailureGroup::Run run{.at = {item.at("at").get<std::int64_t>()},
                          .detail = item.at("detail"),
                          .saved = {},
                          .cause = item.value("cause", "")};
    item.value("set", Json::array()).get_to(run.values);
    run.repeat = item.value("repeat", "");
    if (item.contains("file")) run.saved = SavedFailure{item.at("file"), item.at("size")};
    const RunKey key{!item.contains("as_written"), item.value("as_written", std::uint64_t{0}),
                     item.at("seed").get<std::uint64_t>()};
    out.first.emplace(key, std::move(run));
  }
  return out;
}

void add_causes(std::map<std::string, std::string>& all, const std::map<std::string, std::string>& more) {
  for (const auto& [rule, why] : more) {
    std::string& kept = all.try_emplace(rule, why).first->second;
    kept = std::min(kept, why);
  }
}

}  // namespace

void CampaignStats::trim(FailureGroup& same) const {
  while (same.first.size() > keep_) same.first.erase(std::prev(same.first.end()));
}

void CampaignStats::add_drawn(const FuzzRun& run) {
  ++runs;
  repeated += run.repeated ? 1 : 0;
  settled += run.settled ? 1 : 0;
  ended_early += run.ended_early ? 1 : 0;
  halted += run.halted ? 1 : 0;
  events += run.events;
  simulated = simulated + run.simulated;
  add_counts(faults, run.faults);
  add_counts(records, run.records);
  add_counts(tested, run.tested);
  add_counts(notes, run.notes);
  add_causes(why_untested, run.why_untested);
  add_counts(reached, run.reached);
  for (const std::string& value : run.values) ++values[value];
  for (const FirstHit& hit : run.first_hits) features.insert(hit.feature);
}

void CampaignStats::add(const FuzzRun& run) {
  if (run.as_written)
    ++as_written;
  else
    add_drawn(run);
  warnings.insert(run.warnings.begin(), run.warnings.end());
  if (!run.failure) return;
  FailureGroup& same = failures[run.failure->signature];
  ++same.count;
  if (run.as_written)
    ++failed_as_written;
  else
    for (const std::string& value : run.values) ++same.values[value];
  const bool is_crash = run.failure->signature == "server-ended" || run.failure->signature == "program-ended";
  same.first.emplace(RunKey::of(run), FailureGroup::Run{run.failure->at,
                                                        run.failure->detail,
                                                        {},
                                                        run.scenario,
                                                        is_crash ? run.failure->subject : "",
                                                        run.failure,
                                                        run.values,
                                                        run.repeat});
  trim(same);
}

void CampaignStats::add(const CampaignStats& other) {
  ended_early += other.ended_early;
  as_written += other.as_written;
  failed_as_written += other.failed_as_written;
  runs += other.runs, repeated += other.repeated, settled += other.settled, halted += other.halted,
      events += other.events;
  simulated = simulated + other.simulated;
  add_counts(faults, other.faults);
  add_counts(records, other.records);
  add_counts(tested, other.tested);
  add_counts(notes, other.notes);
  add_causes(why_untested, other.why_untested);
  add_counts(reached, other.reached);
  add_counts(values, other.values);
  features.add(other.features);
  warnings.insert(other.warnings.begin(), other.warnings.end());
  for (const auto& [signature, more] : other.failures) {
    FailureGroup& same = failures[signature];
    same.count += more.count;
    add_counts(same.values, more.values);
    same.first.insert(more.first.begin(), more.first.end());
    trim(same);
  }
}

std::uint64_t CampaignStats::failed() const {
  std::uint64_t total = 0;
  for (const auto& [signature, same] : failures) total += same.count;
  return total;
}

bool CampaignStats::has_judged_nothing() const {
  if (!failures.empty()) return false;
  if (runs == (notes.contains(kTooFewAnswers) ? notes.at(kTooFewAnswers) : 0)) return true;
  return sim::has_tested_nothing(tested);
}

Json CampaignStats::json() const {
  Json failed = Json::object();
  for (const auto& [signature, same] : failures) failed[signature] = json_of(same);
  Json json{{"runs", runs},         {"done_twice", repeated},        {"settled", settled},         {"halted", halted},
            {"events", events},     {"simulated_ns", simulated.ns},  {"faults", faults},           {"records", records},
            {"warnings", warnings}, {"failures", std::move(failed)}, {"features", features.hex()}, {"tested", tested},
            {"notes", notes},       {"ended_early", ended_early},    {"reached", reached},         {"values", values}};
  json["as_written"] = as_written;
  json["failed_as_written"] = failed_as_written;
  json["why_untested"] = why_untested;
  return json;
}

CampaignStats CampaignStats::from_json(const Json& json, std::uint64_t keep) {
  CampaignStats out(keep);
  json.at("runs").get_to(out.runs);
  json.at("done_twice").get_to(out.repeated);
  json.at("settled").get_to(out.settled);
  json.at("halted").get_to(out.halted);
  json.at("events").get_to(out.events);
  json.at("simulated_ns").get_to(out.simulated.ns);
  json.at("faults").get_to(out.faults);
  json.at("records").get_to(out.records);
  if (json.contains("warnings")) json.at("warnings").get_to(out.warnings);  // not in shards of version 1
  json.value("tested", Json::object()).get_to(out.tested);                  // nor in all of version 2
  json.value("notes", Json::object()).get_to(out.notes);
  json.value("why_untested", Json::object()).get_to(out.why_untested);
  json.value("reached", Json::object()).get_to(out.reached);
  json.value("values", Json::object()).get_to(out.values);
  out.ended_early = json.value("ended_early", std::uint64_t{0});
  out.as_written = json.value("as_written", std::uint64_t{0});
  out.failed_as_written = json.value("failed_as_written", std::uint64_t{0});
  for (const auto& [signature, same] : json.at("failures").items()) out.failures.emplace(signature, failures_of(same));
  out.features = Features::from_hex(json.at("features").get<std::string>());
  return out;
}

}  // namespace tools
