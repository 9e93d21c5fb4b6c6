#include "tools/maelstrom/store_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <mutex>

#include "sim/check/names.hpp"
#include "sim/history/wire.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/style.hpp"
#include "tools/history/entries.hpp"

namespace tools {
namespace {

void write_logs(const std::filesystem::path& folder, const StoredRun& run) {
  make_store(folder);
  for (std::size_t node = 0; node < run.scenario.group.size(); ++node) {
    OutputFile log{folder / (run.scenario.group.members[node].name + ".log")};
    for (const ProgramOutput::LogLine& line : run.output.log)
      if (line.node == node) log.write(line.text + "\n");
    log.commit();
  }
}

void write_history(const std::filesystem::path& folder, const StoredRun& run) {
  OutputFile json{folder / "history.json"}, text{folder / "history.txt"};
  json.write("[");
  for (const Json& entry : entries_of(run.history, run.scenario.group)) {
    json.write((entry["index"] == 0 ? "\n" : ",\n") + body_text(entry));
    text.write(sim::in_seconds(core::Duration{entry["time"].get<std::int64_t>()}) + "\t" + entry["process"].dump());
    for (const char* word : {"node", "type", "f"}) text.write("\t" + entry[word].get<std::string>());
    text.write("\t" + body_text(entry["value"]) + (entry.contains("error") ? "\t" + body_text(entry["error"]) : "") +
               "\n");
  }
  json.write("\n]\n");
  json.commit();
  text.commit();
}

}  // namespace

void make_store(const std::string& store) {
  if (store == "-") throw BadInput("--store: the results are several files; name a folder");
  std::error_code error;
  std::filesystem::create_directories(store, error);
  if (error) throw BadInput("--store: the folder " + store + " cannot be made: " + error.message());
}

void write_store(const std::string& store, const StoredRun& run) {
  static std::mutex one_at_a_time;  // two runs may have the same seed, and all share the link
  const std::lock_guard lock{one_at_a_time};
  std::string name = with_variant(run.scenario.name, run.scenario);
  std::ranges::replace(name, '/', '_');
  if (name.starts_with('.') || name == "latest") name.insert(name.begin(), '_');
  const std::filesystem::path root{store}, place = std::filesystem::path{name} / std::to_string(run.seed);
  write_logs(root / place / "node-logs", run);
  write_history(root / place, run);
  std::error_code ignored;  // some file systems have no links
  if (std::filesystem::is_symlink(root / "latest", ignored)) std::filesystem::remove(root / "latest", ignored);
  std::filesystem::create_directory_symlink(place, root / "latest", ignored);
}

}  // namespace tools
