// One program for all targets, since each takes long to link: FUZZ_TARGET names one. With libFuzzer it searches;
// without, it runs the files in its arguments.
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>

#include "tests/fuzzers/targets.hpp"

namespace {

auto chosen_target() {
  using namespace fuzzers;
  const std::map<std::string_view, void (*)(std::string_view)> all{{"frames", frames},
                                                                   {"lines", lines},
                                                                   {"beacons", beacons},
                                                                   {"http", http},
                                                                   {"recordings", recordings},
                                                                   {"traces", traces},
                                                                   {"stores", stores},
                                                                   {"scenarios", scenarios},
                                                                   {"node", node},
                                                                   {"histories", histories},
                                                                   {"backups", backups},
                                                                   {"placeholders", placeholders},
                                                                   {"edn", edn}};
  const char* const name = std::getenv("FUZZ_TARGET");
  if (name != nullptr && all.contains(name)) return all.at(name);
  std::cerr << "FUZZ_TARGET names no target; use tests/fuzzers/run\n";
  std::exit(2);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  static const auto target = chosen_target();
  target({reinterpret_cast<const char*>(bytes), size});
  return 0;
}

#ifndef WITH_LIBFUZZER
int main(int count, char** files) {
  for (int i = 1; i < count; ++i) {
    std::cerr << "Running: " << files[i] << '\n';
    std::ostringstream bytes;
    bytes << std::ifstream(files[i], std::ios::binary).rdbuf();
    LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(bytes.view().data()), bytes.view().size());
  }
}
#endif
