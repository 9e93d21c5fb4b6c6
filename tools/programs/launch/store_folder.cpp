#include "tools/programs/launch/store_folder.hpp"

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <mutex>

#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/style.hpp"
#include "tools/programs/history/entries.hpp"

namespace tools {
namespace {

void append_to(const std::filesystem::path& file, const std::string& text) {
  if (!(std::ofstream{file, std::ios::app} << text << std::flush))
    throw BadInput("--store: " + file.string() + " cannot be written: " + std::strerror(errno));
}

// Without sockets and the like. A second name saves a copy, and keeps holes and permissions.
void keep_tree(const std::filesystem::path& from, const std::filesystem::path& to, bool with_empty_directories) {
  namespace fs = std::filesystem;
  if (!fs::is_directory(from)) return;
  for (const fs::directory_entry& entry :
       fs::recursive_directory_iterator{from, fs::directory_options::skip_permission_denied}) {
    const fs::path kept = to / entry.path().lexically_relative(from);
    if (!entry.is_symlink() && !entry.is_regular_file()) {
      if (entry.is_directory() && with_empty_directories) fs::create_directories(kept);
      continue;
    }
    fs::create_directories(kept.parent_path());
    std::error_code elsewhere;
    fs::create_hard_link(entry, kept, elsewhere);
    if (elsewhere) fs::copy(entry, kept, fs::copy_options::copy_symlinks);
  }
}

std::mutex& mutex_of(const std::filesystem::path& folder) {
  static std::mutex of_map;
  static std::map<std::filesystem::path, std::mutex> all;
  const std::scoped_lock lock{of_map};
  return all[folder];
}

}  // namespace

void make_store(const std::string& store) {
  if (store == "-") throw BadInput("--store: the results are several files; name a folder");
  std::error_code error;
  std::filesystem::create_directories(store, error);
  if (error) throw BadInput("--store: the folder " + store + " cannot be made: " + error.message());
}

StoredRun::StoredRun(const std::string& store, const sim::Scenario& scenario, std::uint64_t seed)
    : group_{scenario.group} {
  std::string name = with_variant(scenario.name, scenario);
  std::ranges::replace(name, '/', '_');
  if (name.starts_with('.') || name == "latest") name.insert(name.begin(), '_');
  const std::filesystem::path root{store}, place = std::filesystem::path{name} / std::to_string(seed);
  folder_ = root / place;
  lock_ = std::unique_lock{mutex_of(folder_)};
  std::error_code ignored;  // some file systems have no links
  if (std::filesystem::exists(folder_, ignored)) {
    earlier_ = name_for_earlier(folder_);
    std::error_code error;
    std::filesystem::rename(folder_, earlier_, error);
    if (error) throw BadInput("--store: the earlier run " + folder_.string() + " cannot be moved: " + error.message());
  }
  make_store(folder_ / "node-logs");
  for (const core::MemberInfo& member : group_.members) append_to(folder_ / "node-logs" / (member.name + ".log"), "");
  append_to(folder_ / "run.log", "");
  const std::scoped_lock shared{mutex_of(root)};
  if (scenario.servers) append_to(root / program::kResultsMarker, "");
  if (std::filesystem::is_symlink(root / "latest", ignored)) std::filesystem::remove(root / "latest", ignored);
  std::filesystem::create_directory_symlink(place, root / "latest", ignored);
}

StoredRun::~StoredRun() {
  std::error_code stays;
  if (have_same_contents(folder_, earlier_)) std::filesystem::remove_all(earlier_, stays);
}

void StoredRun::add_line(core::Member node, core::Instant at, const std::string& text) const {
  const std::string& name = group_.members[node].name;
  append_to(folder_ / "node-logs" / (name + ".log"), text + "\n");
  append_to(folder_ / "run.log", sim::in_seconds(at) + "\t" + name + "\t" + text + "\n");
}

void StoredRun::write_history(const History& history) const {
  OutputFile json{folder_ / "history.json"}, text{folder_ / "history.txt"};
  json.write("[");
  for (const Json& entry : entries_of(history, group_)) {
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

void StoredRun::copy_files(Computers& computers) const try {
  for (std::size_t i = 0; i < group_.size(); ++i) {
    const Computers::NodeFiles files = computers.files_of(static_cast<core::Member>(i));
    keep_tree(files.directory, folder_ / "nodes" / group_.members[i].name, true);
    keep_tree(files.outside, folder_ / "outside" / group_.members[i].name, false);
  }
} catch (const std::filesystem::filesystem_error& error) {
  throw BadInput("--store: " + error.path1().filename().string() +
                 " of a node cannot be kept: " + error.code().message());
}

}  // namespace tools
