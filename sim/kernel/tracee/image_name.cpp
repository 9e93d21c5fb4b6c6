#include "sim/kernel/tracee/image_name.hpp"

#include <elf.h>

#include <algorithm>

namespace tools::program {
namespace {

constexpr std::string_view kLeastPadding = "////////";

}  // namespace

std::string padded_image_name(const std::string& real, const std::string& shown) {
  constexpr std::size_t kRound = 1024;
  const std::size_t size = ((std::max(real.size(), shown.size()) + kLeastPadding.size()) / kRound + 1) * kRound;
  return std::string(size - real.size(), '/') + real;
}

void show_image_name(pid_t thread, const std::string& shown) {
  const Address name = auxiliary_value(thread, AT_EXECFN);
  const std::string padded = read_text(thread, name);
  if (!padded.starts_with(kLeastPadding) || shown.size() > padded.size()) return;
  const std::string slack(padded.size() - shown.size(), '\0');
  write_memory(thread, name, (shown + slack).data(), padded.size());

  // The interpreter and its option move up to it, since programs expect their arguments side by side.
  const Address list = read_registers(thread).rsp + sizeof(Address);
  auto arguments = read_value<std::array<Address, 3>>(thread, list);
  const Address begin = arguments[0];
  std::string moved = slack;
  for (Address& argument : arguments) {
    const std::string text = read_text(thread, argument);
    argument += slack.size();
    moved += (text == padded ? shown : text) + '\0';
    if (text != padded) continue;
    write_memory(thread, begin, moved.data(), moved.size());
    write_value(thread, list, arguments);
    return;
  }
}

}  // namespace tools::program
