#include "tools/programs/hosted/copy_pool.hpp"

#include <algorithm>

#include "tools/programs/hosted/elf_image.hpp"
#include "tools/programs/hosted/loader_lock.hpp"

namespace tools {
namespace {

constexpr std::size_t kSmallVariables = 4 << 10;  // bytes
constexpr std::size_t kLargeVariables = 1 << 20;  // too many bytes to exchange, however many copies it takes
constexpr std::size_t kMostCopies = 64;           // for each thread

bool needs_static_thread_storage(const LibraryFile* file) try {
  const ElfImage elf{file->image};
  return (elf.value_of(DT_FLAGS) & DF_STATIC_TLS) != 0 &&
         std::ranges::count(elf.segments(), Elf64_Word{PT_TLS}, &Elf64_Phdr::p_type) > 0;
} catch (const std::out_of_range&) {
  return false;  // its copy fails
}

}  // namespace

CopyPool::CopyPool(const std::string& path)
    : object_{files_.add(path)},
      has_static_thread_variables_{std::ranges::any_of(with_needs(object_), needs_static_thread_storage)} {}

ObjectCopy& CopyPool::take() {
  const LoaderLock lock;
  Lease& lease = choose();
  ++lease.starts;
  lease.thread = std::this_thread::get_id();
  return lease.copy;
}

void CopyPool::give_back(const ObjectCopy& copy) {
  const LoaderLock lock;
  --std::ranges::find(leases_, &copy, [](const Lease& lease) { return &lease.copy; })->starts;
}

CopyPool::Lease& CopyPool::choose() {
  Lease* idle = nullptr;
  Lease* least_used = nullptr;  // of this thread's
  std::size_t of_thread = 0;
  for (Lease& lease : leases_) {
    if (lease.starts == 0 && idle == nullptr) idle = &lease;
    if (lease.starts == 0 || lease.thread != std::this_thread::get_id()) continue;
    ++of_thread;
    if (least_used == nullptr || lease.starts < least_used->starts) least_used = &lease;
  }
  if (least_used != nullptr) {
    const std::size_t size = least_used->copy.size_of_variables();
    if (size <= kSmallVariables || has_static_thread_variables_) return *least_used;
    if (size < kLargeVariables && of_thread >= kMostCopies) return *least_used;
  }
  return idle != nullptr ? *idle : leases_.emplace_back(files_, object_);
}

}  // namespace tools
