#include "tools/live/city/city_processes.hpp"

#include <sys/wait.h>

#include <boost/asio/io_context.hpp>

#include "net/client/line_call.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/live/emulator/own_command.hpp"

namespace tools {
namespace {

constexpr int kCityCrossings = 9;  // three by three, from 0,0 to 0.02,0.02 degrees

}  // namespace

CityProcesses::CityProcesses(std::uint16_t http_port)
    : http_port_{http_port != 0 ? http_port : ports_.addresses().back().port()} {
  OutputFile settings(folder_.path() / "group.yaml");
  settings.write("lights: {intersections: " + std::to_string(kCityCrossings) +
                 ", green: 5s, yellow: 1s, all_red: 1s}\n");
  settings.commit();
  for (std::size_t node = 0; node < kNodes; ++node) start_node(node);
  start_clients();
}

std::string CityProcesses::address_of(std::size_t node) const {
  return net::text_of(ports_.addresses()[node]);
}

std::string CityProcesses::servers() const {
  return address_of(0) + "," + address_of(1) + "," + address_of(2);
}

// The lowest node has the page: it does not lead while another one can.
void CityProcesses::start_node(std::size_t node) {
  OwnCommand command{name_of(node), "node --config group.yaml --expect 3 --places 3 --discovery seeds --seed " +
                                        servers() + " --id " + std::to_string(node + 1) + " --data " + name_of(node) +
                                        " --tcp-port " + std::to_string(ports_.addresses()[node].port())};
  if (node == 0) {
    command.arguments += " --http " + std::to_string(http_port_);
    command.output = PageButtons::kPipe;
  }
  start_own_command(nodes_[node], folder_.path(), command);
}

void CityProcesses::start_clients() {
  const auto add = [&](const std::string& flags) {
    start_own_command(clients_.emplace_back(), folder_.path(),
                      {"client", "client --discover-timeout 1h --server " + servers() + " --type " + flags});
  };
  add("car --client-id yours --at 0.01,0.01");
  add("car --fleet 5 --at 0.01,0.01 --crash-every 70s");
  add("ambulance --client-id a1 --leg 7s --at 0.003,0");
  add("ambulance --client-id a2 --leg 7s --at 0.02,0.016");
  add("ambulance --client-id a3 --leg 7s --at 0.01,0.006");
  add("hospital --client-id north --at 0.016,0.004");
  add("hospital --client-id south --at 0.004,0.016");
  for (int crossing = 1; crossing <= kCityCrossings; ++crossing)
    for (const char* side : {"/north", "/east", "/south", "/west"})
      add("light --lamp " + std::to_string(crossing) + side);
}

bool CityProcesses::runs(std::size_t node) {
  const std::optional<int> status = nodes_[node].exit_status();
  if (status && WIFEXITED(*status) && WEXITSTATUS(*status) != 0)
    throw BadInput("city: " + name_of(node) + " has ended:\n" + read_file(folder_.path() / (name_of(node) + ".log")));
  return nodes_[node].started();
}

std::optional<std::size_t> CityProcesses::leader() const {
  std::optional<std::size_t> found;
  boost::asio::io_context io;
  for (std::size_t node = 0; node < kNodes; ++node)
    net::LineCall::begin(io, ports_.addresses()[node], R"({"type":"STATUS"})", [&found, node](const auto& answer) {
      if (net::text_or_empty(net::parse_received(answer.line), "role") == "leader") found = node;
    });
  io.run();
  return found;
}

}  // namespace tools
