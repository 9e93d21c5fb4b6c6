// An echo node with a bad habit. seclusion_test.py writes the name of the habit into copies of the shared object.
#include <sys/syscall.h>
#include <unistd.h>

#include <bellwether/node.hpp>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <vector>

namespace {

volatile char habit_text[] = "habit:          ";

bool has_habit(char letter) {
  return habit_text[6] == letter;
}

struct Unused {
  BELLWETHER_FIELDS(Unused)
};

struct Echo : bellwether::Node {
  void on_message(bellwether::NodeId, const Unused&) {}

  void on_request(const bellwether::Request& request) override {
    if (has_habit('e')) std::exit(0);
    if (has_habit('r')) syscall(SYS_exit_group, 0);
    if (has_habit('s')) std::raise(SIGSTOP);
    if (has_habit('p')) std::cout << "got a request\n" << std::flush;
    if (has_habit('l') && is_unlucky) std::quick_exit(3);
    if (has_habit('o')) std::vector<int>(1).data()[habit_text[0] - 'g'] = 1;
    reply(request, "echo", request.get<bellwether::Json>("echo"));
  }

  bool is_unlucky = std::rand() / 8 % 2 == 0;  // with some seeds
};

}  // namespace

BELLWETHER_NODE(Echo, Unused)
