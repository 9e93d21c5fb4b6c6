// Tells an instruction of x86-64 from the same bytes within another one, or within data.
#pragma once

#include <cstdint>
#include <string>

namespace tools::program {

// An opcode begins at this offset of an ELF file. False also if the file has no section headers.
bool is_opcode_at(const std::string& path, std::uint64_t offset);

}  // namespace tools::program
