// How often which time was measured. Its memory does not grow with the number of samples.
#pragma once

#include <cstdint>
#include <map>
#include "core/base/time.hpp"

namespace tools {

class Distribution {
 public:
  void add(core::Duration time);  // rounded up to four significant digits
  void add(const Distribution& other);

  [[nodiscard]] std::uint64_t count() const { return count_; }
  // By the nearest rank: 0 is the least, 500 the median, 1000 the greatest. Zero if there is no sample.
  [[nodiscard]] core::Duration quantile(std::uint64_t per_mille) const;

 private:
  std::map<std::int64_t, std::uint64_t> counts_;  // by nanoseconds
  std::uint64_t count_ = 0;
};

}  // namespace tools
