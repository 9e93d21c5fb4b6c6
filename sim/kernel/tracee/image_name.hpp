// exec puts the path of the executable on the new stack, and among the arguments of a script. Where the real path is
// not the one that the program has used, it is padded to a round length, and replaced afterwards.
#pragma once

#include <string>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

std::string padded_image_name(const std::string& real, const std::string& shown);
// Just after exec. It does nothing if the path was not padded.
void show_image_name(pid_t thread, const std::string& shown);

}  // namespace tools::program
