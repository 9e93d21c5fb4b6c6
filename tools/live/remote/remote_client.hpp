// Runs a core::Client on real connections: finds the nodes, reads their answers, and says what went wrong.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "core/client/client.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"

namespace tools {

// No other client has it.
std::string random_client_name();

class RemoteClient {
 public:
  using Request = core::Client::Request;

  // What differs between commands.
  class User {
   public:
    virtual void on_connected() {}  // before the node is asked for its status
    virtual std::string_view line_of(const Request& request) = 0;
    virtual bool takes_line(std::string_view /*answer*/) { return false; }    // a faster way for the usual answer
    virtual bool takes_answer(const net::Json& /*answer*/) { return false; }  // to a request of its own
    virtual void on_outcome(const net::Json& answer, const Request& request) = 0;
    virtual void on_answers_read() {}
    virtual void on_input() {}    // the descriptor of step() can be read
    virtual void on_leaving() {}  // a node has failed; see problem()

   protected:
    ~User() = default;
  };

  // Throws BadInput. REQUIRES: the user outlives it.
  RemoteClient(User& user, const ContactOptions& contact, NodeList nodes, const core::Client::Options& options);

  // Does the next thing, which may be to wait for a short time. `input`: a descriptor, or -1. False: it gives up.
  bool step(int input = -1);
  // The present node gets no more requests. `why` follows its address.
  void avoid_node(const std::string& why);

  [[nodiscard]] core::Client& client() { return client_; }
  [[nodiscard]] const core::Client& client() const { return client_; }
  [[nodiscard]] LineSocket& socket() { return socket_; }
  [[nodiscard]] const NodeList& nodes() const { return nodes_; }
  [[nodiscard]] const NodeList::Endpoint& node() const { return node_; }
  // What was wrong last, for people.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  bool is_hopeless();
  void connect(core::Duration patience);
  void leave(const std::string& why);
  void wait(core::Duration longest, int input);
  void on_answer(const net::Json& answer);
  void on_status(const net::Json& status);

  User& user_;
  const core::Duration timeout_;
  NodeList nodes_;
  LineSocket socket_;
  core::Client client_;
  NodeList::Endpoint node_;
  std::set<NodeList::Endpoint> denying_;  // they do not serve this client
  // These nodes lack the event that has this number, or its result. Each further try would add a rejection to the log.
  struct {
    std::uint64_t number = 0;
    std::set<NodeList::Endpoint> nodes;
  } lacking_;
  std::string problem_;
  core::Instant told_at_;  // when a node has last said what is wrong: that tells more than that another one is down
};

}  // namespace tools
