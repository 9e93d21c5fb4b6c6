#include "tools/bench/suites/live_client.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fstream>
#include <iterator>
#include <sstream>
#include <thread>

#include "net/mesh/endpoint_text.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/live/own_command.hpp"
#include "tools/live/ports.hpp"

namespace bench {
namespace {

double run_submit(const std::filesystem::path& folder, const std::string& node, std::size_t lines) {
  tools::ChildProcess client;
  const auto began = std::chrono::steady_clock::now();
  tools::start_own_command(client, folder, {"submit", "submit --to " + node, "lines", "answers"});
  std::optional<int> status;
  while (!(status = client.exit_status())) std::this_thread::sleep_for(std::chrono::milliseconds(2));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  std::ifstream answers(folder / "answers");
  if (status != 0 || std::cmp_not_equal(std::count(std::istreambuf_iterator<char>{answers}, {}, '\n'), lines))
    throw std::runtime_error("submit has failed: " + tools::read_file(folder / "submit.log"));
  return took.count();
}

}  // namespace

double submit_seconds(core::Storage storage, std::size_t lines, std::size_t bytes) {
  const tools::RunFolder folder{"bench"};
  const tools::Ports ports{3};
  const std::string first = net::text_of(ports.addresses().front());
  const std::string command =
      "node --expect 3 --seed " + first + " --storage " + (storage == core::Storage::durable ? "durable" : "volatile");
  std::array<tools::ChildProcess, 3> nodes;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::string name = "n" + std::to_string(i + 1);
    std::ostringstream arguments;
    arguments << command << " --id " << i + 1 << " --data " << name << " --tcp-port " << ports.addresses()[i].port();
    tools::start_own_command(nodes[i], folder.path(), {name, arguments.str()});
  }
  std::ofstream input(folder.path() / "lines");
  std::fill_n(std::ostream_iterator<std::string>{input, "\n"}, lines, std::string(bytes, '.'));
  input.close();
  run_submit(folder.path(), first, lines);  // this one also waits for the group
  std::array<double, 5> seconds{};
  for (double& one : seconds) one = run_submit(folder.path(), first, lines);
  std::ranges::sort(seconds);
  return seconds[seconds.size() / 2];
}

}  // namespace bench
