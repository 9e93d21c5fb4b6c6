// What a program adds to a member with sockets: servers for the clients of an application, pages, output. Each start of
// the member has its own extensions. All calls are on the member's thread.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "net/api/client_api.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class Extension {
 public:
  virtual ~Extension() = default;

  // The node has its place in the group, and starts next. REQUIRES: both outlive the extension.
  virtual void on_member(NodeRuntime& /*runtime*/, const net::Membership& /*membership*/) {}
  // The rest is called only after that.
  virtual void on_started() {}
  virtual void on_record(const core::Record& /*record*/) {}
  virtual void on_command(const core::DeviceCommand& /*command*/) {}
  // A line at the member's port, before the client API gets it. True: it was for this extension.
  virtual bool on_line(std::string_view /*line*/, const std::shared_ptr<net::ClientConnection>& /*connection*/) {
    return false;
  }
  // To the answer to STATUS.
  virtual void add_status(net::Json& /*status*/) const {}
  // The member is about to stop.
  virtual void on_retire() {}
};

// All of it outlives the extensions.
struct ExtensionContext {
  boost::asio::io_context& io;
  const NodeOptions& options;
  const net::NodeApi& node;
  net::Credentials* credentials;  // null: the group has no key
  const Log& log;
  ThrottledLog& throttled_log;  // for what clients can cause
};

using Extensions = std::vector<std::unique_ptr<Extension>>;
using ExtensionFactory = std::function<Extensions(const ExtensionContext&)>;

}  // namespace tools
