// The first LEADERS nodes lead. Two builds of this file have the same symbols, and different code.
#include <bellwether/node.hpp>
#include <cstdlib>

#ifndef LEADERS
#define LEADERS 1
#endif

// The C library has a function of this name too.
extern "C" int getfsent() {
  return LEADERS;
}

[[gnu::constructor]] void on_load() {
  if (std::getenv("CRASH_WHILE_LOADED") != nullptr) std::raise(SIGSEGV);
  if (std::getenv("EXIT_WHILE_LOADED") != nullptr) std::exit(0);
}

struct Leaders : bellwether::Node {
  void on_start() override {
    if (self() < getfsent()) lead();
  }
};

BELLWETHER_NODE(Leaders)
