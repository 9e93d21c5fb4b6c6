#include "tools/programs/history/history_file.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include "sim/judge/operations/values.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/text_file.hpp"
#include "tools/programs/history/entries.hpp"
#include "tools/programs/history/entry_file.hpp"

namespace tools {
namespace {

// What must be known of later entries before the first can be understood.
class EntrySurvey {
 public:
  explicit EntrySurvey(const std::string& workload)
      : has_registers_{sim::has_model(workload, sim::DataModel::registers)},
        has_transactions_{workload.starts_with("txn")} {}

  void add(const FileEntry& entry) {
    if (entry.type != "invoke") return;
    const auto is_pair = [](const Json& one) { return one.is_array() && one.size() == 2; };
    has_invocations_ = true;
    if (entry.f == "read" && !first_read_has_key_) first_read_has_key_ = is_pair(entry.value);
    all_have_keys_ = all_have_keys_ && is_pair(entry.value) && (entry.f != "cas" || is_pair(entry.value[1]));
  }

  // No further entry can change the answers.
  [[nodiscard]] bool is_complete() const { return has_registers_ ? first_read_has_key_.has_value() : has_invocations_; }
  // As Elle allows: then nothing is known of when transactions began.
  [[nodiscard]] bool has_only_results() const { return has_transactions_ && !has_invocations_; }
  // A read of one register is invoked without a value, and its cas is a pair of plain values.
  [[nodiscard]] bool has_keys() const { return has_registers_ && first_read_has_key_.value_or(all_have_keys_); }

 private:
  bool has_registers_, has_transactions_;
  std::optional<bool> first_read_has_key_;
  bool has_invocations_ = false, all_have_keys_ = true;
};

// The `time` of the entries. It counts only if all have one.
class EntryTimes {
 public:
  void add(const FileEntry& entry) {
    ascending_ =
        ascending_ && is_integer(entry.time) && entry.time >= last_ && entry.time <= core::Duration::forever().ns;
    if (!ascending_) return;
    last_ = entry.time.get<std::int64_t>();
    if (count_++ == 0) first_ = last_;
    const core::Instant at{std::max(by_number_.empty() ? 0 : by_number_.back().ns + 1, last_)};
    by_number_.resize(entry.number + 1, at);
  }

  // Nanoseconds that ascend, and span enough to tell entries apart.
  [[nodiscard]] bool are_usable() const { return ascending_ && last_ - first_ > count_ * core::Duration::us(10).ns; }
  // Replaces the number of an entry by its time. REQUIRES: are_usable()
  void replace(core::Instant& number) const {
    if (number != core::Instant::never()) number = by_number_[static_cast<std::size_t>(number.ns)];
  }

 private:
  std::int64_t count_ = 0, first_ = 0, last_ = 0;
  bool ascending_ = true;
  std::vector<core::Instant> by_number_;  // no two entries have the same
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
      : form_{workload, survey.has_keys()}, only_results_{survey.has_only_results()} {}

  void add(FileEntry& entry) {
    const std::string& type = entry.type;
    if (type != "invoke" && type != "ok" && type != "fail" && type != "info")
      throw BadEntry("`type` must be invoke, ok, fail or info");
    if (!entry.process && !only_results_) throw BadEntry("`process` is missing");
    const std::uint32_t client = clients_.number(entry.process.value_or(entry.number));
    if (client == file_.rules.clients.size()) file_.rules.clients.push_back("process " + clients_.text(client));
    times_.add(entry);
    now_.ns = static_cast<std::int64_t>(entry.number);
    if (type == "invoke") {
      begin(entry, client);
    } else if (only_results_) {
      FileEntry request = entry;
      begin(request, client);
    }
    if (type != "invoke") end(entry, client, type);
  }

  HistoryFile take() {
    file_.rules.timed = times_.are_usable();
    if (!file_.rules.timed) return std::move(file_);
    for (Operation& each : file_.history) {
      if (!only_results_) times_.replace(each.begin);
      times_.replace(each.end);
    }
    return std::move(file_);
  }

 private:
  void begin(FileEntry& entry, std::uint32_t client) {
    if (const auto [other, fresh] = open_.try_emplace(client, file_.history.size()); !fresh)
      throw BadEntry(file_.rules.clients[client] + " has no result yet for entry " +
                     std::to_string(file_.history[other->second].msg_id) + "; a process has one operation at a time");
    Operation& operation = file_.history.emplace_back();
    operation.client = client;
    operation.request = form_.request(entry);
    operation.begin = only_results_ ? core::Instant{} : now_;
    operation.end = core::Instant::never();
    operation.last = entry.is_final;
    operation.msg_id = entry.number;
  }

  void end(FileEntry& entry, std::uint32_t client, const std::string& type) {
    const auto begun = open_.extract(client);
    if (begun.empty() && type == "info") return;  // a remark
    if (begun.empty()) throw BadEntry(file_.rules.clients[client] + " has a result, but no `invoke` before it");
    Operation& operation = file_.history[begun.mapped()];
    operation.answer = form_.answer(operation.request, entry);
    if (type == "info") return;
    operation.result = type == "ok" ? Operation::Result::ok : Operation::Result::failed;
    operation.end = now_;
  }

  EntryForm form_;
  bool only_results_;
  HistoryFile file_;
  Numbering clients_;
  std::map<std::uint32_t, std::size_t> open_;  // by client: its operation
  EntryTimes times_;
  core::Instant now_;  // the number of the entry, until take() knows whether the times count
};

void add_or_refuse(OperationPairs& pairs, FileEntry& entry, const std::string& path) try {
  pairs.add(entry);
} catch (const BadEntry& problem) {
  throw BadInput(path + ":" + std::to_string(entry.line) + ": entry " + std::to_string(entry.number) + ": " +
                 problem.what());
}

HistoryFile operations_in(const std::string& path, std::string_view text, const std::string& workload) {
  EntrySurvey survey{workload};
  std::deque<FileEntry> waiting;  // for the survey
  std::optional<OperationPairs> pairs;
  const auto add_waiting = [&] {
    pairs.emplace(survey, workload);
    for (; !waiting.empty(); waiting.pop_front()) add_or_refuse(*pairs, waiting.front(), path);
  };
  for_each_entry(path, text, [&](FileEntry& entry) {
    if (pairs) return add_or_refuse(*pairs, entry, path);
    survey.add(entry);
    waiting.push_back(std::move(entry));
    if (survey.is_complete()) add_waiting();
  });
  if (!pairs && waiting.empty()) throw BadInput(path + ": has no operation, so there is nothing to judge");
  if (!pairs) add_waiting();
  return pairs->take();
}

}  // namespace

HistoryFile read_history(const std::string& path, const std::string& workload, FinalReads final_reads) {
  constexpr std::size_t kMostMib = 256;
  HistoryFile file =
      operations_in(path, read_text_file(path, kMostMib, "judge parts of it, such as each key"), workload);
  if (final_reads == FinalReads::last_of_all)
    mark_last_read(file.history);
  else if (sim::reads_at_end(workload))
    mark_final_reads(file.history);
  return file;
}

}  // namespace tools
