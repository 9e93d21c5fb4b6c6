#include "tools/live/client/servers.hpp"

#include "net/member/addresses.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {

void listen_for_servers(net::Finder& finder, boost::asio::io_context& io, const ServerSearch& search) {
  if (!search.servers.empty()) return;
  try {
    finder.listen(io, address_of("--host", search.host).to_v4(), search.beacon_port);
  } catch (const boost::system::system_error& error) {
    wrong_usage("client: cannot listen for beacons at port " + std::to_string(search.beacon_port) + ": " +
                error.code().message() + "; give --beacon-port, or --server HOST:PORT");
  }
}

std::string nobody_answered(const net::Finder& finder) {
  if (!finder.denial().empty()) return inert_text("a server " + finder.denial()) + '\n';
  return finder.servers() == 0
             ? "found no server; does a group run with `bellwether node --discovery beacon`, or "
               "is --server HOST:PORT missing?\n"
             : "no server has accepted this client; see `bellwether status`, and check --server and --group\n";
}

}  // namespace tools
