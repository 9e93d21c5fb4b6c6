#include "tools/runs/figures/distribution.hpp"

namespace tools {

void Distribution::add(core::Duration time) {
  std::int64_t unit = 1;
  while (time.ns / unit >= 10'000) unit *= 10;
  ++counts_[(time.ns + unit - 1) / unit * unit];
  ++count_;
}

void Distribution::add(const Distribution& other) {
  for (const auto& [time, count] : other.counts_) counts_[time] += count;
  count_ += other.count_;
}

core::Duration Distribution::quantile(std::uint64_t per_mille) const {
  std::uint64_t seen = 0;
  for (const auto& [time, count] : counts_)
    if ((seen += count) * 1000 >= count_ * per_mille) return {time};
  return {};
}

}  // namespace tools
