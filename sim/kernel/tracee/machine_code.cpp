#include "sim/kernel/tracee/machine_code.hpp"

#include <elf.h>
#include <fcntl.h>

#include <algorithm>

#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {
namespace {

// What follows each opcode.
//   .     nothing                           m     ModRM
//   1, 4  so many bytes                     B, Z  ModRM, and as 1 or z
//   z     2 or 4 bytes, by operand size     t, T  as B or Z for `test`, else as m
//   q     2, 4 or 8 bytes                   p, v  it is a prefix; one of VEX or EVEX
//   -     it is invalid, or compilers do not use it
constexpr std::string_view kOperands =
    "mmmm1z--mmmm1z--mmmm1z--mmmm1z--"   // 00
    "mmmm1zp-mmmm1zp-mmmm1zp-mmmm1zp-"   // 20
    "pppppppppppppppp................"   // 40
    "--vmppppzZ1B----1111111111111111"   // 60
    "BZ-Bmmmmmmmm-m-m..........-...--"   // 80
    "----....1z......11111111qqqqqqqq"   // a0
    "BB-.vvBZ-.--.---mmmm----mmmmmmmm"   // c0
    "--11----44-1----p-pp.-tT..--..mm";  // e0
constexpr std::string_view kOperandsAfter0f =
    "mmmm-.-----.-m--mmmmmmmmmmmmmmmm"   // 00
    "--------mmmmmmmm-.-.------------"   // 20
    "mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm"   // 40
    "mmmmmmmmmmmmmmmmBBBBmmm.mmmmmmmm"   // 60
    "4444444444444444mmmmmmmmmmmmmmmm"   // 80
    "--.mBm-----mBmmmmmmmmmmmmmBmmmmm"   // a0
    "mmBmBBBm........mmmmmmmmmmmmmmmm"   // c0
    "mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm";  // e0

// Reads instructions only for their lengths.
class LengthDecoder {
 public:
  explicit LengthDecoder(std::string_view code) : code_{code} {}

  [[nodiscard]] std::size_t offset() const { return at_; }

  void skip_prefixes() {
    operand_size_ = 4;
    for (; kOperands[peek()] == 'p'; ++at_) {
      if (peek() == 0x66) operand_size_ = 2;
      if ((peek() & 0xf8) == 0x48) operand_size_ = 8;
    }
  }

  // False: it is no usual instruction.
  bool skip_instruction() {
    if (code_.substr(at_).starts_with(std::string_view{"\0\0", 2}) || code_.substr(at_).starts_with("\xff\xff")) {
      at_ = std::min(code_.find_first_not_of(code_[at_], at_), code_.size());  // padding, or a small number
      return false;
    }
    char form = take_opcode();
    const auto is = [&](std::string_view forms) { return forms.find(form) != std::string_view::npos; };
    if (is("tT") && (peek() & 0x38) != 0) form = 'm';
    if (is("mBZtT")) skip_modrm();
    if (is("1Bt")) at_ += 1;
    if (is("4")) at_ += 4;
    if (is("zZT")) at_ += std::min<std::size_t>(operand_size_, 4);
    if (is("q")) at_ += operand_size_;
    return form != '-';
  }

 private:
  [[nodiscard]] unsigned peek() const { return at_ < code_.size() ? static_cast<unsigned char>(code_[at_]) : 0U; }
  unsigned take() {
    const unsigned byte = peek();
    ++at_;
    return byte;
  }

  char take_opcode() {
    const unsigned first = take();
    if (first != 0x0f && kOperands[first] != 'v') return kOperands[first];
    unsigned map = 1;
    if (first == 0x0f && (peek() == 0x38 || peek() == 0x3a)) map = take() == 0x38 ? 2 : 3;
    if (first == 0xc4 || first == 0x62) map = take() & 7;
    if (first != 0x0f) at_ += first == 0x62 ? 2 : 1;
    const unsigned opcode = take();
    if (map == 1) return kOperandsAfter0f[opcode];
    return map == 3 ? 'B' : 'm';
  }

  void skip_modrm() {
    const unsigned modrm = take(), mode = modrm >> 6;
    if (mode == 3) return;
    const unsigned base = ((modrm & 7) == 4 ? take() : modrm) & 7;
    if (mode == 1) at_ += 1;
    if (mode == 2 || (mode == 0 && base == 5)) at_ += 4;
  }

  std::string_view code_;
  std::size_t at_ = 0, operand_size_ = 4;
};

// A decoder that starts within an instruction finds the true boundaries after a few. In a table of constants, it meets
// unusual ones all the time.
bool ends_before_opcode(std::string_view code) {
  constexpr int kMostUnusual = 4;
  LengthDecoder decoder{code};
  int unusual = 0;
  for (decoder.skip_prefixes(); decoder.offset() < code.size(); decoder.skip_prefixes())
    if (!decoder.skip_instruction()) ++unusual;
  return decoder.offset() == code.size() && unusual <= kMostUnusual;
}

// Empty if not all of them are there.
std::string bytes_at(const Descriptor& file, std::uint64_t offset, std::size_t size) {
  std::string bytes(size, '\0');
  if (pread(file.get(), bytes.data(), size, static_cast<off_t>(offset)) != std::ssize(bytes)) bytes.clear();
  return bytes;
}

}  // namespace

bool is_opcode_at(const std::string& path, std::uint64_t offset) {
  constexpr std::uint64_t kDecoded = 512;  // bytes before it
  const Descriptor file{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  const auto header = value_in<Elf64_Ehdr>(bytes_at(file, 0, sizeof(Elf64_Ehdr)));
  const std::string sections = bytes_at(file, header.e_shoff, header.e_shnum * sizeof(Elf64_Shdr));
  for (std::string_view rest = sections; !rest.empty(); rest.remove_prefix(sizeof(Elf64_Shdr))) {
    const auto section = value_in<Elf64_Shdr>(rest);
    if ((section.sh_flags & SHF_EXECINSTR) == 0 || offset - section.sh_offset >= section.sh_size) continue;
    const std::uint64_t size = std::min(offset - section.sh_offset, kDecoded);
    return ends_before_opcode(bytes_at(file, offset - size, size));
  }
  return false;
}

}  // namespace tools::program
