#include "sim/kernel/tracee/machine_code.hpp"

#include <Zydis/Decoder.h>

#include <algorithm>
#include <array>

#include "sim/kernel/tracee/elf_file.hpp"

namespace tools::program {
namespace {

// Compilers do not use it.
bool is_unusual(const ZydisDecodedInstruction& one) {
  constexpr std::array kCategories{ZYDIS_CATEGORY_IO, ZYDIS_CATEGORY_IOSTRINGOP, ZYDIS_CATEGORY_SEGOP};
  constexpr std::array kMnemonics{ZYDIS_MNEMONIC_CLI,  ZYDIS_MNEMONIC_CMC,   ZYDIS_MNEMONIC_ENTER,
                                  ZYDIS_MNEMONIC_INT,  ZYDIS_MNEMONIC_INT1,  ZYDIS_MNEMONIC_IRETD,
                                  ZYDIS_MNEMONIC_LAHF, ZYDIS_MNEMONIC_LOOPE, ZYDIS_MNEMONIC_LOOPNE,
                                  ZYDIS_MNEMONIC_SAHF, ZYDIS_MNEMONIC_STI,   ZYDIS_MNEMONIC_XLAT};
  return std::ranges::count(kCategories, one.meta.category) > 0 || std::ranges::count(kMnemonics, one.mnemonic) > 0 ||
         one.meta.branch_type == ZYDIS_BRANCH_TYPE_FAR;
}

// A decoder that starts within an instruction finds the true boundaries after a few. In a table of constants, it meets
// unusual ones all the time.
bool has_opcode_at(std::string_view code, std::size_t place) {
  constexpr std::size_t kDecoded = 512;  // bytes before it
  constexpr int kMostUnusual = 4;
  ZydisDecoder decoder{};
  ZydisDecoderInit(&decoder, ZYDIS_MACHINE_MODE_LONG_64, ZYDIS_STACK_WIDTH_64);
  int unusual = 0;
  for (std::size_t at = place - std::min(place, kDecoded); at <= place && unusual <= kMostUnusual;) {
    const std::string_view rest = code.substr(at);
    ZydisDecodedInstruction one{};
    if (rest.starts_with(std::string_view{"\0\0", 2}) || rest.starts_with("\xff\xff")) {  // padding, or a small number
      at = code.find_first_not_of(rest.front(), at);
      ++unusual;
    } else if (ZYAN_FAILED(ZydisDecoderDecodeInstruction(&decoder, nullptr, rest.data(), rest.size(), &one))) {
      ++at;
      ++unusual;
    } else if (at + one.raw.prefix_count == place) {
      return true;
    } else {
      at += one.length;
      if (is_unusual(one)) ++unusual;
    }
  }
  return false;
}

}  // namespace

bool is_opcode_at(const std::string& path, std::uint64_t offset) {
  const ElfFile file{path};
  for (const auto& [name, header, contents] : file.sections()) {
    const std::uint64_t place = offset - header.sh_offset;
    if ((header.sh_flags & SHF_EXECINSTR) == 0 || place >= header.sh_size) continue;
    if (contents == nullptr || contents->d_buf == nullptr) return false;
    return has_opcode_at({static_cast<const char*>(contents->d_buf), contents->d_size}, place);
  }
  return false;
}

}  // namespace tools::program
