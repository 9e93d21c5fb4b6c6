// The files of a submission, without what editors, packers and package managers have added.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace tools {

using Paths = std::vector<std::filesystem::path>;

// Its name begins with `.` or `__`, as .git and __MACOSX do.
bool is_hidden(const std::filesystem::path& entry);

// Sorted, and without the hidden ones.
Paths entries_of(const std::filesystem::path& folder);

// The folder, then those in it, and so on, to a depth of 8. Throws NotStarted if they are too many.
std::vector<Paths> levels_of(const std::filesystem::path& folder);

Paths files_in(const Paths& folders);

// Those of all its levels. Throws NotStarted.
Paths files_below(const std::filesystem::path& folder);

// `path` is the folder, or lies in it, by their names alone.
bool lies_within(const std::filesystem::path& path, const std::filesystem::path& folder);

// Its permissions allow to read it, but this thread's confinement does not: see seclusion.hpp.
bool is_withheld(const std::filesystem::path& file);

// By its name, such as src: a part of a project, and nobody's submission.
bool is_part_of_project(const std::filesystem::path& entry);

// By its name: a README, a report, a picture.
bool is_document(const std::filesystem::path& file);

// Its first bytes.
std::string begin_of_file(const std::filesystem::path& file, std::size_t most = 1 << 20);

// `word` stands in the text, and is no part of a longer word there.
bool mentions(const std::string& text, const std::string& word);

// `words` has a blank before and after each word.
inline bool is_among(const std::string& word, std::string_view words) {
  return word.find(' ') == std::string::npos && words.find(' ' + word + ' ') != std::string_view::npos;
}

}  // namespace tools
