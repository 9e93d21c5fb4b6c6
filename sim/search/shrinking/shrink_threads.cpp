// Shrinks the schedule of threads: to none at all, or to the switches of one node in a short time.
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

// The cost of a scenario does not count its threads, so this is adopted as an equal one.
bool adopt_test(ShrinkSearch& search, const auto& change) {
  Scenario out = search.best();
  change(*out.test);
  return !search.over() && search.adopt_equal(out);
}

// Moves one end of the time with switches towards the other, by bisection.
void narrow(ShrinkSearch& search, bool at_end) {
  constexpr Duration kStep = Duration::ms(1);
  const ThreadSwitches& threads = search.best().test->threads;
  const Duration from = threads.from, until = threads.until.value_or(search.best().duration);
  Duration fails = at_end ? until : from, passes = at_end ? from : until;
  for (;;) {
    const Duration middle = kStep * ((fails + passes).ns / 2 / kStep.ns);
    if (middle <= std::min(fails, passes) || search.over()) return;
    const auto move = [&](TestLoad& test) {
      at_end ? void(test.threads.until = middle) : void(test.threads.from = middle);
    };
    (adopt_test(search, move) ? fails : passes) = middle;
  }
}

}  // namespace

void simplify_races(ShrinkSearch& search) {
  if (search.best().test->burst > 1) adopt_test(search, [](TestLoad& test) { test.burst = 1; });
  if (search.best().test->threads != ThreadSwitches{}) adopt_test(search, [](TestLoad& test) { test.threads = {}; });
}

void narrow_switches(ShrinkSearch& search) {
  const ThreadSwitches given = search.best().test->threads;
  if (given.share_ppm == 0) return;
  search.begin("switches of threads");
  if (adopt_test(search, [](TestLoad& test) { test.threads = {.share_ppm = 0}; })) {
    adopt_test(search, [](TestLoad& test) { test.threads = {}; });  // then the file need not speak of threads
    return;
  }
  for (Member node = 0; given.node == core::kNobody && node < search.best().group.size(); ++node)
    if (adopt_test(search, [&](TestLoad& test) { test.threads.node = node; })) break;
  narrow(search, true);
  narrow(search, false);
}

}  // namespace sim
