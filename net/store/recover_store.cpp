#include "net/store/recover_store.hpp"

#include <array>

#include "net/store/set_aside.hpp"

namespace net {
namespace {

void open_and_load(RecoveredStore& recovered, const std::filesystem::path& file, const StoreOwner& owner,
                   const StoreStart& start) {
  recovered.store = std::make_unique<Store>(file, owner.config, owner.self, owner.group, start);
  recovered.state = recovered.store->load();
}

}  // namespace

RecoveredStore recover_store(const std::filesystem::path& file, const StoreOwner& owner, CopiedStore copied,
                             std::uint64_t last, std::uint64_t fresh) {
  RecoveredStore recovered;
  SetAside why = SetAside::damaged;
  try {
    open_and_load(recovered, file, owner, {.copied = copied, .last = last});
    return recovered;
  } catch (const StoreOutdated& old) {
    recovered.damage = old.what();
    why = SetAside::outdated;
  } catch (const StoreDamaged& damage) {
    recovered.damage = damage.what();
  }
  recovered.store.reset();
  recovered.damage += "; it is kept as " + set_aside(file, why, fresh);
  open_and_load(recovered, file, owner, {.copied = copied, .lost = fresh});
  return recovered;
}

}  // namespace net
