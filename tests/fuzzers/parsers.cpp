// Targets for histories, backups, and the placeholders of servers' commands.
#include <array>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "core/base/check.hpp"
#include "net/backup/backup_reader.hpp"
#include "net/record/format.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "tests/core/cluster.hpp"
#include "tests/fuzzers/targets.hpp"
#include "tools/programs/history/edn.hpp"
#include "tools/programs/history/history_file.hpp"

namespace fuzzers {

// The first byte chooses the workload. Only short histories are judged: a long one may rightly take long.
void histories(std::string_view bytes) try {
  constexpr std::array kWorkloads{"echo",       "unique-ids", "broadcast", "g-set",           "g-counter",
                                  "pn-counter", "lin-kv",     "kafka",     "txn-list-append", "txn-rw-register"};
  constexpr std::size_t kMostJudged = 40;
  if (bytes.empty()) return;
  const std::string workload = kWorkloads.at(static_cast<unsigned char>(bytes.front()) % kWorkloads.size());
  std::ofstream("input", std::ios::binary) << bytes.substr(1);
  const tools::HistoryFile file = tools::read_history("input", workload);
  if (file.history.size() <= kMostJudged) static_cast<void>(tools::check_history(workload, file.history, file.rules));
} catch (const tools::BadInput&) {
  return;
}

// Plain ASCII without escapes always gives valid JSON.
void edn(std::string_view bytes) try {
  std::string json;
  core::check(tools::edn_to_json(bytes, json) <= bytes.size(), "it reads within its text");
  const bool plain = std::ranges::all_of(bytes, [](unsigned char c) { return c < 128 && c != '\\'; });
  core::check(!plain || tools::Json::accept(json), "EDN becomes JSON");
} catch (const tools::BadEdn& bad) {
  core::check(bad.offset <= bytes.size(), "an error is within the text");
}

// The checksums are made right, or no change would get past them.
void backups(std::string_view bytes) try {
  std::string file{bytes};
  std::uint64_t checksum = 0;
  for (std::size_t at = net::kBackupMagic.size(); at + net::kBackupBlockHead <= file.size();) {
    const std::size_t size = net::get_fixed(&file[at + 1], 4);
    const auto kind = static_cast<net::BackupBlock>(file[at]);
    checksum = net::block_checksum(checksum, kind, bytes.substr(at + net::kBackupBlockHead, size));
    net::put_fixed(&file[at + 5], checksum, 8);
    at += net::kBackupBlockHead + size;
  }
  net::BackupReader reader;
  reader.feed(std::string_view{file}.substr(0, file.size() / 3));
  reader.feed(std::string_view{file}.substr(file.size() / 3));
  const net::Backup backup = reader.finish();
  static_cast<void>(net::head_of(backup));
  core::check(reader.unbroken_from() <= backup.log.size() + 1, "the history ends with the log");
} catch (const net::BadBackup&) {
  return;
}

void placeholders(std::string_view bytes) {
  static const core::Config kGroup = tests::group_of(3);
  static_cast<void>(sim::misspelt_placeholder(bytes));
  if (!sim::placeholder_problem(bytes).empty()) return;
  const std::string text = sim::expand_placeholders(bytes, kGroup, 1);
  core::check(text.size() <= 4 * bytes.size(), "a text grows at most with the number of nodes");
  core::check(bytes.find('{') != std::string_view::npos || text == bytes, "other text stays as it is");
  static_cast<void>(sim::parse_command(text));
}

}  // namespace fuzzers
