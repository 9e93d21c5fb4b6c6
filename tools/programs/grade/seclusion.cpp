#include "tools/programs/grade/seclusion.hpp"

#include <cstring>
#include <future>

#include "sim/kernel/tracee/confinement.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

namespace fs = std::filesystem;

Seclusion::Seclusion(const Paths& hidden, const Paths& open) {
  for (const fs::path& given : hidden) {
    std::error_code error;
    fs::path path = fs::weakly_canonical(fs::absolute(given, error), error);
    if (error || !path.has_relative_path() || fs::is_other(path, error)) continue;  // such as /dev/null
    hidden_.insert(path);
    while (path.has_relative_path()) {
      path = path.parent_path();
      above_hidden_.insert(path);
    }
  }
  add_readable("/", readable_);
  add_readable("/proc/self/exe", readable_);
  for (const fs::path& path : open) add_readable(path, readable_);
}

// Landlock can only allow. So a folder with something hidden in it is allowed entry by entry.
void Seclusion::add_readable(const fs::path& root, std::vector<std::string>& readable) const {
  std::error_code error;
  const fs::path real = fs::canonical(root, error);
  if (error) return;
  if (!above_hidden_.contains(real)) return readable.push_back(real);
  for (const fs::directory_entry& entry : fs::directory_iterator{real, error})
    if (!entry.is_symlink(error) && !above_hidden_.contains(entry.path()) && !hidden_.contains(entry.path()))
      readable.push_back(entry.path());
  // These are known also if the folder cannot be listed, as /home on some machines.
  const std::string inside = real / "";
  for (auto next = above_hidden_.upper_bound(inside); next != above_hidden_.end() && next->starts_with(inside); ++next)
    if (fs::path{*next}.parent_path() == real && !hidden_.contains(*next)) add_readable(*next, readable);
}

void Seclusion::call(const Paths& own, const Paths& writable, const std::function<void()>& work) const {
  std::vector<std::string> readable = readable_;
  for (const fs::path& path : own) add_readable(path, readable);
  std::async(std::launch::async, [&] {
    if (program::has_landlock() && !program::confine_thread({writable.begin(), writable.end()}, readable))
      throw BadInput(std::string{"bellwether: Landlock cannot confine a submission: "} + std::strerror(errno));
    work();
  }).get();
}

}  // namespace tools
