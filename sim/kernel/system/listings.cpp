#include "sim/kernel/system/listings.hpp"

#include <dirent.h>
#include <sys/syscall.h>

#include <cerrno>
#include <charconv>

#include "core/base/digest.hpp"
#include "sim/kernel/system/path_walk.hpp"

namespace tools::program {

// As in ext4, it is a hash of the name: so it stays valid while a program removes what it has listed.
off_t place_of(std::string_view name) {
  constexpr off_t kNumbers = 1 << 16;  // these come in order, as in /proc
  off_t number = 0;
  std::from_chars(name.begin(), name.end(), number);
  if (number >= 0 && number < kNumbers && std::to_string(number) == name) return number + 3;
  core::Hasher hasher;
  hasher.text(name);
  return static_cast<off_t>(hasher.digest().low >> 34) + kNumbers + 3;
}

std::optional<Outcome> Listings::list(const Call& call) {
  const Watchers::Hidden hidden{call.machine.file_times->watchers(), IN_OPEN | IN_CLOSE_NOWRITE};
  const std::string path = resolve(call, kByDescriptor);
  const auto listed = S_ISDIR(file_of(call).about.st_mode) ? view_.names_in(call, path) : std::nullopt;
  if (!listed) return std::nullopt;
  std::set<std::pair<off_t, std::string>> names{{1, "."}, {2, ".."}};
  for (const std::string& name : *listed) names.emplace(place_of(name), name);

  const std::string shown = view_.shown(path);
  const int file = file_of(call).file.get();
  off_t done = lseek(file, 0, SEEK_CUR);
  // The kernel has begun this listing, before the node changed the directory. Its places are not ours.
  if (done != 0 && view_.is_shared(path) && !places_[path].contains(done)) return std::nullopt;
  std::string bytes;
  for (auto next = names.lower_bound({done + 1, ""}); next != names.end(); ++next) {
    const FileView::Entry found = view_.find(call, next->first > 2 ? joined(shown, next->second) : shown);
    if (found.mode == 0) continue;
    const auto size = static_cast<unsigned short>((offsetof(dirent64, d_name) + next->second.size() + 8) / 8 * 8);
    if (bytes.size() + size > static_cast<unsigned>(call.number(2))) {
      if (bytes.empty()) return Answer{-EINVAL};
      break;
    }
    dirent64 entry{view_.is_on_disk(found.real) ? identities_.of(found.real).number
                                                : static_cast<ino_t>(place_of(joined(shown, next->second))),
                   done = next->first,
                   size,
                   static_cast<unsigned char>(IFTODT(found.mode)),
                   {}};
    if (view_.is_shared(path)) places_[path].insert(done);
    next->second.copy(entry.d_name, NAME_MAX);
    bytes.append(reinterpret_cast<const char*>(&entry), size);
    const auto type = bytes.end() - size + offsetof(dirent64, d_type);
    if (call.which() == SYS_getdents) std::rotate(type, type + 1, bytes.end());  // the older call has it last
  }
  lseek(file, done, SEEK_SET);
  return Answer{write_memory(call.thread.id, call.argument(1), bytes.data(), bytes.size()) ? std::ssize(bytes)
                                                                                           : -EFAULT};
}

std::optional<Outcome> list_directory(const Call& call) {
  return call.layers().listings->list(call);
}

}  // namespace tools::program
