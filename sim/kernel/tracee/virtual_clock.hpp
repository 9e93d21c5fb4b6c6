// The clock that a program sees. It lies in a page that the program and the host share, with code that reads it: this
// code takes the place of the kernel's (the vDSO), so that a look at the clock costs no system call.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string_view>

#include "core/base/time.hpp"

namespace tools::program {

class VirtualClock {
 public:
  // The dates that clocks show at Instant{0}. No clock begins at 0: Go refuses that.
  static constexpr core::Duration kRealtimeStart = core::Duration::s(1'700'000'000);  // 2023-11-14 22:13:20 UTC
  static constexpr core::Duration kMonotonicStart = core::Duration::s(1'000);
  static constexpr core::Duration kStopCost = {100};  // each stop of a thread takes so long
  // Each look at the clock. Some programs measure more and more work until it takes 1 us, and work itself takes no
  // time.
  static constexpr core::Duration kReadCost = {1'001};
  static constexpr core::Duration kMaxAhead = core::Duration::us(100);

  explicit VirtualClock(core::Instant now);  // throws ProgramError
  ~VirtualClock();
  VirtualClock(const VirtualClock&) = delete;
  VirtualClock& operator=(const VirtualClock&) = delete;

  [[nodiscard]] core::Instant now() const { return {page_->now}; }
  // From here on the program may run ahead of `now` by so much.
  void begin(core::Instant now, core::Duration ahead = kMaxAhead);
  void spend(core::Duration time) { page_->now += time.ns; }
  [[nodiscard]] bool allows(core::Duration time) const { return page_->now + time.ns <= page_->limit; }

  // Looks at the clock and calls of pass_point() count down from `points`. The look that would reach 0 makes a system
  // call instead, and pass_point() returns true. REQUIRES: points > 0.
  void set_points(std::int64_t points) { page_->points = points; }
  [[nodiscard]] bool pass_point() { return --page_->points <= 0; }

  // Clocks that show the date are ahead by so much from now on.
  void set_date(core::Duration ahead) { page_->realtime_start = (kRealtimeStart + ahead).ns; }
  // The other clocks show kMonotonicStart then.
  void set_boot(core::Instant at) { page_->monotonic_start = kMonotonicStart.ns - at.ns; }

  [[nodiscard]] core::Duration uptime(core::Instant at) const { return {at.ns + page_->monotonic_start}; }
  [[nodiscard]] core::Duration date() const { return {page_->now + page_->realtime_start}; }  // since 1970
  // What a clock showed at Instant{0}, by its number in clock_gettime().
  [[nodiscard]] core::Duration start_of(int clock) const;

  // Memory in the program for an argument of a call that is made at once. Below a thread's stack there is no room: a
  // goroutine may have a neighbour there. The bytes get a final 0, and are cut at the length of the longest path.
  std::uint64_t lend(int argument, std::string_view bytes);
  static std::uint64_t zeros();    // a timeout of 0
  static std::uint64_t scratch();  // 1 KiB for what such a call writes

  // Into a fresh program image: maps the page and replaces the vDSO's functions. False if the program cannot have it.
  [[nodiscard]] bool install(pid_t thread) const;
  // Into the copy of a process that has another clock.
  [[nodiscard]] bool replace_other(pid_t thread) const;

 private:
  struct Page {  // its layout is known to the code in virtual_clock.cpp
    std::int64_t now, limit, read_cost, realtime_start, monotonic_start, points;
  };

  int memory_;  // a System V segment, which a process can attach without any file
  Page* page_;
};

}  // namespace tools::program
