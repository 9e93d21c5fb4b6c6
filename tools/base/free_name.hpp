// Names that a command chooses for its results. Nothing that has such a name already is lost.
#pragma once

#include <filesystem>

namespace tools {

// `wanted`, or else the first of NAME-2.EXT, NAME-3.EXT and so on that nothing has.
std::filesystem::path free_name(const std::filesystem::path& wanted);

// `written` has come from free_name(wanted). If an earlier of those names has the same contents, `written` is removed,
// so that a repeated command adds nothing. Returns the name that has the contents now.
std::filesystem::path drop_if_repeated(const std::filesystem::path& wanted, const std::filesystem::path& written);

// For a place where readers look for the newest result: a free name to which the earlier one can move.
std::filesystem::path name_for_earlier(const std::filesystem::path& place);

// Of two files, links or whole directories. False if one is missing or cannot be read.
bool have_same_contents(const std::filesystem::path& one, const std::filesystem::path& other);

}  // namespace tools
