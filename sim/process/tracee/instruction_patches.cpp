#include "sim/process/tracee/instruction_patches.hpp"

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/tracee/memory_map.hpp"

namespace tools::program {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kChunk = 1 << 20;
constexpr std::size_t kContext = 16;  // longer than any pattern

enum class Unrepeatable { none, tsc, tscp, random };

// What instruction stands at the begin of `code`. The bytes after it must be the usual ones: the same bytes can also
// lie in the middle of another instruction, which must not be changed.
Unrepeatable recognise(std::string_view code) {
  if (code.size() < 2 || (code[1] != '\x31' && code[1] != '\x01' && code[1] != '\xc7')) return Unrepeatable::none;
  constexpr std::string_view kJoinHalves = "\x48\xc1\xe2\x20"sv;  // shl rdx, 32
  if (code.starts_with("\x0f\x31"sv) && code.substr(2).starts_with(kJoinHalves)) return Unrepeatable::tsc;
  if (code.starts_with("\x0f\x01\xf9"sv) && code.substr(3).starts_with(kJoinHalves)) return Unrepeatable::tscp;
  if (!code.starts_with("\x0f\xc7"sv) || code.size() < 8 || static_cast<unsigned char>(code[2]) < 0xf0)
    return Unrepeatable::none;
  // It is stored, to a register's address or to the stack, and the carry flag is looked at: as in libstdc++.
  const std::string_view after = code.substr(3);
  if (after[0] != '\x89') return Unrepeatable::none;
  const std::string_view next = after.substr(after[2] == '\x24' ? 4 : 2);
  const bool looks_at_carry = next.starts_with("\x0f\x42"sv) || next[0] == '\x72' || next[0] == '\x73';
  return looks_at_carry ? Unrepeatable::random : Unrepeatable::none;
}

RegisterValue& register_of(Registers& registers, int number) {
  RegisterValue* const all[] = {&registers.rax, &registers.rcx, &registers.rdx, &registers.rbx,
                                &registers.rsp, &registers.rbp, &registers.rsi, &registers.rdi};
  return *all[number];
}

}  // namespace

void InstructionPatches::replace_all(pid_t thread) {
  replaced_.clear();
  for (const Mapping& one : read_mappings(thread))
    if (one.rights[2] == 'x' && one.path.starts_with('/') && one.rights[3] == 'p')
      replace(thread, one.begin, one.end - one.begin);
}

void InstructionPatches::replace(pid_t thread, Address begin, std::size_t size) {
  std::string code;
  for (std::size_t done = 0; done < size; done += kChunk) {
    code.resize(std::min(kChunk + kContext, size - done));
    if (!read_memory(thread, begin + done, code.data(), code.size())) return;
    const char* const end = code.data() + code.size();
    const auto next = [end](const char* from) {
      return static_cast<const char*>(std::memchr(from, '\x0f', static_cast<std::size_t>(end - from)));
    };
    for (const char* at = next(code.data()); at != nullptr; at = next(at + 1)) {
      if (recognise({at, end}) == Unrepeatable::none) continue;
      const Address place = begin + done + static_cast<Address>(at - code.data());
      Code& original = replaced_[place];
      std::memcpy(original.data(), at, original.size());
      patch_code(thread, place, std::array<unsigned char, 2>{0x0f, 0x0b});
    }
  }
}

bool InstructionPatches::emulate(pid_t thread, VirtualClock& clock, core::Rng& random) const {
  Registers registers = read_registers(thread);
  const auto found = replaced_.find(registers.rip);
  const Code code = found != replaced_.end() ? found->second : read_value<Code>(thread, registers.rip);
  const bool tsc = code[0] == 0x0f && code[1] == 0x31, tscp = code == Code{0x0f, 0x01, 0xf9};
  if (tsc || tscp) {
    clock.spend(VirtualClock::kReadCost);
    const auto ticks = static_cast<std::uint64_t>((clock.now() + VirtualClock::kMonotonicStart).ns) * 2;  // 2 GHz
    registers.rax = ticks & 0xffffffff, registers.rdx = ticks >> 32;
    if (tscp) registers.rcx = 0;  // the processor's number
  } else if (found != replaced_.end()) {
    register_of(registers, code[2] & 7) = random.next() & 0xffffffff;
    registers.eflags |= 1;  // carry: there was a number
  } else {
    return false;
  }
  registers.rip += tsc ? 2 : 3;
  write_registers(thread, registers);
  return true;
}

}  // namespace tools::program
