// One member of a counter's group. Adds each number on stdin, and prints the sum; add 0 to read it.
//
//   counter n1 7001 7002 7003    counter n2 7002 7001 7003    counter n3 7003 7001 7002
#include <bellwether/member.hpp>
#include <iostream>

#include "counter.hpp"

int main(int argc, char** argv) try {
  if (argc < 3) throw std::runtime_error("usage: counter DIRECTORY PORT [PORT OF ANOTHER MEMBER...]");
  bellwether::MemberOptions options{.data = argv[1], .port = static_cast<std::uint16_t>(std::stoi(argv[2]))};
  for (int i = 3; i < argc; ++i) options.seeds.push_back(std::string("127.0.0.1:") + argv[i]);
  options.expect = options.seeds.size() + 1;
  options.log = [](const std::string& line) { std::cerr << line + '\n'; };
  bellwether::Member member(options, bellwether::make<Counter>);

  for (std::string number; std::getline(std::cin, number);) {
    if (const bellwether::Decision decision = member.submit({"add", number}).get())
      std::cout << member.read<Counter>([](const Counter& counter) { return counter.value(); }) << '\n';
    else
      std::cout << "no answer: " << decision.reason << '\n';
    std::cout.flush();
  }
  member.stop();
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
