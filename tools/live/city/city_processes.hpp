// The processes of a small live city on this machine: three nodes, lamps, cars, ambulances and hospitals. Each is this
// program with the flags that a user would give it. They and their files end with this object.
#pragma once

#include <array>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "tools/base/run_folder.hpp"
#include "tools/live/city/page_buttons.hpp"
#include "tools/live/emulator/child_process.hpp"
#include "tools/live/emulator/ports.hpp"

namespace tools {

class CityProcesses {
 public:
  static constexpr std::size_t kNodes = 3;

  // Starts all. `http_port`: of the first node's page; 0: any. Throws BadInput and std::system_error.
  explicit CityProcesses(std::uint16_t http_port);

  static std::string name_of(std::size_t node) { return "n" + std::to_string(node + 1); }
  [[nodiscard]] std::string page() const {
    return "http://127.0.0.1:" + std::to_string(http_port_) + "/#secret=" + buttons_.secret();
  }
  [[nodiscard]] const PageButtons& buttons() const { return buttons_; }
  [[nodiscard]] std::string address_of(std::size_t node) const;
  // The node that says that it leads. Asks all, which takes up to two seconds.
  [[nodiscard]] std::optional<std::size_t> leader() const;

  // False: a signal has ended it. Throws BadInput, with its last words, if it has ended by itself.
  bool runs(std::size_t node);
  void kill(std::size_t node) { nodes_[node].kill(); }
  void start_node(std::size_t node);  // REQUIRES: it does not run
  void crash_a_car() { clients_.front().send("c\n"); }

 private:
  [[nodiscard]] std::string servers() const;
  void start_clients();

  RunFolder folder_{"city"};
  PageButtons buttons_{folder_.path()};
  Ports ports_{kNodes + 1};
  std::uint16_t http_port_;
  std::array<ChildProcess, kNodes> nodes_;
  std::deque<ChildProcess> clients_;  // the first is the car that crashes on request
};

}  // namespace tools
