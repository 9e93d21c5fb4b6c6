// `node --stdio`: a member of a group that reads lines from stdin and writes lines to stdout, as Maelstrom's protocol
// has them (https://github.com/jepsen-io/maelstrom). `init` names the members. A message to another member is a message
// of that protocol, too: its body is the JSON form of net/wire/json.hpp. Clients use the replicated key-value store as
// in the workload `lin-kv`. Real time, no sockets, one thread, and another one for the disk if there is a data folder.
// Without a data folder a node must not be restarted: it would have lost its memory, and not know that.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "net/member/data_directory.hpp"
#include "net/member/live_node.hpp"
#include "sim/programs/clients/store_requests.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

class StdioNode final : private net::Transport, private core::RecordSink {
 public:
  // `log` gets what happens to the node, for people. REQUIRES: io and options outlive the node.
  StdioNode(boost::asio::io_context& io, const NodeOptions& options, Log log);

  // Runs until stdin ends (held), or until the node cannot go on (failed). Throws net::StoreError, and BadInput if the
  // data folder is not usable.
  ExitCode run();

 private:
  void read_line_from_stdin();
  void on_line(std::string_view line);
  void on_init(const WireMessage& init);
  void on_member_message(const WireMessage& message);
  void on_request(WireMessage request);
  void start(core::Member self);
  void stop(ExitCode code);

  void answer(const WireMessage& request, Json body);
  void write(const std::string& from, const std::string& to, std::string_view body);

  void send(core::Member to, const core::Message& message, std::string_view written) override;
  void flush() override;
  void close() override {}
  void on(const core::Record& record) override;

  boost::asio::io_context& io_;
  const NodeOptions& options_;
  Log log_;
  boost::asio::posix::stream_descriptor stdin_, stdout_;
  std::string input_, output_;  // input_: up to the end of a line, or beyond; output_: not written yet
  ExitCode exit_code_ = ExitCode::held;

  // Since `init`.
  core::Config config_;
  core::Member self_ = core::kNobody;
  net::MessageCodec codec_;
  std::optional<DataDirectory> data_;  // if the options name a folder
  RecoveredState recovered_;
  net::Clock clock_;
  PendingRequests requests_;
  std::optional<LiveNode> node_;
};

}  // namespace tools
