#include "tools/live/backup/earlier_backup.hpp"

#include <filesystem>
#include <fstream>
#include <iostream>

#include "core/base/bad_input.hpp"
#include "net/backup/backup_reader.hpp"
#include "net/wire/hex.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/output_file.hpp"

namespace tools {
namespace {

// Nothing: the file is no backup, or its head is damaged.
std::optional<net::BootstrapConfig> charter_in(const std::string& file) {
  std::ifstream in{file, std::ios::binary};
  net::BackupReader reader;
  try {
    for (char next = 0; reader.charter() == nullptr && in.get(next);) reader.feed({&next, 1});
  } catch (const net::BadBackup&) {
    return std::nullopt;
  }
  return reader.charter() == nullptr ? std::nullopt : std::optional{*reader.charter()};
}

}  // namespace

void keep_backup_of_other_group(const std::string& file, const net::BootstrapConfig& charter) {
  namespace fs = std::filesystem;
  if (OutputFile::is_in_place(file)) return;
  const std::optional<net::BootstrapConfig> earlier = charter_in(file);
  if (!earlier || *earlier == charter) return;
  std::error_code error;
  const fs::path from = fs::is_symlink(file, error) ? fs::canonical(file, error) : fs::path{file};
  const std::string name = from.string() + '.' + net::hex_of(earlier->id);
  std::string kept = name;
  for (int number = 2; fs::exists(kept, error); ++number) kept = name + '.' + std::to_string(number);
  fs::rename(from, kept, error);
  if (error)
    throw BadInput("bellwether: " + file + ": is a backup of another group, and cannot be renamed to " + kept + ": " +
                   error.message() + "; choose another file");
  std::cerr << inert_text(file + " was a backup of another group, and is kept as " + kept) << '\n';
}

}  // namespace tools
