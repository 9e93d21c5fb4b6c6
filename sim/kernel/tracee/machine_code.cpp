#include "sim/kernel/tracee/machine_code.hpp"

#include <algorithm>

#include "sim/kernel/tracee/elf_file.hpp"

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

}  // namespace

bool is_opcode_at(const std::string& path, std::uint64_t offset) {
  constexpr std::uint64_t kDecoded = 512;  // bytes before it
  const ElfFile file{path};
  for (const auto& [name, header, contents] : file.sections()) {
    const std::uint64_t place = offset - header.sh_offset;
    if ((header.sh_flags & SHF_EXECINSTR) == 0 || place >= header.sh_size) continue;
    if (contents == nullptr || contents->d_buf == nullptr) return false;
    const std::string_view code{static_cast<const char*>(contents->d_buf), contents->d_size};
    const std::uint64_t before = std::min(place, kDecoded);
    return ends_before_opcode(code.substr(place - before, before));
  }
  return false;
}

}  // namespace tools::program
