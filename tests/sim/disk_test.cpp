// What survives on a disk: after a kill, a power cut, a torn write, and damage.
#include "sim/hardware/machine/disk.hpp"

#include <catch2/catch.hpp>
#include <set>

using core::Duration;
using sim::Disk;

namespace {

const sim::LatencyTable kFiveMs{{sim::Latency::Shape::fixed, Duration::ms(5), {}}};
const sim::LatencyTable kOneSecond{{sim::Latency::Shape::fixed, Duration::s(1), {}}};

// Records that can be told apart: the nth promises epoch n.
void write(Disk& disk, core::Epoch from, core::Epoch to) {
  for (core::Epoch epoch = from; epoch <= to; ++epoch) disk.write(core::PromiseMade{epoch, 0});
}

Disk disk_with(const sim::LatencyTable* latency, std::uint64_t seed = 1) {
  return Disk{latency, core::Rng{seed}};
}

}  // namespace

TEST_CASE("a write that takes no time is safe at once") {
  Disk disk = disk_with(nullptr);
  CHECK(disk.instant());
  CHECK_FALSE(disk.set({.on_crash = Disk::OnCrash::lose_unsynced}));
  for (core::Epoch epoch = 1; epoch <= 3; ++epoch) disk.write_through(core::PromiseMade{epoch, 0});
  CHECK(disk.unsynced() == 0);
  disk.crash();
  CHECK(disk.synced().promised == 3);
}

TEST_CASE("a write is unsynced until the sync, whose latency is the disk's") {
  Disk disk = disk_with(&kFiveMs);
  CHECK_FALSE(disk.instant());
  write(disk, 1, 3);
  CHECK(disk.unsynced() == 3);
  CHECK(disk.synced().promised == 0);
  CHECK(disk.begin_sync() == Duration::ms(5));
  CHECK_FALSE(disk.set({.slow = &kOneSecond}));
  CHECK(disk.begin_sync() == Duration::s(1));
  CHECK_FALSE(disk.set({}));
  CHECK(disk.begin_sync() == Duration::ms(5));
  CHECK(disk.sync());
  CHECK(disk.unsynced() == 0);
  CHECK(disk.synced().promised == 3);
}

TEST_CASE("a sync covers what was written before it began") {
  Disk disk = disk_with(&kFiveMs);
  write(disk, 1, 2);
  disk.begin_sync();
  write(disk, 3, 5);
  CHECK(disk.sync());
  CHECK(disk.synced().promised == 2);
  CHECK(disk.unsynced() == 3);
  CHECK(disk.written() == 5);
  CHECK(disk.safe() == 2);
  disk.begin_sync();
  CHECK_FALSE(disk.set({.on_crash = Disk::OnCrash::lose_unsynced}));
  disk.crash();
  CHECK(disk.synced().promised == 2);
  CHECK(disk.safe() == disk.written());
}

TEST_CASE("a killed process loses nothing, a power cut the cache") {
  Disk disk = disk_with(&kFiveMs);
  write(disk, 1, 3);
  disk.crash();
  CHECK(disk.synced().promised == 3);
  write(disk, 4, 5);
  CHECK_FALSE(disk.set({.on_crash = Disk::OnCrash::lose_unsynced}));
  disk.crash();
  CHECK(disk.synced().promised == 3);
  CHECK(disk.unsynced() == 0);
}

TEST_CASE("a torn write keeps the first of the unsynced records, any number of them") {
  std::set<core::Epoch> kept;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Disk disk = disk_with(&kFiveMs, seed);
    write(disk, 1, 1);
    disk.begin_sync();
    CHECK(disk.sync());
    write(disk, 2, 5);
    CHECK_FALSE(disk.set({.on_crash = Disk::OnCrash::torn_write}));
    disk.crash();
    CHECK(disk.unsynced() == 0);
    kept.insert(disk.synced().promised);
  }
  CHECK(kept == std::set<core::Epoch>{1, 2, 3, 4, 5});
}

TEST_CASE("damage shows when the disk is read, once") {
  Disk disk = disk_with(nullptr);
  for (core::Epoch epoch = 1; epoch <= 3; ++epoch) disk.write_through(core::PromiseMade{epoch, 0});
  CHECK(disk.read(4, 2));
  disk.damage();
  disk.write_through(core::PromiseMade{4, 0});
  CHECK(disk.synced().promised == 4);
  CHECK_FALSE(disk.read(4, 3));
  CHECK(disk.synced().promised == 0);
  CHECK(disk.synced().recovering);
  CHECK(disk.synced().crashes == core::PersistentState::forgotten(4, 3).crashes);
  CHECK(disk.read(4, 4));
}

TEST_CASE("no sync ends while the disk hangs; one that was due ends with the fault") {
  for (const sim::LatencyTable* latency : {&kFiveMs, static_cast<const sim::LatencyTable*>(nullptr)}) {
    Disk disk = disk_with(latency);
    CHECK_FALSE(disk.set({.hangs = true}));
    CHECK_FALSE(disk.instant());
    write(disk, 1, 3);
    disk.begin_sync();
    CHECK_FALSE(disk.sync());
    CHECK(disk.synced().promised == 0);
    CHECK_FALSE(disk.set({.on_crash = Disk::OnCrash::lose_unsynced, .hangs = true}));
    CHECK(disk.set({}));
    CHECK_FALSE(disk.set({}));  // it says so once
    CHECK(disk.sync());
    CHECK(disk.synced().promised == 3);
  }
}

TEST_CASE("nothing is overdue after the crash of a process whose disk hung") {
  Disk disk = disk_with(&kFiveMs);
  CHECK_FALSE(disk.set({.hangs = true}));
  write(disk, 1, 3);
  disk.begin_sync();
  CHECK_FALSE(disk.sync());
  disk.crash();
  CHECK(disk.synced().promised == 3);  // the operating system keeps its cache
  CHECK_FALSE(disk.set({}));
}
