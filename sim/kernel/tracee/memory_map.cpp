#include "sim/kernel/tracee/memory_map.hpp"

#include <sstream>

namespace tools::program {

std::vector<Mapping> read_mappings(pid_t thread) {
  std::vector<Mapping> all;
  std::istringstream text{read_proc(thread, "maps")};
  for (Mapping one; text >> std::hex >> one.begin;) {
    text.ignore(1) >> one.end >> one.rights >> one.offset >> one.device >> one.inode;
    std::getline(text, one.path);
    one.path.erase(0, one.path.find_first_not_of(' '));
    all.push_back(one);
  }
  return all;
}

std::string code_place(pid_t thread) {
  const Address at = read_registers(thread).rip;
  for (const Mapping& one : read_mappings(thread))
    if (one.begin <= at && at < one.end && one.path.starts_with('/'))
      return one.path.substr(one.path.rfind('/') + 1) + "+" + hex_text(one.offset + at - one.begin);
  return hex_text(at);
}

}  // namespace tools::program
