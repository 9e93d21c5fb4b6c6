#include "sim/programs/computer/copied_files.hpp"

#include <set>

#include "core/base/bad_input.hpp"

namespace tools::program {
namespace {

namespace fs = std::filesystem;

class CopyList {
 public:
  void add(const fs::path& source, const fs::path& name) {
    if (!added_.emplace(source.lexically_normal(), name.lexically_normal()).second) return;
    if (fs::is_regular_file(source)) bytes_ += fs::file_size(source);
    if (fs::is_regular_file(source) || fs::is_directory(source)) files.emplace_back(name.lexically_normal(), source);
    if (files.size() > kMostCopiedFiles || bytes_ > kMostCopiedBytes)
      throw BadInput(
          "copy: that is more than 20000 files or 256 MiB for each node; name fewer, and let the servers read the rest "
          "in {here}");
    if (!fs::is_directory(source) || !parents_.insert(fs::canonical(source)).second) return;
    for (const fs::path& entry : std::set<fs::path>{fs::directory_iterator{source}, {}})
      if (!is_left_out_of_copies(entry)) add(entry, name / entry.filename());
    parents_.erase(fs::canonical(source));
  }

  sim::NamedTexts files;

 private:
  std::uintmax_t bytes_ = 0;
  std::set<std::pair<fs::path, fs::path>> added_;  // as by `copy: [., main.py]`
  std::set<fs::path> parents_;                     // a link may lead back to one
};

}  // namespace

bool is_left_out_of_copies(const fs::path& entry) {
  return entry.filename() == ".git" || entry.filename() == "fuzz-out" || fs::exists(entry / kResultsMarker);
}

sim::NamedTexts copied_files(const fs::path& here, const std::vector<std::string>& given) try {
  CopyList list;
  for (const std::string& one : given) {
    if (!fs::exists(here / one))
      throw BadInput("copy: there is no " + one + " in " + here.native() +
                     "; name files or directories beside the scenario, without wildcards");
    list.add(here / one, name_of_copy(one));
  }
  return std::move(list.files);
} catch (const fs::filesystem_error& error) {
  throw BadInput("copy: " + error.path1().native() + " cannot be read: " + error.code().message());
}

}  // namespace tools::program
