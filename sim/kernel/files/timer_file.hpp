#pragma once

#include "sim/kernel/files/host_file.hpp"

namespace tools::program {

class TimerFile final : public HostFile {
 public:
  explicit TimerFile(int number) : HostFile{sizeof(std::uint64_t)}, number_{number} {}

  [[nodiscard]] std::string_view kind() const override { return "timerfd"; }
  [[nodiscard]] int number() const { return number_; }  // of its Timer

  void expire(std::int64_t times) {
    expired_ += times;
    set_readable(true);
  }
  std::int64_t reset() {
    set_readable(false);
    return std::exchange(expired_, 0);
  }

 private:
  std::string take(const Call& /*call*/, std::size_t /*room*/) override { return bytes_of(reset()); }

  int number_;
  std::int64_t expired_ = 0;
};

}  // namespace tools::program
