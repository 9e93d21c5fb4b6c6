// Which sources the program was built from. It is compiled by itself, so a new commit costs no other compilation.
#pragma once

namespace tools {

// "8506ed79a1b2"; "unknown" outside of a Git repository.
const char* commit_name();

}  // namespace tools
