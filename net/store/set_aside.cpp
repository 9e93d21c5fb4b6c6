#include "net/store/set_aside.hpp"

#include <charconv>
#include <map>

#include "net/store/disk_file.hpp"

namespace net {
namespace {

std::string aside_path(const std::filesystem::path& file, SetAside why, std::uint64_t incarnation) {
  return file.string() + (why == SetAside::damaged ? ".damaged-" : ".outdated-") + std::to_string(incarnation);
}

// By incarnation, the newest first.
std::map<std::uint64_t, SetAside, std::greater<>> stores_beside(const std::filesystem::path& file) {
  std::map<std::uint64_t, SetAside, std::greater<>> found;
  for (const auto& entry : std::filesystem::directory_iterator(file.parent_path())) {
    const std::string name = entry.path().filename();
    std::uint64_t number = 0;
    std::from_chars(name.data() + (name.rfind('-') + 1), name.data() + name.size(), number);
    for (const SetAside why : {SetAside::damaged, SetAside::outdated})
      if (name == aside_path(file.filename(), why, number)) found.emplace(number, why);
  }
  return found;
}

}  // namespace

// The marks last: while they are there, a store that is only half moved counts as damaged, too.
std::string set_aside(const std::filesystem::path& file, SetAside why, std::uint64_t incarnation) {
  for (const char* part : {"-wal", "-journal", "-shm", "", "-marks"})
    rename_path(file.string() + part, aside_path(file, why, incarnation) + part);
  sync_folder(file.parent_path());
  return aside_path(file.filename(), why, incarnation);
}

// Each further wrong start has set aside one more store, in which nothing was ever promised.
std::optional<WholeStore> find_whole_store(const std::filesystem::path& file, const StoreOwner& owner,
                                           const core::PersistentState& present) {
  if (!present.recovering || present.promised != 0) return std::nullopt;
  const auto stores = stores_beside(file);
  if (!stores.contains(core::crash_count(present.crashes, owner.self))) return std::nullopt;
  try {
    for (const auto& [incarnation, why] : stores) {
      const std::string path = aside_path(file, why, incarnation);
      if (!SealedDatabase::peek(path, CopiedStore::use, "owner")) break;
      if (!SealedDatabase::peek(path, CopiedStore::use, "promise") && why == SetAside::outdated) continue;
      if (why == SetAside::outdated) break;
      auto state = Store(path, owner.config, owner.self, owner.group, {.copied = CopiedStore::use}).load();
      if (state.promised == 0) continue;
      if (state.recovering) break;
      return WholeStore{path, std::move(state)};
    }
  } catch (const StoreDamaged&) {
    return std::nullopt;
  }
  return std::nullopt;
}

void take_up(const core::PersistentState& whole, RecoveredStore& into) {
  const core::Log& log = whole.log;
  std::vector<core::WriteAheadRecord> records{core::PromiseMade{whole.promised, whole.vote}, core::Recovered{}};
  if (whole.snapshot != nullptr) records.emplace_back(core::SnapshotTaken{whole.snapshot, log.base()});
  for (core::Seq seq = log.base().seq + 1; seq <= log.size(); ++seq)
    records.emplace_back(core::LogWritten{{log.at(seq)}});
  for (const auto& [member, incarnation] : whole.crashes)
    if (incarnation > core::crash_count(into.state.crashes, member))
      records.emplace_back(core::MemoryLost{member, incarnation});
  into.store->write(records);
  into.state = into.store->load();
  into.damage.clear();
}

}  // namespace net
