// Makes the copy of a submission that may be changed and built: of an archive, a folder or a file. Nothing is written
// outside the new folder, no link leads out of it, and the size is bounded.
#pragma once

#include <filesystem>

namespace tools {

bool is_archive(const std::filesystem::path& file);  // by its content, or by its name if it is damaged

// Throws NotStarted.
void copy_submission(const std::filesystem::path& from, const std::filesystem::path& folder);

}  // namespace tools
