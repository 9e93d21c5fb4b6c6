// Translates each path that a program gives to the kernel or gets from it, by its FileView.
#pragma once

#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

CallStep translate_paths;  // of any call, by the roles in its row
CallStep working_directory, check_access, watch_own, lock_shared_file, keep_real_owner;

}  // namespace tools::program
