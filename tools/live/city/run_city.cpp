#include "tools/live/city/run_city.hpp"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <iostream>
#include <map>

#include "net/port/clock.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/live/city/city_processes.hpp"
#include "tools/live/node/city_actions.hpp"
#include "tools/live/remote/line_source.hpp"

namespace tools {
namespace {

// Tells what happens to the nodes, and does what the user types or clicks.
class CityTerminal {
 public:
  explicit CityTerminal(const CityOptions& options) : options_{options}, city_{options.http} {}

  void run() {
    std::cerr << "Starting three nodes, their lamps, cars, ambulances and hospitals ...\n";
    while (!interrupted() && std::cout && !(options_.lasts && elapsed() >= *options_.lasts) && read_keys()) {
      for (std::size_t node = 0; node < CityProcesses::kNodes; ++node) watch(node);
      watch_leader();
    }
  }

 private:
  [[nodiscard]] core::Duration elapsed() const { return net::machine_time() - started_; }
  void tell(const std::string& text) const {
    std::cout << sim::in_seconds(elapsed()) << "  " << text << '\n' << std::flush;
  }

  // Waits a little for them. False: the user wants to end.
  bool read_keys() {
    const int terminal = keys_.ended() || !announced_ ? -1 : keys_.descriptor();
    std::array inputs{pollfd{terminal, POLLIN, 0}, pollfd{buttons_.descriptor(), POLLIN, 0}};
    poll(inputs.data(), inputs.size(), leader_ ? 200 : 20);
    if (inputs[0].revents != 0) keys_.read();
    if (inputs[1].revents != 0) buttons_.read();
    while (const auto line = buttons_.next_line()) on_key(*line);
    while (const auto line = keys_.next_line()) {
      if (*line == "q") return false;
      on_key(*line);
    }
    return true;
  }

  void on_key(const std::string& line) {
    if (line == "c") return city_.crash_a_car(), tell("your car crashes");
    for (std::size_t node = 0; node < CityProcesses::kNodes; ++node)
      if (line == std::string{kKillLine} + CityProcesses::name_of(node)) return city_.kill(node);
    if (!line.empty()) return tell(kCityKeys);
    leader_ ? city_.kill(*leader_) : tell("nobody leads now");
  }

  void watch(std::size_t node) {
    if (city_.runs(node)) return;
    const auto [down, fresh] = down_since_.try_emplace(node, elapsed());
    if (fresh)
      tell(CityProcesses::name_of(node) + " is dead for " + sim::show(options_.down) +
           (down_since_.size() > 1 ? "; there is no quorum now, so all lamps turn red"
                                   : "; its lamps turn red by themselves"));
    if (elapsed() < down->second + options_.down) return;
    down_since_.erase(down);
    city_.start_node(node);
    tell(CityProcesses::name_of(node) + " restarts");
  }

  void watch_leader() {
    const std::optional<std::size_t> before = std::exchange(leader_, city_.leader());
    if (!leader_ || leader_ == before) return;
    if (!std::exchange(announced_, true))
      std::cout << "\n  Open " << city_.page() << "\n  " << kCityKeys << "\n  Clients of your own: --server "
                << city_.address_of(0) << "\n\n";
    tell(CityProcesses::name_of(*leader_) + " leads");
  }

  const CityOptions& options_;
  CityProcesses city_;
  LineSource keys_{STDIN_FILENO};
  LineSource buttons_{city_.buttons().descriptor()};
  core::Instant started_ = net::machine_time();
  std::optional<std::size_t> leader_;
  std::map<std::size_t, core::Duration> down_since_;
  bool announced_ = false;
};

}  // namespace

ExitCode run_city(const CityOptions& options) {
  catch_interrupts();
  CityTerminal(options).run();
  return interrupted() ? ExitCode::interrupted : ExitCode::held;
}

}  // namespace tools
