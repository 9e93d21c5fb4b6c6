#include "tools/runs/report/progress.hpp"

#include <cstdio>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/units.hpp"

namespace tools {

void Progress::show(std::size_t done, std::size_t failed) {
  if (!line_.due()) return;
  const std::string all = sim::counted(total_, "run");
  if (done == 0) return line_.show("0 of " + all);
  const double rate = static_cast<double>(done) / line_.seconds();
  char text[160];
  std::snprintf(text, sizeof text, "%zu of %s, %zu failed, %.*f runs/s, %.0f s left", done, all.c_str(), failed,
                rate < 10 ? 1 : 0, rate, static_cast<double>(total_ - done) / rate);
  line_.show(text);
}

void RunProgress::on(const core::Record& record) {
  if (++records_ < stride_) return;
  records_ = 0;
  on_time(record.at);
}

void RunProgress::on_time(core::Instant now) {
  if (!line_.due()) return;
  if (now.ns > duration_.ns) return line_.show(sim::in_seconds(now) + " simulated; the nodes have overtime to recover");
  const double percent = 100 * static_cast<double>(now.ns) / static_cast<double>(duration_.ns);
  line_.show(sim::in_seconds(now) + " of " + sim::show(duration_) + " simulated (" +
             std::to_string(static_cast<int>(percent)) + "%)");
}

}  // namespace tools
