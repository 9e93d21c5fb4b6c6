#include "sim/kernel/tracee/instruction_patches.hpp"

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/tracee/machine_code.hpp"

namespace tools::program {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kChunk = 1 << 20;
constexpr std::size_t kContext = 48;  // longer than any pattern

// With its ModRM byte and what that asks for.
std::size_t size_of_move(std::string_view code) {
  const int mode = (code[1] >> 6) & 3, base = code[1] & 7;
  const std::size_t size = mode != 3 && base == 4 ? 3 : 2;
  if (mode == 1) return size + 1;
  return mode == 2 || (mode == 0 && base == 5) ? size + 4 : size;
}

// At once, or after a few moves: by jc, setc, cmovc or their opposites.
bool looks_at_carry(std::string_view code) {
  for (int moves = 0; moves <= 4; ++moves) {
    if ((code[0] & 0xf0) == 0x40) code.remove_prefix(1);  // REX
    const int second = code[1] & 0xfe;
    if ((code[0] & 0xfe) == 0x72 || (code[0] == 0x0f && (second == 0x42 || second == 0x82 || second == 0x92)))
      return true;
    const bool constant = (code[0] & 0xf8) == 0xb8;
    if (!constant && (code[0] & 0xfd) != 0x89) break;
    code.remove_prefix(constant ? 5 : size_of_move(code));
  }
  return false;
}

// Whether `code`, which lies at this offset of the file, begins with such an instruction. The same bytes can also lie
// in the middle of another one, which must not be changed: so the usual ones must follow, or the file is decoded.
bool is_unrepeatable(std::string_view code, const std::string& file, std::uint64_t offset) {
  if (code.size() < 3 || (code[1] != '\x31' && code[1] != '\x01' && code[1] != '\xc7')) return false;
  constexpr std::string_view kJoinHalves = "\x48\xc1\xe2\x20"sv;  // shl rdx, 32
  if (code.starts_with("\x0f\x31"sv)) return code.substr(2).starts_with(kJoinHalves);
  if (code.starts_with("\x0f\x01\xf9"sv)) return code.substr(3).starts_with(kJoinHalves);
  if (!code.starts_with("\x0f\xc7"sv) || static_cast<unsigned char>(code[2]) < 0xf0) return false;
  return (code.size() >= kContext && looks_at_carry(code.substr(3))) || is_opcode_at(file, offset);
}

RegisterValue& register_of(Registers& registers, int number) {
  RegisterValue* const all[] = {&registers.rax, &registers.rcx, &registers.rdx, &registers.rbx,
                                &registers.rsp, &registers.rbp, &registers.rsi, &registers.rdi,
                                &registers.r8,  &registers.r9,  &registers.r10, &registers.r11,
                                &registers.r12, &registers.r13, &registers.r14, &registers.r15};
  return *all[number];
}

// rdrand, rdseed, or with the prefix f3, rdpid.
void draw_into(Registers& registers, std::string_view prefixes, int modrm, core::Rng& random) {
  constexpr RegisterValue kStatusFlags = 0x8d5, kCarry = 1;
  const int rex = !prefixes.empty() && (prefixes.back() & 0xf0) == 0x40 ? prefixes.back() : 0;
  RegisterValue& target = register_of(registers, (rex & 1) << 3 | (modrm & 7));
  if (prefixes.starts_with('\xf3')) {
    target = 0;  // the processor's number
    return;
  }
  const std::uint64_t number = random.next();
  if ((rex & 8) != 0)
    target = number;
  else
    target = prefixes.starts_with('\x66') ? target >> 16 << 16 | (number & UINT16_MAX) : number & UINT32_MAX;
  registers.eflags = (registers.eflags & ~kStatusFlags) | kCarry;  // there was a number
}

}  // namespace

void InstructionPatches::replace_all(pid_t thread) {
  replaced_.clear();
  for (const Mapping& one : read_mappings(thread))
    if (one.rights[2] == 'x' && one.path.starts_with('/') && one.rights[3] == 'p') replace(thread, one);
}

void InstructionPatches::replace(pid_t thread, const Mapping& mapping) {
  const Address begin = mapping.begin, size = mapping.end - begin;
  std::string code;
  for (std::size_t done = 0; done < size; done += kChunk) {
    code.resize(std::min(kChunk + kContext, size - done));
    if (!read_memory(thread, begin + done, code.data(), code.size())) return;
    const char* const end = code.data() + code.size();
    const auto next = [end](const char* from) {
      return static_cast<const char*>(std::memchr(from, '\x0f', static_cast<std::size_t>(end - from)));
    };
    for (const char* at = next(code.data()); at != nullptr; at = next(at + 1)) {
      const Address place = begin + done + static_cast<Address>(at - code.data());
      if (!is_unrepeatable({at, end}, mapping.path, mapping.offset + place - begin)) continue;
      Code& original = replaced_[place];
      std::memcpy(original.data(), at, original.size());
      patch_code(thread, place, std::array<unsigned char, 2>{0x0f, 0x0b});
    }
  }
}

bool InstructionPatches::emulate(pid_t thread, VirtualClock& clock, core::Rng& random) const {
  Registers registers = read_registers(thread);
  std::string prefixes;  // for the size and the register
  for (const char byte : read_value<std::array<char, 2>>(thread, registers.rip)) {
    if (byte != '\x66' && byte != '\xf3' && (byte & 0xf0) != 0x40) break;
    prefixes += byte;
  }
  registers.rip += prefixes.size();
  const auto found = replaced_.find(registers.rip);
  const Code code = found != replaced_.end() ? found->second : read_value<Code>(thread, registers.rip);
  const bool tsc = code[0] == 0x0f && code[1] == 0x31, tscp = code == Code{0x0f, 0x01, 0xf9};
  if (tsc || tscp) {
    clock.spend(VirtualClock::kReadCost);
    const auto ticks = static_cast<std::uint64_t>(clock.uptime(clock.now()).ns) * 2;  // 2 GHz
    registers.rax = ticks & 0xffffffff, registers.rdx = ticks >> 32;
    if (tscp) registers.rcx = 0;  // the processor's number
  } else if (found != replaced_.end()) {
    draw_into(registers, prefixes, code[2], random);
  } else {
    return false;
  }
  registers.rip += tsc ? 2 : 3;
  write_registers(thread, registers);
  return true;
}

}  // namespace tools::program
