#include "tools/statistics/distribution_plot.hpp"

#include <algorithm>
#include <cmath>
#include "sim/scenario/units.hpp"
#include "tools/page/static_page.hpp"

namespace tools {
namespace {

constexpr int kLeft = 50, kRight = 730, kTop = 10, kBottom = 210;  // of the area with the curves

// From one round time to another: 1, 2, 5, 10 ...
class TimeAxis {
 public:
  TimeAxis(core::Duration least, core::Duration most) {
    for (std::int64_t decade = 1000; !reaches(most); decade *= 10) {
      for (const std::int64_t tick : {decade, decade * 2, decade * 5}) {
        if (reaches(most)) break;
        if (tick <= least.ns) ticks_.clear();
        ticks_.push_back({tick});
      }
    }
  }

  [[nodiscard]] const std::vector<core::Duration>& ticks() const { return ticks_; }
  [[nodiscard]] long x(core::Duration time) const {
    const auto log = [&](core::Duration of) {
      return std::log(static_cast<double>(std::max(of, ticks_[0]).ns) / static_cast<double>(ticks_[0].ns));
    };
    return kLeft + std::lround((kRight - kLeft) * log(time) / log(ticks_.back()));
  }

 private:
  [[nodiscard]] bool reaches(core::Duration time) const { return ticks_.size() > 1 && ticks_.back() >= time; }

  std::vector<core::Duration> ticks_;
};

std::string point(long x, long y) {
  return std::to_string(x) + "," + std::to_string(y) + " ";
}

std::string tick_label(long x, long y, const char* anchor, const std::string& text) {
  return element("text x=" + std::to_string(x) + " y=" + std::to_string(y) + " text-anchor=" + anchor, text);
}

std::string grid(const TimeAxis& axis) {
  std::string lines, labels;
  for (const core::Duration tick : axis.ticks()) {
    lines += "M" + point(axis.x(tick), kTop) + point(axis.x(tick), kBottom);
    if (axis.ticks().size() <= 12 || std::to_string(tick.ns)[0] == '1')
      labels += tick_label(axis.x(tick), kBottom + 18, "middle", sim::show(tick));
  }
  for (int percent = 0; percent <= 100; percent += 25) {
    const int y = kBottom - (kBottom - kTop) * percent / 100;
    lines += "M" + point(kLeft, y) + point(kRight, y);
    labels += tick_label(kLeft - 6, y + 4, "end", std::to_string(percent) + " %");
  }
  return element("path stroke=var(--faint) d='" + lines + "'", "") +
         element("g fill=var(--quiet) font-size=12", labels);
}

// Dashes tell curves apart, too: not everybody sees all colours.
std::string curve(std::size_t index, const std::string& path) {
  constexpr const char* kColours[] = {"accent", "bad", "good", "candidate", "text"};
  constexpr const char* kDashes[] = {"none", "8,3", "2,3", "8,3,2,3"};
  return element(std::string{"path fill=none stroke-width=2 stroke=var(--"} + kColours[index % 5] +
                     ") stroke-dasharray=" + kDashes[index % 4] + " d='" + path + "'",
                 "");
}

// One step for each row of pixels.
std::string steps(const Distribution& times, const TimeAxis& axis) {
  std::string path = "M" + point(axis.x(times.quantile(0)), kBottom);
  for (int y = kBottom - 1; y >= kTop; --y) {
    const auto per_mille = static_cast<std::uint64_t>((kBottom - y) * 1000 / (kBottom - kTop));
    path += "H" + std::to_string(axis.x(times.quantile(per_mille))) + "V" + std::to_string(y);
  }
  return path;
}

}  // namespace

std::string distribution_plot(const std::vector<const Distribution*>& curves, const std::string& label) {
  Distribution all;
  for (const Distribution* times : curves) all.add(*times);
  const TimeAxis axis{all.quantile(0), all.quantile(1000)};
  std::string picture = grid(axis);
  for (std::size_t i = 0; i < curves.size(); ++i)
    if (curves[i]->count() > 0) picture += curve(i, steps(*curves[i], axis));
  return element("svg class=plot viewBox='0 0 760 236' role=img aria-label='" + label + "'", picture);
}

std::string curve_swatch(std::size_t index) {
  return element("svg width=34 height=10 aria-hidden=true", curve(index, "M0,5H28"));
}

}  // namespace tools
