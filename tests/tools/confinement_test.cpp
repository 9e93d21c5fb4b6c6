// What the real kernel forbids a server, even if the simulator should miss a path.
#if defined(__linux__) && defined(__x86_64__)
#include "sim/kernel/tracee/confinement.hpp"

#include <sys/prctl.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <fstream>
#include <thread>

#include "tests/support/folder.hpp"

TEST_CASE("with Landlock, a server can write only in its own directories") {
  constexpr long kCreateRuleset = 444;
  const bool enforced = syscall(kCreateRuleset, nullptr, 0, 1) >= 2;
  const tests::Folder folder{"confinement"};
  const std::filesystem::path own = folder.path / "own", other = folder.path / "other";
  std::filesystem::create_directory(own);
  std::ofstream{other} << "real";
  std::filesystem::create_symlink(other, own / "link");
  std::vector<bool> worked;
  std::jthread{[&] {  // only this thread is restricted
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    tools::program::restrict_writes({own});
    for (const auto& path : {own / "new", own / "link", folder.path / "new"})
      worked.push_back(std::ofstream{path}.is_open());
    worked.push_back(unlink(other.c_str()) == 0);
  }}
      .join();
  CHECK(worked == std::vector{true, !enforced, !enforced, !enforced});
}
#endif
