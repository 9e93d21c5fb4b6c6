#include "sim/kernel/disk/file_damage.hpp"

#include "sim/kernel/disk/file_pattern.hpp"

namespace tools::program {
namespace {

// Real paths, by the names that programs know.
std::map<std::string, std::string> files_for(NodeDirectory& directory, const DiskRecords& records,
                                             const sim::DiskFault& fault) {
  namespace fs = std::filesystem;
  std::map<std::string, std::string> files;
  std::error_code missing;
  for (const std::string& top : {directory.path(), directory.copies().root()})
    for (const auto& entry :
         fs::recursive_directory_iterator{top, fs::directory_options::skip_permission_denied, missing}) {
      if (entry.is_symlink() || !entry.is_regular_file() || !directory.is_on_disk(entry.path())) continue;
      const std::string name = records.name_of(entry.path());
      if (entry.file_size() > fault.offset.value_or(0) && file_matches(fault.file, name)) files[name] = entry.path();
    }
  return files;
}

// Servers allocate their logs ahead, and damage in those zeros would test nothing.
off_t size_without_final_zeros(const RealFile& file) {
  constexpr off_t kAtOnce = 1 << 16;
  const off_t size = file.size();
  off_t end = size;
  for (off_t from = file.end_of_hole(0); from < size; from = file.end_of_hole(from + kAtOnce))
    if (const std::size_t last = file.read({from, from + kAtOnce}).find_last_not_of('\0'); last != std::string::npos)
      end = from + static_cast<off_t>(last) + 1;
  return end;
}

}  // namespace

bool damage_file(NodeDirectory& directory, DiskRecords& records, const sim::DiskFault& fault) {
  const auto files = files_for(directory, records, fault);
  if (files.empty()) return false;
  core::Rng& random = directory.random();
  const auto& [name, path] = *std::next(files.begin(), static_cast<std::ptrdiff_t>(random.below(files.size())));
  const RealFile file{path, O_RDWR};
  const struct stat before = file.status();
  const auto at = static_cast<off_t>(
      fault.offset ? *fault.offset : random.below(static_cast<std::uint64_t>(size_without_final_zeros(file))));
  Journal* const journal = directory.journal();
  if (journal != nullptr) journal->forget(before.st_ino);
  if (fault.what == sim::DiskFault::What::flip_bit) {
    const std::uint64_t bit = random.below(8);
    file.write(at, std::string(1, static_cast<char>(file.read({at, at + 1}).front() ^ (1 << bit))));
    records.on_damage(path, {at, at + 1},
                      "has bit " + std::to_string(bit) + " flipped at offset " + std::to_string(at) + " of " + name);
  } else {
    file.resize(at);
    records.on_damage(
        path, {at, before.st_size},
        "has " + name + " cut from " + std::to_string(before.st_size) + " to " + std::to_string(at) + " bytes");
  }
  if (journal != nullptr) journal->find_mapped_writes(before.st_ino, {0, 0});  // its copy takes the damage
  utimensat(AT_FDCWD, path.c_str(), std::array{before.st_atim, before.st_mtim}.data(), 0);
  return true;
}

}  // namespace tools::program
