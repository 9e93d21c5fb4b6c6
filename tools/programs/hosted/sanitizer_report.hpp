// Shortens a report of AddressSanitizer for a verdict.
#pragma once

#include <string>

namespace tools {

// A clause that follows a node's name; its first line has the kind of error and the function. It leaves out addresses,
// threads and the frames of the simulator, so each run with the same error gives the same text.
std::string summary_of_report(const std::string& report);

// "READ of size 4 at 0x6020 thread T1" becomes "READ of size 4", and "freed by thread T0 here:" "freed here:".
std::string without_addresses(const std::string& line);

}  // namespace tools
