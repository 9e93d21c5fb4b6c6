#include "tools/bench/suites/live_client.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fstream>
#include <iterator>
#include <sstream>
#include <thread>

#include "core/base/rng.hpp"
#include "core/json/json.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/live/emulator/own_command.hpp"
#include "tools/live/emulator/ports.hpp"
#include "tools/live/remote/line_socket.hpp"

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

struct ThreeNodes {
  explicit ThreeNodes(core::Storage storage) {
    const std::string command = "node --expect 3 --seed " + first + " --storage " +
                                (storage == core::Storage::durable ? "durable" : "volatile");
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      const std::string name = "n" + std::to_string(i + 1);
      std::ostringstream arguments;
      arguments << command << " --id " << i + 1 << " --data " << name << " --tcp-port " << ports.addresses()[i].port();
      tools::start_own_command(nodes[i], folder.path(), {name, arguments.str()});
    }
  }

  const tools::RunFolder folder{"bench"};
  const tools::Ports ports{3};
  const std::string first = net::text_of(ports.addresses().front());
  std::array<tools::ChildProcess, 3> nodes;
};

std::size_t peak_memory_of(const tools::ChildProcess& process) {
  std::ifstream status("/proc/" + std::to_string(process.pid()) + "/status");
  std::size_t kilobytes = 0;
  for (std::string word; status >> word;)
    if (word == "VmHWM:") status >> kilobytes;
  return kilobytes << 10;
}

// Their keys lie between those of the state, so that they touch all of it.
std::vector<double> time_small_puts(const ThreeNodes& group, std::size_t keys) {
  tools::LineSocket socket{tools::ContactOptions{}};
  socket.connect(group.ports.addresses().front());
  core::Rng rng{1};
  std::vector<double> seconds(25'000);
  for (double& one : seconds) {
    const net::Json put{{"type", "KV_PUT"}, {"key", std::to_string(rng.below(keys)) + "-small"}, {"value", "x"}};
    const auto began = std::chrono::steady_clock::now();
    if (!socket.ask(put, core::Duration::s(30)).contains("ok")) throw std::runtime_error("a put has failed");
    one = std::chrono::duration<double>{std::chrono::steady_clock::now() - began}.count();
  }
  return seconds;
}

}  // namespace

StateCost cost_of_state(std::size_t megabytes) {
  const ThreeNodes group{core::Storage::durable};
  const std::size_t keys = megabytes * 1'000;
  std::ofstream input(group.folder.path() / "lines");
  for (std::size_t key = 0; key < keys; ++key) input << key << ' ' << std::string(1'000, 'v') << '\n';
  input.close();
  run_submit(group.folder.path(), group.first + " --type kv.put", keys);
  std::vector<double> seconds = time_small_puts(group, keys);
  std::ranges::sort(seconds);
  StateCost cost{seconds[seconds.size() / 2], seconds.back()};
  for (const tools::ChildProcess& node : group.nodes) cost.peak_bytes = std::max(cost.peak_bytes, peak_memory_of(node));
  return cost;
}

double submit_seconds(core::Storage storage, std::size_t lines, std::size_t bytes) {
  const auto& [folder, ports, first, nodes] = ThreeNodes{storage};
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
