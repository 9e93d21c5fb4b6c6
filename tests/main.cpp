#define CATCH_CONFIG_RUNNER
#include <catch2/catch.hpp>
#include <cstdlib>

// Catch2 returns the number of failed assertions, and CTest would take 77 of them for a skip.
int main(int argc, char** argv) {
  return Catch::Session().run(argc, argv) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
