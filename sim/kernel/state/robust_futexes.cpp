#include "sim/kernel/state/robust_futexes.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>

namespace tools::program {

void release_robust_futexes(const Thread& thread) {
  constexpr Address kInherits = 1;  // a flag in each link
  Address head = 0;
  std::size_t size = 0;
  if (syscall(SYS_get_robust_list, thread.id, &head, &size) != 0 || head == 0) return;
  auto [entry, offset] = read_value<std::array<Address, 2>>(thread.id, head);
  for (int left = ROBUST_LIST_LIMIT; left > 0 && entry != 0 && entry != head; --left) {
    entry &= ~kInherits;
    const auto word = read_value<std::uint32_t>(thread.id, entry + offset);
    if (std::cmp_equal(word & FUTEX_TID_MASK, thread.shown_id))
      write_value<std::uint32_t>(thread.id, entry + offset, (word & FUTEX_WAITERS) | FUTEX_OWNER_DIED);
    entry = read_value<Address>(thread.id, entry);
  }
}

void release_robust_futexes(const ThreadTable& threads, const Process& process) {
  for (const auto& one : threads.all())
    if (one->process == &process) release_robust_futexes(*one);
}

}  // namespace tools::program
