#include "tools/base/free_name.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <string>

#include "sim/base/text/words.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

using FileBytes = std::istreambuf_iterator<char>;

fs::path numbered(const fs::path& wanted, int number) {
  if (number == 1) return wanted;
  return wanted.parent_path() / (wanted.stem().native() + "-" + std::to_string(number) + wanted.extension().native());
}

bool is_taken(const fs::path& name) {
  std::error_code unreadable;  // then it cannot be written either
  return fs::exists(fs::symlink_status(name, unreadable));
}

std::string text_in(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  return {FileBytes{in}, FileBytes{}};
}

// A saved scenario mentions its own name.
bool is_same_scenario(const fs::path& written, const fs::path& earlier) {
  std::error_code unreadable;
  return written.extension() == ".yaml" && fs::is_regular_file(earlier, unreadable) &&
         sim::replaced(text_in(written), written.stem().native(), earlier.stem().native()) == text_in(earlier);
}

std::set<fs::path> names_in(const fs::path& directory) {
  std::set<fs::path> names;
  for (const fs::directory_entry& entry : fs::directory_iterator{directory}) names.insert(entry.path().filename());
  return names;
}

}  // namespace

fs::path free_name(const fs::path& wanted) {
  int number = 1;
  while (is_taken(numbered(wanted, number))) ++number;
  return numbered(wanted, number);
}

fs::path drop_if_repeated(const fs::path& wanted, const fs::path& written) {
  for (int number = 1; numbered(wanted, number) != written && is_taken(numbered(wanted, number)); ++number) {
    fs::path earlier = numbered(wanted, number);
    if (!have_same_contents(written, earlier) && !is_same_scenario(written, earlier)) continue;
    std::error_code stays;
    fs::remove(written, stays);
    return earlier;
  }
  return written;
}

fs::path name_for_earlier(const fs::path& place) {
  return free_name(place.native() + ".earlier");
}

bool have_same_contents(const fs::path& one, const fs::path& other) try {
  const fs::file_type type = fs::symlink_status(one).type();
  if (type != fs::symlink_status(other).type()) return false;
  if (type == fs::file_type::symlink) return fs::read_symlink(one) == fs::read_symlink(other);
  if (type == fs::file_type::directory) {
    const std::set<fs::path> names = names_in(one);
    return names == names_in(other) && std::ranges::all_of(names, [&](const fs::path& name) {
             return have_same_contents(one / name, other / name);
           });
  }
  if (type != fs::file_type::regular || fs::file_size(one) != fs::file_size(other)) return false;
  std::ifstream first{one, std::ios::binary}, second{other, std::ios::binary};
  return first && second && std::equal(FileBytes{first}, FileBytes{}, FileBytes{second}, FileBytes{});
} catch (const fs::filesystem_error&) {
  return false;
}

}  // namespace tools
