// The PATH that programs get.
#pragma once

#include <string>

namespace tools::program {

// The caller's. The shims of pyenv, rbenv and nodenv start dozens of shells before each program, which takes several
// times as long as the program's own start. So the directory of the version that they would choose comes before them.
const std::string& programs_path();

// That of the parent process, since it is slow to find out. REQUIRES: programs_path() has not been called.
void adopt_programs_path(std::string path);

}  // namespace tools::program
