// The table of faults, for the manual and for the pages.
#pragma once

#include <string>

namespace tools {

// Markdown: what each command does with each fault.
std::string fault_reference();
// As in tools/runs/trace/faults.json.
std::string faults_for_pages();

}  // namespace tools
