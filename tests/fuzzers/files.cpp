// Targets for what comes from files. They write to the working folder. Checksums are made right where that is possible,
// or no change would get past them.
#include <fstream>

#include "core/app/applications.hpp"
#include "net/discovery/group_file.hpp"
#include "net/record/format.hpp"
#include "net/record/hash64.hpp"
#include "net/record/replay.hpp"
#include "net/store/event_history.hpp"
#include "net/store/recover_store.hpp"
#include "net/wire/hex.hpp"
#include "sim/scenario/decode.hpp"
#include "tests/core/cluster.hpp"
#include "tests/core/logs.hpp"
#include "tests/fuzzers/targets.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/runs/trace/read/record_reader.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace fuzzers {

namespace {

namespace fs = std::filesystem;

std::string file_with(std::string_view bytes, const std::string& path = "input") {
  std::ofstream(path, std::ios::binary) << bytes;
  return path;
}

// Each three bytes change one byte of a store. What it gives then is what was written, unless it names the damage.
void damaged_store(std::string_view changes, const core::Config& group) {
  const std::array<core::WriteAheadRecord, 2> records{core::PromiseMade{2, 1},
                                                      core::LogWritten{tests::entries({1, 1, 2})}};
  net::Store("data/store.db", group, 0, "demo").write(records);
  for (; changes.size() >= 3; changes.remove_prefix(3)) {
    const std::uint64_t place = net::get_fixed(changes.data(), 2);
    const fs::path path = place < 60'000 ? "data/store.db" : "data/store.db-marks";
    std::fstream(path).seekp(static_cast<std::streamoff>(place % fs::file_size(path))).put(changes[2]);
  }
  try {
    const auto found = net::recover_store("data/store.db", {group, 0, "demo"}, net::CopiedStore::use, 1, 5);
    const bool same = found.state.promised == 2 && found.state.log == core::Log{tests::entries({1, 1, 2})};
    core::check(same || !found.damage.empty(), "damage is named");
  } catch (const net::StoreError&) {  // the node says why, and does not start
  }
}

// The store lacks its last batch, and this is the redo record of that.
void redo_record(std::string_view bytes, const core::Config& group) try {
  const std::array<core::WriteAheadRecord, 1> records{core::LogWritten{tests::entries({1, 1, 2})}};
  net::Store("data/store.db", group, 0, "demo").write(records);
  net::SyncMarks marks("data/store.db");
  marks.create({marks.newest()->number + 1, std::string(bytes)});
  net::recover_store("data/store.db", {group, 0, "demo"}, net::CopiedStore::use, 1, 5);
} catch (const net::StoreError&) {
}

void snapshot(std::string_view bytes, core::Config group) {
  group.apps.of<core::KeyValuePlan>().on = group.apps.of<core::CityPlan>().dispatch.on = true;
  group.apps.of<core::CityPlan>().lights.intersections = 1;
  if (const auto state = core::decode_snapshot(bytes, group.size()))
    core::applications_of(group, 0).restore(state->applications);
}

void group_file(std::string_view bytes) try {
  std::string damage;
  net::read_group_file(file_with(bytes, "data/group.json"), damage);
} catch (const net::GroupFileError&) {
}

void history(std::string_view bytes) {
  file_with("bellwether-history 1 " + net::hex_of(core::checksum(bytes)) + "\n" + std::string(bytes), "data/1-9");
  static_cast<void>(net::EventHistory("data", 1 << 20).read(1));
}

}  // namespace

// The first byte chooses a part of a node's folder.
void stores(std::string_view bytes) {
  fs::remove_all("data"), fs::create_directory("data");
  if (bytes.starts_with('d')) damaged_store(bytes.substr(1, 60), tests::group_of(3));
  if (bytes.starts_with('r')) redo_record(bytes.substr(1, net::SyncMarks::kRedoBytes), tests::group_of(3));
  if (bytes.starts_with('s')) snapshot(bytes.substr(1), tests::group_of(3));
  if (bytes.starts_with('g')) group_file(bytes.substr(1));
  if (bytes.starts_with('h')) history(bytes.substr(1));
}

void recordings(std::string_view bytes) try {
  std::string file(bytes);
  for (std::size_t at = file.find('\n') + 1; at + net::kBlockHead <= file.size();) {
    const std::size_t size = net::get_fixed(&file[at], 4);
    net::put_fixed(&file[at + 4], net::hash64(bytes.substr(at + net::kBlockHead, size)), 8);
    at += net::kBlockHead + size;
  }
  net::RecordingReader reader(file_with(file));
  net::replay(reader);
} catch (const net::BadRecording&) {
}

void traces(std::string_view bytes) try {
  tools::RecordReader reader(file_with(bytes));
  tools::RecordText text(reader.scenario());
  while (reader.next()) static_cast<void>(text.sentence(reader.record()));
} catch (const tools::BadInput&) {
}

void scenarios(std::string_view bytes) {
  std::vector<sim::Problem> problems;
  const auto read = sim::decode(bytes, "input", &problems);
  if (read.index() == 1) problems = std::get<1>(read);
  for (const sim::Problem& problem : problems) static_cast<void>(sim::describe(problem, "input"));
}

}  // namespace fuzzers
