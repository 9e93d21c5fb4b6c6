// Submits each line of an input as an event, and prints the outcome. Uses one node at a time; when that node fails, or
// answers nothing for too long, it goes on with the next one, and submits the unanswered lines again: the group knows
// them by their numbers, and orders none of them twice. If no node answers any more, it reports them as uncertain.
#pragma once

#include <deque>
#include <set>

#include "core/apps/key_value/operation.hpp"
#include "core/base/time.hpp"
#include "core/json/json.hpp"
#include "net/discovery/peer.hpp"
#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"
#include "tools/live/remote/line_source.hpp"
#include "tools/live/remote/result_lookup.hpp"

namespace tools {

class Submitter {
 public:
  using Endpoint = boost::asio::ip::tcp::endpoint;

  // `input`: a file descriptor.
  Submitter(const SubmitOptions& options, NodeList nodes, int input);

  // Runs to the end of the input and the last answer.
  ExitCode run();

 private:
  struct Line {
    std::uint64_t number = 0;  // from 1
    std::string text;
    bool submitted = false;  // it may be ordered, by way of an earlier connection
    core::Seq since = 0;     // the group's position before any copy was sent that may be ordered
  };
  // The connection to the present node.
  struct Session {
    Endpoint node;
    core::Instant connected{}, last_answer{};  // last_answer: or since lines are pending
    bool is_node = false;                      // it has answered STATUS as a node does
    bool submitted = false;                    // a line, since it was connected
    bool repeated = false;                     // the last line was submitted before
    bool closing = false;                      // the node accepts no more lines
    const char* trouble = nullptr;             // by its last status: why it may answer nothing
    bool without_store = false;                // its group runs none, so kv.* events belong to another application
  };

  [[nodiscard]] bool done() const {
    return pending_.empty() && (held_back_from_ != 0 || (input_.ended() && queued_.empty()));
  }
  [[nodiscard]] bool uses_store() const { return operation_ && !session_.without_store; }
  [[nodiscard]] bool has_room() const;
  bool connect();
  void greet();
  void read_meanwhile();
  void disconnect(const std::string& why);
  void wait_for_input();
  void read_answers();
  void on_timeout();
  void on_answer(const std::string& answer);
  void on_status(const net::Json& status);
  bool looks_for_serving_node();
  void on_store_probe(const net::Json& answer);
  bool on_plain_ack(std::string_view text);
  void on_success();
  void on_decision(const net::Json& answer, const Line& line);
  net::Json with_result(const net::Json& ack, const Line& line);
  [[nodiscard]] std::string problem_with_operation(const net::Json& ack, const Line& line) const;
  void on_refusal(Line line, const std::string& reason);
  void queue_lines();
  void send_lines();
  void submit(Line line);
  void show_problem(core::Instant now);
  void give_up();
  void report_held_back();
  std::deque<Line>::iterator first_unsent();
  void report_uncertain();
  // `seq`: 0 if it is unknown. `result`: as JSON; empty: there is none.
  void print_accepted(std::uint64_t line, core::Seq seq, std::string_view result);
  void print_failed(std::uint64_t line, const net::Json& fields, const std::string& text);
  void flush_output();

  const SubmitOptions& options_;
  const std::optional<core::KeyValueOperation::Kind> operation_;  // by the type of the events
  const std::string head_;                                        // with which all requests begin
  std::string request_, output_;  // buffers; the output is printed once all answers that have come are read
  NodeList nodes_;
  LineSource input_;
  LineSocket socket_;
  ResultLookup lookup_;
  Session session_;
  std::deque<Line> queued_;     // read, but not submitted
  std::deque<Line> pending_;    // submitted, but not answered; by number
  std::size_t held_bytes_ = 0;  // of both
  // These nodes cannot compare that line with the event that has its number. Each further try would add rejections.
  struct {
    std::uint64_t line = 0;
    std::set<Endpoint> nodes;
  } lacking_;
  std::uint64_t lines_read_ = 0;
  std::uint64_t held_back_from_ = 0;  // this line was refused, and could not be repeated if a later one were ordered
  std::string last_event_;            // the id of the last accepted event
  std::size_t timeouts_ = 0;          // of how many nodes in a row
  core::Instant last_success_{}, next_connect_{};
  std::optional<core::Instant> search_ends_;  // see looks_for_serving_node()
  core::Seq position_ = 0;                    // the group has delivered at least this far
  std::string problem_;                       // why the last node accepted nothing
  bool problem_shown_ = false, failed_ = false;
};

}  // namespace tools
