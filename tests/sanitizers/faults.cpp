// Commits the fault that its argument names. If it exits with 0, no sanitizer has noticed.
#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace {

// The compiler must not know these values, nor drop what is stored.
volatile int one = 1;
int* volatile nowhere = nullptr;
volatile std::intptr_t result = 0;

void read_null() {
  result = *nowhere;
}

void read_freed() {
  auto owner = std::make_unique<int>();
  const int* volatile address = owner.get();
  owner.reset();
  result = *address;
}

void read_beyond() {
  const std::vector<int> numbers(1);
  result = *(numbers.data() + one);
}

void read_empty_optional() {
  std::optional<int> number;
  if (one == 0) number = 0;
  result = *number;
}

void overflow() {
  result = std::numeric_limits<int>::max() + one;
}

void shift_too_far() {
  result = one << (std::numeric_limits<unsigned>::digits * one);
}

void read_misaligned() {
  const std::array<int, 2> numbers{};
  result = *reinterpret_cast<const int*>(reinterpret_cast<const char*>(numbers.data()) + one);
}

void bind_null() {
  const int& number = *nowhere;
  result = reinterpret_cast<std::intptr_t>(&number);
}

}  // namespace

int main(int argc, char** argv) {
  const std::map<std::string, void (*)()> faults{{"none", [] {}},
                                                 {"null", read_null},
                                                 {"freed", read_freed},
                                                 {"beyond", read_beyond},
                                                 {"empty-optional", read_empty_optional},
                                                 {"overflow", overflow},
                                                 {"shift", shift_too_far},
                                                 {"misaligned", read_misaligned},
                                                 {"null-reference", bind_null}};
  if (argc == 2 && faults.contains(argv[1])) faults.at(argv[1])();
}
