// Submits each line of an input as an event, and prints the outcome. If no node answers any more, it reports the lines
// that may be ordered as uncertain.
#pragma once

#include "core/apps/key_value/operation.hpp"
#include "core/base/time.hpp"
#include "core/json/json.hpp"
#include "net/discovery/peer.hpp"
#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/live/remote/earlier_input.hpp"
#include "tools/live/remote/line_source.hpp"
#include "tools/live/remote/remote_client.hpp"
#include "tools/live/remote/result_lookup.hpp"

namespace tools {

class Submitter final : private RemoteClient::User {
 public:
  // `input`: a file descriptor.
  Submitter(const SubmitOptions& options, NodeList nodes, int input);

  // Runs to the end of the input and the last answer.
  ExitCode run();

 private:
  using Line = RemoteClient::Request;  // its number counts from 1
  // The connection to the present node.
  struct Session {
    bool repeated = false;       // the last line was submitted before
    bool without_store = false;  // its group runs none, so kv.* events belong to another application
  };

  void on_connected() override;
  std::string_view line_of(const Line& line) override;
  bool takes_line(std::string_view text) override;
  bool takes_answer(const net::Json& answer) override;
  void on_outcome(const net::Json& answer, const Line& line) override;
  void on_answers_read() override;
  void on_input() override { input_.read(); }
  void on_leaving() override;

  [[nodiscard]] bool done() const {
    const bool has_stopped = held_back_from_ != 0 || earlier_.differs();
    return client_.pending().empty() && (has_stopped || (input_.ended() && client_.queued().empty()));
  }
  [[nodiscard]] bool uses_store() const { return operation_ && !session_.without_store; }
  void on_rejection(const net::Json& answer, const Line& line);
  void on_repetition(const Line& line);
  void add_to_earlier_input(const Line& line);
  net::Json with_result(const net::Json& ack, const Line& line);
  [[nodiscard]] std::string problem_with_operation(const net::Json& ack, const Line& line) const;
  [[nodiscard]] bool takes_lines() const;
  void queue_lines();
  void show_problem();
  void give_up();
  void report_held_back();
  void report_other_input();
  [[nodiscard]] std::deque<Line>::const_iterator first_unsent() const;
  void report_uncertain();
  // `seq`: 0 if it is unknown. `result`: as JSON; empty: there is none.
  void print_accepted(std::uint64_t line, std::string_view event, core::Seq seq, std::string_view result);
  void print_failed(std::uint64_t line, const net::Json& fields, const std::string& text);
  void flush_output();

  const SubmitOptions& options_;
  const std::optional<core::KeyValueOperation::Kind> operation_;  // by the type of the events
  const std::string head_;                                        // with which all requests begin
  std::string request_, output_;  // buffers; the output is printed once all answers that have come are read
  LineSource input_;
  RemoteClient remote_;
  core::Client& client_ = remote_.client();
  ResultLookup lookup_;
  Session session_;
  std::uint64_t lines_read_ = 0;
  std::uint64_t held_back_from_ = 0;  // this line was refused, and could not be repeated if a later one were ordered
  EarlierInput earlier_;
  bool problem_shown_ = false, failed_ = false;
};

}  // namespace tools
