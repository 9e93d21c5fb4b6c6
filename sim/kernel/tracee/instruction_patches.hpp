// Some instructions give a program the real time or real randomness without a system call: rdtsc, rdtscp, rdrand and
// rdseed. Go seeds its scheduler with the first two, std::random_device of C++ uses the others. They are replaced by an
// illegal instruction (ud2), and the host answers when the program comes there.
#pragma once

#include <sys/types.h>

#include <array>
#include <cstddef>
#include <map>

#include "core/base/rng.hpp"
#include "sim/kernel/tracee/memory_map.hpp"
#include "sim/kernel/tracee/virtual_clock.hpp"

namespace tools::program {

class InstructionPatches {
 public:
  // In all code of a fresh program image.
  void replace_all(pid_t thread);
  // In a library that has just been loaded.
  void replace(pid_t thread, const Mapping& mapping);

  // The thread has been stopped by an illegal instruction or a forbidden one. False if it is none of these.
  [[nodiscard]] bool emulate(pid_t thread, VirtualClock& clock, core::Rng& random) const;

 private:
  using Code = std::array<unsigned char, 3>;

  std::map<Address, Code> replaced_;  // what stood there
};

}  // namespace tools::program
