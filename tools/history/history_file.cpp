#include "tools/history/history_file.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/history/values.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/history/entries.hpp"
#include "tools/history/entry_file.hpp"

namespace tools {
namespace {

// A read of one register is invoked without a value, and its cas is a pair of plain values.
bool has_keys(const std::vector<FileEntry>& entries) {
  const auto is_pair = [](const Json& value) { return value.is_array() && value.size() == 2; };
  for (const FileEntry& entry : entries)
    if (keyword_in(entry.json, "f") == "read" && keyword_in(entry.json, "type") == "invoke")
      return is_pair(entry.json.value("value", Json()));
  return std::ranges::all_of(entries, [&](const FileEntry& entry) {
    const Json value = entry.json.value("value", Json());
    return keyword_in(entry.json, "type") != "invoke" ||
           (is_pair(value) && (keyword_in(entry.json, "f") != "cas" || is_pair(value[1])));
  });
}

// Nanoseconds that ascend, and span enough to tell entries apart.
bool has_times(const std::vector<FileEntry>& entries) {
  std::int64_t last = 0;
  for (const FileEntry& entry : entries) {
    const Json time = entry.json.value("time", Json());
    if (!is_integer(time) || time < last || time > core::Duration::forever().ns) return false;
    last = time.get<std::int64_t>();
  }
  return last - entries.front().json["time"].get<std::int64_t>() > std::ssize(entries) * core::Duration::us(10).ns;
}

// Where none is marked: the last read of each process, if it began after all else had ended.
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
  OperationPairs(const std::vector<FileEntry>& entries, const std::string& workload)
      : form_{workload, workload == "lin-kv" && has_keys(entries)},
        only_results_{workload.starts_with("txn") && std::ranges::none_of(entries, [](const FileEntry& entry) {
                        return keyword_in(entry.json, "type") == "invoke";
                      })} {
    file_.rules.timed = has_times(entries);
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

HistoryFile read_history(const std::string& path, const std::string& workload) {
  std::vector<FileEntry> entries = read_entries(path);
  std::erase_if(entries, [](const FileEntry& entry) { return keyword_in(entry.json, "process") == "nemesis"; });
  if (entries.empty()) throw BadInput(path + ": has no operation, so there is nothing to judge");
  OperationPairs pairs{entries, workload};
  for (FileEntry& entry : entries) {
    try {
      pairs.add(entry);
      entry.json = nullptr;
    } catch (const BadEntry& problem) {
      throw BadInput(path + ":" + std::to_string(entry.line) + ": entry " + std::to_string(entry.number) + ": " +
                     problem.what());
    }
  }
  HistoryFile file = pairs.take();
  if (sim::reads_at_end(workload)) mark_final_reads(file.history);
  return file;
}

}  // namespace tools
