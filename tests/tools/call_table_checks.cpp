// The table of system calls, and its page in the manual. `tools/test --regenerate` writes that anew.
#if defined(__x86_64__)
#include <seccomp.h>

#include <catch2/catch.hpp>
#include <fstream>
#include <sstream>

#include "sim/kernel/table/call_table.hpp"
#include "tests/pinned.hpp"

namespace tools::program {
namespace {

std::string calls_section(const std::string& title, Treatment treatment) {
  constexpr std::size_t kWidth = 110;
  std::map<std::string_view, bool> native_for_programs;
  for (const CallRow& row : all_calls())
    if (treatment_of(row, Scope::server) == treatment)
      native_for_programs[row.name] = treatment_of(row, Scope::program) != treatment;
  std::string text = "\n## " + title + "\n";
  for (std::size_t line = kWidth; const auto& [name, marked] : native_for_programs) {
    text += line >= kWidth ? "\n`" : " `";
    text.append(name).append(marked ? "`°" : "`");
    line = text.size() - text.rfind('\n');
  }
  return text + "\n";
}

}  // namespace

TEST_CASE("the table has a row for each system call, under its number") {
  CHECK(std::ranges::adjacent_find(all_calls(), std::greater_equal{}, &CallRow::number) == all_calls().end());
  int known = 0;
  for (int number = 0; number <= all_calls().back().number; ++number) {
    const std::unique_ptr<char, decltype(&std::free)> name{seccomp_syscall_resolve_num_arch(SCMP_ARCH_X86_64, number),
                                                           std::free};
    if (!name) continue;
    ++known;
    CHECK(row_of(static_cast<unsigned>(number)).name == name.get());
  }
  CHECK(known > 340);
}

TEST_CASE("the reference of system calls follows their table", "[pinned]") {
  const std::string path = SOURCE_DIR "/tools/docs/system-calls.md", mark = "<!-- from the table -->\n";
  std::ostringstream page;
  page << std::ifstream{path}.rdbuf();
  const std::string expected =
      page.str().substr(0, page.str().find(mark)) + mark + calls_section("Simulated", Treatment::simulated) +
      calls_section("Native", Treatment::native) + calls_section("Refused", Treatment::refused);
  tests::check_pinned(path, expected);
}

}  // namespace tools::program
#endif
