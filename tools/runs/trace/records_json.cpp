#include "tools/runs/trace/records_json.hpp"

// The assembler reads the file; RECORDS is its path.
asm(".pushsection .rodata\n"
    "bellwether_records: .incbin \"" RECORDS
    "\"\n"
    "bellwether_records_end:\n"
    ".popsection\n");

extern "C" {
extern const char bellwether_records[], bellwether_records_end[];
}

namespace tools {

std::string_view records_json() {
  return {bellwether_records, bellwether_records_end};
}

}  // namespace tools
