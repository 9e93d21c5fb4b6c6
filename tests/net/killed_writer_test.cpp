// What a store has written survives the crash of the process that wrote it, and a full disk.
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <csignal>
#include <filesystem>
#include <new>

#include "core/base/rng.hpp"
#include "core/group/settings.hpp"
#include "net/store/store.hpp"
#include "tests/net/messages.hpp"
#include "tests/support/folder.hpp"

namespace {

namespace fs = std::filesystem;
using core::EventId;

// Shared between the writer and the process that kills it.
struct Said {
  std::atomic<std::uint64_t> taken{
      0};                     // number of events that the store has written, each with its position in the log
  std::atomic<int> wrong{0};  // number of starts at which the content was not as expected
};

struct Writer {
  core::Config config = tests::group_of(3);
  tests::Folder folder{"killed_writer"};
  Said* said = new (mmap(nullptr, sizeof(Said), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0)) Said;

  Writer() { core::seal(config); }
  ~Writer() { munmap(said, sizeof(Said)); }
  Writer(const Writer&) = delete;
  Writer& operator=(const Writer&) = delete;

  static core::Entry entry(std::uint64_t number) {
    core::Event event{EventId::of(0, number), {}, "load", std::string(number % 700, 'x'), {}};
    return {number, 1, std::make_shared<const core::Event>(std::move(event))};
  }
  static bool is_whole(const core::PersistentState& durable) {
    if (durable.log.size() != durable.last_number) return false;
    for (core::Seq seq = 1; seq <= durable.log.size(); ++seq)
      if (durable.log.at(seq) != entry(seq)) return false;
    return true;
  }

  // Writes a few events at a time until it is killed or cannot continue.
  [[noreturn]] void write() const {
    net::Store store(folder.path / "n1", config, 0, "demo");
    const core::PersistentState durable = store.load();
    if (durable.log.size() < said->taken || !is_whole(durable)) ++said->wrong;
    for (std::uint64_t number = durable.log.size();;) {
      std::vector<core::WriteAheadRecord> records;
      for (std::uint64_t end = number + 1 + number % 5; number < end;) {
        const core::Entry next = entry(++number);
        records.emplace_back(core::EventAccepted{next.event});
        records.emplace_back(core::LogWritten{{next}});
      }
      store.write(records);
      said->taken = number;
    }
  }
  pid_t start(rlim_t most_bytes = RLIM_INFINITY) const {
    const pid_t child = fork();
    if (child != 0) return child;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    std::signal(SIGXFSZ, SIG_IGN);
    const rlimit limit{most_bytes, most_bytes};
    setrlimit(RLIMIT_FSIZE, &limit);
    try {
      write();
    } catch (const net::StoreError&) {
      _exit(3);
    }
  }
  [[nodiscard]] core::PersistentState load() const { return net::Store(folder.path / "n1", config, 0, "demo").load(); }
};

}  // namespace

TEST_CASE("a store that is killed 200 times during writes keeps all that it has written") {
  const Writer writer;
  core::Rng rng(7);
  std::uint64_t least = 0;
  for (int kill_number = 0; kill_number < 200; ++kill_number) {
    CAPTURE(kill_number);
    const std::uint64_t until = writer.said->taken + 1 + rng.below(20);
    const pid_t child = writer.start();
    while (writer.said->taken < until && waitpid(child, nullptr, WNOHANG) == 0) usleep(50);
    kill(child, SIGKILL);
    waitpid(child, nullptr, 0);
    REQUIRE(writer.said->taken >= until);
    least = until;
  }
  CHECK(writer.said->wrong == 0);
  const core::PersistentState durable = writer.load();
  CHECK(durable.log.size() >= least);
  CHECK(Writer::is_whole(durable));
}

TEST_CASE("a full disk stops the writer, and earlier writes are kept") {
  const Writer writer;
  int status = 0;
  waitpid(writer.start(512 << 10), &status, 0);
  REQUIRE(WIFEXITED(status));
  CHECK(WEXITSTATUS(status) == 3);  // it got an exception and reported it
  CHECK(writer.said->taken > 20);
  const core::PersistentState durable = writer.load();
  CHECK(durable.log.size() == writer.said->taken);
  CHECK(Writer::is_whole(durable));
}
