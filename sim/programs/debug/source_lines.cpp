#include "sim/programs/debug/source_lines.hpp"

#include <algorithm>
#include <fstream>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"
#include "sim/kernel/files/paths.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/here_alias.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "sim/programs/computer/terminal_text.hpp"

namespace tools::program {

namespace fs = std::filesystem;

namespace {

// Of Go's own library, wherever that was when the program was built. With -trimpath, the path begins with the package.
bool is_of_go_itself(const std::string& file) {
  constexpr std::string_view kPackages =
      " archive bufio bytes compress container context crypto database debug encoding errors expvar flag fmt go hash "
      "html image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort "
      "strconv strings sync syscall testing text time unicode vendor ";
  constexpr std::string_view kSources = "/src/";
  const std::size_t sources = file.rfind(kSources);
  if (file.starts_with('/') && sources == std::string::npos) return false;
  const std::size_t begin = file.starts_with('/') ? sources + kSources.size() : 0;
  return kPackages.find(" " + file.substr(begin, file.find('/', begin) - begin) + " ") != std::string_view::npos;
}

std::size_t parts_in_common_at_end(const fs::path& one, const fs::path& other) {
  const auto differ = std::mismatch(std::reverse_iterator{one.end()}, std::reverse_iterator{one.begin()},
                                    std::reverse_iterator{other.end()}, std::reverse_iterator{other.begin()});
  return static_cast<std::size_t>(std::distance(differ.first.base(), one.end()));
}

}  // namespace

SourceLines::SourceLines(fs::path here, fs::path node)
    : here_{std::move(here)},
      node_{std::move(node)},
      place_{"place", R"re(( at |^\t)(?<file>/[^:(]*):(?<line>\d{1,9})|( at |\()(?<file>[^ :(]+):(?<line>\d{1,9})|)re"
                      R"re(File "(?<file>.*)", line (?<line>\d{1,9}) in )re"} {
  std::error_code error;
  int left = 50'000;
  for (fs::recursive_directory_iterator entry{here_, fs::directory_options::skip_permission_denied, error}, end;
       entry != end && left-- > 0; entry.increment(error)) {
    if (fs::exists(entry->path() / kResultsMarker, error)) entry.disable_recursion_pending();
    by_name_.emplace(entry->path().filename(), entry->path());
  }
}

// Java names a file without its directory. Of several, it is the one in the package of the frame's class.
fs::path SourceLines::find_by_name(const std::string& name, const std::string& frame) const {
  for (auto [one, end] = by_name_.equal_range(name); one != end; ++one) {
    const fs::path& path = one->second;
    const std::string qualified = path.parent_path().filename().native() + "." + path.stem().native();
    if (by_name_.count(name) == 1 || frame.find(qualified) != std::string::npos) return path;
  }
  return {};
}

// A program that was built elsewhere names its files as they were there. Empty unless one fits best.
fs::path SourceLines::find_by_end(const fs::path& built) const {
  std::multimap<std::pair<std::size_t, bool>, fs::path> by_fit;
  for (auto [one, end] = by_name_.equal_range(built.filename()); one != end; ++one) {
    const fs::path near = one->second.lexically_relative(here_);
    const bool fits_whole = built.native().ends_with("/" + near.native());
    by_fit.emplace(std::pair{parts_in_common_at_end(built, near), fits_whole}, one->second);
  }
  if (by_fit.empty() || by_fit.count(by_fit.rbegin()->first) > 1) return {};
  return by_fit.rbegin()->second;
}

fs::path SourceLines::find(const std::string& file, const std::string& frame) const {
  const auto has = [&](const char* part) { return file.find(part) != std::string::npos; };
  if (std::ranges::any_of(std::array{"/lib/python3", "/site-packages/", "/node_modules/", "/pkg/mod/", "/.cargo/"},
                          has))
    return {};
  if (is_within(file, kNodeDirectory)) return node_.native() + file.substr(kNodeDirectory.size());
  if (!has("/")) return find_by_name(file, frame);
  const fs::path path = here_ / HereAlias{here_}.real(file);
  std::error_code error;
  const bool is_go_module = has("@v");
  if (file.ends_with(".go") && !fs::exists(path, error))
    return is_go_module || is_of_go_itself(file) ? fs::path{} : find_by_end(file);
  const bool of_go = fs::exists(file.substr(0, file.rfind("/src/")) + "/src/runtime/proc.go", error);
  return of_go || (file.starts_with("/usr/") && !file.starts_with(here_.native() + "/")) ? fs::path{} : path;
}

fs::path SourceLines::own_file(const std::string& text) {
  if (!place_.matches(text)) return {};
  const fs::path path = find(place_.group("file").value_or(""), text);
  std::error_code any_text;
  return fs::is_regular_file(path, any_text) ? path : fs::path{};
}

std::string SourceLines::shown(const std::string& text) const {
  const std::string out = sim::replaced(text, std::string{HereAlias::kName} + "/", "");
  return cut(here_.has_relative_path() ? sim::replaced(out, here_.native() + "/", "") : out, 300);
}

std::string SourceLines::with_source(const std::string& text, const std::string& indent) {
  std::string out = indent + shown(text) + "\n";
  const fs::path path = own_file(text);
  if (path.empty()) return out;
  const int number = std::stoi(place_.group("line").value_or("0"));
  std::ifstream file{path};
  std::string line;
  for (int i = 0; i < number; ++i)
    if (!std::getline(file, line)) return out;
  line.erase(0, line.find_first_not_of(" \t"));
  const std::string named = place_.group("file").value_or("");
  const bool is_guess = named.ends_with(".go") && !fs::exists(here_ / HereAlias{here_}.real(named));
  const std::string guess = is_guess ? shown(path) + ":" : "";
  return out + indent + "    " + guess + std::to_string(number) + " | " + cut(plain_text(line), 200) + "\n";
}

}  // namespace tools::program
