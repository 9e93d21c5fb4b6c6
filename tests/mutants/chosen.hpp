// Which mutant the program bellwether-mutants runs: the one that the environment variable MUTANT names, or none.
#pragma once

#include <cstdlib>
#include <string_view>

inline bool is_chosen(std::string_view mutant) {
  const char* const chosen = std::getenv("MUTANT");
  return chosen != nullptr && mutant == chosen;
}
