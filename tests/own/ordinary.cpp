// A node that uses the C and C++ libraries as other code does, and logs what it gets. The argument names a mistake.
#include <fcntl.h>
#include <sys/random.h>
#include <sys/time.h>

#include <bellwether/node.hpp>
#include <cassert>
#include <cstring>
#include <memory>
#include <random>

using namespace bellwether;

class Ordinary : public Node {
 public:
  ~Ordinary() override { assert(!fails_at_end_); }

  void on_start() override { set_timer(0, 2500ms); }

  // NOLINTBEGIN(bugprone-random-generator-seed)
  void on_timer(int /*timer*/) override {
    unsigned entropy = 0;
    require(getrandom(&entropy, sizeof entropy, 0) > 0, "getrandom succeeds");
    log("own numbers ", std::rand(), ' ', lrand48(), ' ', std::random_device{}(), ' ', entropy);
    std::srand(7);
    log("common number ", std::rand());
    std::srand(static_cast<unsigned>(std::time(nullptr)));
    log("number by the time ", std::rand());

    timeval date{};
    gettimeofday(&date, nullptr);
    log("clocks ", std::chrono::steady_clock::now().time_since_epoch() / 1ms, ' ',
        std::chrono::system_clock::now().time_since_epoch() / 1s, ' ', date.tv_sec, '.', date.tv_usec);
    if (!arguments().empty()) make_mistake(arguments().front());
  }
  // NOLINTEND(bugprone-random-generator-seed)

 private:
  void make_mistake(const std::string& name) {
    assert(name != "assert");
    const std::size_t beyond = name.size();
    auto numbers = std::make_unique<std::array<int, 3>>();
    const int* const first = numbers->data();
    if (name == "index") log((*numbers)[beyond]);
    if (name == "heap") log(first[beyond - 1]);
    if (name == "copy") log(std::string{reinterpret_cast<const char*>(first), beyond * 4});
    if (name == "overflow") log(INT32_MAX - 1 + static_cast<int>(beyond));
    fails_at_end_ = name == "destructor";
    if (name == "pid") log(getpid());
    if (name == "descriptor") require(fcntl(STDERR_FILENO, F_DUPFD, 101) != 108, "it depends on earlier runs");
    numbers.reset();
    if (name == "freed") log(*first);  // NOLINT(clang-analyzer-cplusplus.NewDelete)
  }

  bool fails_at_end_ = false;
};
BELLWETHER_NODE(Ordinary)
