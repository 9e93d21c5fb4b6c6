// Translates each path that a server gives to the kernel or gets from it, by its FileView.
#pragma once

#include "sim/process/system/file_view.hpp"

namespace tools::program {

CallStep translate_paths, read_shown_link, working_directory;

}  // namespace tools::program
