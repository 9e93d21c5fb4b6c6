// What a node says when it runs out of memory.
#pragma once

#include "net/member/extension.hpp"

namespace tools {

// From now on, that ends the program with exit code 1 and with the memory to plan.
void report_memory_of_node(std::uint64_t quota_mb);

// Keeps the size of the key-value store for that report.
std::unique_ptr<Extension> store_size_extension();

}  // namespace tools
