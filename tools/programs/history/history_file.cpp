#include "tools/programs/history/history_file.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "sim/history/values.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/text_file.hpp"
#include "tools/programs/history/entries.hpp"
#include "tools/programs/history/entry_file.hpp"

namespace tools {
namespace {

// What must be known of all entries before the first can be understood.
class EntrySurvey {
 public:
  void add(const Json& entry) {
    ++count_;
    add_time(entry.value("time", Json()));
    if (keyword_in(entry, "type") == "invoke") add_invocation(entry);
  }

  [[nodiscard]] bool empty() const { return count_ == 0; }
  [[nodiscard]] bool has_invocations() const { return has_invocations_; }
  // A read of one register is invoked without a value, and its cas is a pair of plain values.
  [[nodiscard]] bool has_keys() const { return first_read_has_key_.value_or(all_have_keys_); }
  // Nanoseconds that ascend, and span enough to tell entries apart.
  [[nodiscard]] bool has_times() const { return ascending_ && last_ - first_ > count_ * core::Duration::us(10).ns; }

 private:
  void add_time(const Json& time) {
    ascending_ = ascending_ && is_integer(time) && time >= last_ && time <= core::Duration::forever().ns;
    if (!ascending_) return;
    last_ = time.get<std::int64_t>();
    if (count_ == 1) first_ = last_;
  }

  void add_invocation(const Json& entry) {
    const auto is_pair = [](const Json& value) { return value.is_array() && value.size() == 2; };
    const Json value = entry.value("value", Json());
    const std::string f = keyword_in(entry, "f");
    has_invocations_ = true;
    if (f == "read" && !first_read_has_key_) first_read_has_key_ = is_pair(value);
    all_have_keys_ = all_have_keys_ && is_pair(value) && (f != "cas" || is_pair(value[1]));
  }

  std::int64_t count_ = 0, first_ = 0, last_ = 0;
  std::optional<bool> first_read_has_key_;
  bool has_invocations_ = false, all_have_keys_ = true, ascending_ = true;
};

void mark_last_read(History& history) {
  const auto last = std::find_if(history.rbegin(), history.rend(), [](const Operation& each) {
    return each.request["type"] == "read" && each.result == Operation::Result::ok;
  });
  if (last != history.rend()) last->last = true;
}

void mark_final_reads(History& history) {
  core::Instant quiet;
  for (const Operation& each : history) {
    if (each.last) return;
    if (each.request["type"] != "read")
      quiet = std::max(quiet, each.end < core::Instant::never() ? each.end : each.begin);
  }
  std::set<std::uint32_t> done;
  for (auto each = history.rbegin(); each != history.rend() && each->begin >= quiet; ++each)
    each->last = each->result == Operation::Result::ok && done.insert(each->client).second;
}

// Pairs each request with its result. One without a result may take effect at any later time.
class OperationPairs {
 public:
  OperationPairs(const EntrySurvey& survey, const std::string& workload)
      : form_{workload, sim::has_model(workload, sim::DataModel::registers) && survey.has_keys()},
        only_results_{workload.starts_with("txn") && !survey.has_invocations()} {
    file_.rules.timed = survey.has_times();
  }

  void add(const FileEntry& entry) {
    const std::string type = keyword_in(entry.json, "type");
    if (type != "invoke" && type != "ok" && type != "fail" && type != "info")
      throw BadEntry("`type` must be invoke, ok, fail or info");
    if (!entry.json.contains("process") && !only_results_) throw BadEntry("`process` is missing");
    const Json process = entry.json.value("process", Json(entry.number));
    const std::uint32_t client = clients_.number(process);
    if (client == file_.rules.clients.size()) file_.rules.clients.push_back("process " + clients_.text(client));
    now_.ns = file_.rules.timed ? std::max(now_.ns + 1, entry.json["time"].get<std::int64_t>())
                                : static_cast<std::int64_t>(entry.number);
    if (type == "invoke" || only_results_) begin(entry, client);
    if (type != "invoke") end(entry, client, type);
  }

  HistoryFile take() { return std::move(file_); }

 private:
  void begin(const FileEntry& entry, std::uint32_t client) {
    if (const auto [other, fresh] = open_.try_emplace(client, file_.history.size()); !fresh)
      throw BadEntry(file_.rules.clients[client] + " has no result yet for entry " +
                     std::to_string(file_.history[other->second].msg_id) + "; a process has one operation at a time");
    Operation& operation = file_.history.emplace_back();
    operation.client = client;
    operation.request = form_.request(entry.json);
    operation.begin = only_results_ ? core::Instant{} : now_;
    operation.end = core::Instant::never();
    operation.last = entry.json.value("final", entry.json.value("final?", Json())) == true;
    operation.msg_id = entry.number;
  }

  void end(const FileEntry& entry, std::uint32_t client, const std::string& type) {
    const auto begun = open_.extract(client);
    if (begun.empty() && type == "info") return;  // a remark
    if (begun.empty()) throw BadEntry(file_.rules.clients[client] + " has a result, but no `invoke` before it");
    Operation& operation = file_.history[begun.mapped()];
    operation.answer = form_.answer(operation.request, entry.json);
    if (type == "info") return;
    operation.result = type == "ok" ? Operation::Result::ok : Operation::Result::failed;
    operation.end = now_;
  }

  EntryForm form_;
  bool only_results_;  // as Elle allows: then nothing is known of when transactions began
  HistoryFile file_;
  Numbering clients_;
  std::map<std::uint32_t, std::size_t> open_;  // by client: its operation
  core::Instant now_{-1};
};

}  // namespace

// The entries are parsed twice, since all of them together would take ten times the memory of their text.
HistoryFile read_history(const std::string& path, const std::string& workload, FinalReads final_reads) {
  constexpr std::size_t kMostMib = 256;
  const std::string text = read_text_file(path, kMostMib, "judge parts of it, such as each key");
  const auto is_of_client = [](const FileEntry& entry) { return keyword_in(entry.json, "process") != "nemesis"; };
  EntrySurvey survey;
  for_each_entry(path, text, [&](const FileEntry& entry) {
    if (is_of_client(entry)) survey.add(entry.json);
  });
  if (survey.empty()) throw BadInput(path + ": has no operation, so there is nothing to judge");
  OperationPairs pairs{survey, workload};
  for_each_entry(path, text, [&](const FileEntry& entry) {
    try {
      if (is_of_client(entry)) pairs.add(entry);
    } catch (const BadEntry& problem) {
      throw BadInput(path + ":" + std::to_string(entry.line) + ": entry " + std::to_string(entry.number) + ": " +
                     problem.what());
    }
  });
  HistoryFile file = pairs.take();
  if (final_reads == FinalReads::last_of_all)
    mark_last_read(file.history);
  else if (sim::reads_at_end(workload))
    mark_final_reads(file.history);
  return file;
}

}  // namespace tools
