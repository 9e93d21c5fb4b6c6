// One start of a member, with its way of reaching the others: sockets (node_server.hpp) or a user's transport
// (transport_session.hpp). All calls are on the thread of its io_context.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>

#include "net/member/data_directory.hpp"
#include "net/runtime/engine.hpp"

namespace tools {

// Ends a session: the group has removed the member, and has given its place to another.
struct Displaced : std::runtime_error {
  explicit Displaced(bool again)
      : std::runtime_error{again ? "another member has its place by now; it joins anew"
                                 : "was removed from the group, where another member has its place, and stops; start "
                                   "it again to join anew"},
        joins_again{again} {}

  bool joins_again;  // it knew that it had no vote, and was started to get one
};

class Session {
 public:
  virtual ~Session() = default;

  virtual void begin() = 0;
  // Null until the node has a place in a group.
  [[nodiscard]] virtual net::Engine* engine() = 0;
  // REQUIRES for these three: there is an engine.
  [[nodiscard]] virtual const core::Config& config() const = 0;
  [[nodiscard]] virtual core::Member self() const = 0;
  [[nodiscard]] virtual std::string name_of(core::Member member) const = 0;
  // Gives up the member's vote, as soon as the group loses nothing by that. REQUIRES: there is an engine.
  virtual void leave() { engine()->step(net::Leave{}); }
  // Why it has not done so yet; empty: nothing holds it up.
  [[nodiscard]] virtual std::string leave_waits_for() const { return ""; }
  // The member is about to stop: clients are to go elsewhere.
  virtual void on_retire() {}
  [[nodiscard]] virtual bool has_waiting_clients() const { return false; }
};

// All of it outlives the session.
struct SessionContext {
  boost::asio::io_context& io;
  const NodeOptions& options;
  DataDirectory& data;
  const Log& log;
  core::RecordSink& records;  // gets each record of the node, after the session has
};

using SessionFactory = std::function<std::unique_ptr<Session>(const SessionContext&)>;

}  // namespace tools
