#include "tools/programs/grade/handed_in.hpp"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <fstream>

#include "sim/base/text/words.hpp"
#include "tools/programs/grade/not_started.hpp"

namespace tools {

namespace fs = std::filesystem;

bool is_hidden(const fs::path& entry) {
  const std::string name = entry.filename();
  return name.starts_with('.') || (name.starts_with("__") && name != "__main__.py");
}

Paths entries_of(const fs::path& folder) {
  Paths entries;
  std::error_code unreadable;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable))
    if (!is_hidden(entry)) entries.push_back(entry.path());
  std::sort(entries.begin(), entries.end());
  return entries;
}

std::vector<Paths> levels_of(const fs::path& folder) {
  constexpr std::size_t kDeepest = 8, kMostFolders = 20'000;
  std::vector<Paths> levels{{folder}};
  for (std::size_t count = 0; levels.size() <= kDeepest;) {
    Paths next;
    for (const fs::path& above : levels.back())
      for (const fs::path& entry : entries_of(above))
        if (fs::is_directory(fs::symlink_status(entry)) &&
            !is_among(entry.filename(), " node_modules venv site-packages "))
          next.push_back(entry);
    count += next.size();
    if (count > kMostFolders) throw NotStarted("it has more than 20000 folders; hand in only the program");
    if (next.empty()) break;
    levels.push_back(std::move(next));
  }
  return levels;
}

Paths files_in(const Paths& folders) {
  Paths files;
  std::error_code ignored;
  for (const fs::path& folder : folders)
    for (const fs::path& entry : entries_of(folder))
      if (fs::is_regular_file(entry, ignored)) files.push_back(entry);
  return files;
}

Paths files_below(const fs::path& folder) {
  Paths files;
  for (const Paths& level : levels_of(folder))
    for (fs::path& file : files_in(level)) files.push_back(std::move(file));
  return files;
}

bool lies_within(const fs::path& path, const fs::path& folder) {
  return path == folder || path.native().starts_with((folder / "").native());
}

bool is_withheld(const fs::path& file) {
  return access(file.c_str(), R_OK) == 0 && !std::ifstream{file}.is_open();
}

bool is_part_of_project(const fs::path& entry) {
  return is_among(sim::lower(entry.filename().string()),
                  " src lib bin build out target dist test tests doc docs node_modules venv store ");
}

bool is_document(const fs::path& file) {
  return is_among(sim::lower(file.stem().string()), " readme license licence copying authors ") ||
         is_among(sim::lower(file.extension().string()), " .md .pdf .doc .docx .odt .rtf .html .png .jpg .jpeg .svg ");
}

std::string begin_of_file(const fs::path& file, std::size_t most) {
  std::error_code unreadable;  // then its size is the largest number, and nothing is read
  std::string bytes(std::min<std::uintmax_t>(most, fs::file_size(file, unreadable)), '\0');
  std::ifstream in{file, std::ios::binary};
  bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

bool mentions(const std::string& text, const std::string& word) {
  const auto is_letter = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  for (std::size_t at = 0; (at = text.find(word, at)) < text.size(); ++at)
    if ((at == 0 || !is_letter(text[at - 1])) && !is_letter(text[at + word.size()])) return true;
  return false;
}

}  // namespace tools
