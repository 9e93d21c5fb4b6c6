#include "sim/kernel/disk/private_copies.hpp"

#include <algorithm>
#include <array>

#include "sim/kernel/state/file_times.hpp"

namespace tools::program {
namespace {

constexpr const char *kSharedMemory = "/dev/shm", *kJavaCounters = "/tmp/hsperfdata_node";
constexpr std::array kInMemory{kSharedMemory, kJavaCounters, "/run"};

bool is_in_memory(std::string_view path) {
  return std::ranges::any_of(kInMemory, [&](const char* one) { return is_within(path, one); });
}

}  // namespace

bool PrivateCopies::has(std::string_view path) const {
  for (; path.starts_with('/'); path = path.substr(0, path.rfind('/')))
    if (paths_.contains(path)) return true;
  return false;
}

bool PrivateCopies::is_on_disk(std::string_view copy) const {
  return is_within(copy, root_) && !is_in_memory(copy.substr(root_.size()));
}

void PrivateCopies::prepare() {
  add(kSharedMemory);
  add(kJavaCounters);
  for (const char* directory : {"/tmp", kSharedMemory}) std::filesystem::create_directories(root_ + directory);
  std::filesystem::permissions(root_ + kSharedMemory, std::filesystem::perms::all);
}

void PrivateCopies::lose_memory() {
  std::error_code ignored;  // what the node has made unwritable stays
  for (const char* directory : kInMemory) std::filesystem::remove_all(root_ + directory, ignored);
  std::erase_if(paths_, is_in_memory);
}

}  // namespace tools::program
