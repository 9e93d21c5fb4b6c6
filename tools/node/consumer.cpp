#include "tools/node/consumer.hpp"

#include <poll.h>

#include <fstream>
#include <iostream>

#include "net/mesh/endpoint_text.hpp"
#include "net/runtime/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/node/find_nodes.hpp"

namespace tools {

using net::Json;

namespace {

constexpr int kIdleMs = 20, kNextNodeMs = 100, kAnswerMs = 2'000;
constexpr core::Duration kFirstAnswerWithin = core::Duration::s(5);

// 0: there is no such number.
core::Seq seq_at(const Json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_number_unsigned() ? found->get<core::Seq>() : 0;
}

// Also while there is nothing to print: `tail | head` must end.
bool has_reader() {
  pollfd out{STDOUT_FILENO, 0, 0};
  return std::cout && poll(&out, 1, 0) <= 0;
}

}  // namespace

Consumer::Consumer(const TailOptions& options, std::vector<Endpoint> nodes)
    : options_{options}, nodes_{std::move(nodes)}, socket_{options.contact}, next_{options.from}, left_{options.count} {
  if (std::ifstream in(options.cursor); in && (!(in >> next_) || !(in >> std::ws).eof()))
    throw BadInput("bellwether: --cursor: " + options.cursor + ": is not one sequence number; name another file");
  save_cursor();
}

bool Consumer::goes_on() const {
  return left_ > 0 && !interrupted() && has_reader();
}

ExitCode Consumer::run() {
  catch_interrupts();
  const core::Instant begun = net::machine_time();
  for (std::size_t turn = 0; goes_on(); ++turn) {
    const Endpoint node = nodes_[turn % nodes_.size()];
    std::string problem = read_from(node);
    if (!goes_on()) break;
    if (!socket_.denial().empty()) problem = socket_.denial();
    if (std::exchange(problems_[node], problem) != problem) std::cerr << net::text_of(node) << ' ' << problem << '\n';
    if (std::ranges::all_of(nodes_, [&](const Endpoint& one) { return gone_.contains(one); })) {
      std::cerr << "no node has event " << next_ << " any more; go on with --from "
                << std::ranges::min_element(gone_, {}, [](const auto& one) { return one.second; })->second
                << ", and let the nodes keep more with --history\n";
      return ExitCode::failed;
    }
    const bool hopeless = !socket_.denial().empty() || net::machine_time() > begun + kFirstAnswerWithin;
    if (!answered_ && turn + 1 >= nodes_.size() && hopeless) return ExitCode::failed;
    poll(nullptr, 0, kNextNodeMs);
  }
  return interrupted() ? ExitCode::interrupted : std::cout ? ExitCode::held : ExitCode::failed;
}

std::string Consumer::read_from(const Endpoint& node) {
  if (!socket_.connect(node)) return "cannot be reached";
  for (Json answer = ask({{"type", "STATUS"}}); goes_on(); answer = ask({{"type", "TAIL"}, {"from", next_}})) {
    const std::string type = net::text_or_empty(answer, "type");
    if (type == "ERROR") return "answers: " + net::text_or_empty(answer, "reason");
    if (type == "STATUS") {
      answered_ = true;
      add_peers_in(answer, nodes_);
    } else if (type == "GONE" && next_ == 0) {
      next_ = seq_at(answer, "next");
    } else if (type == "GONE") {
      gone_[node] = seq_at(answer, "next");
      return "does not have event " + std::to_string(next_) + "; its next is " + std::to_string(gone_[node]);
    } else if (type != "EVENTS" || !print(answer["events"])) {
      return "does not answer";
    } else if (answer["events"].empty()) {
      if (answer["has_leader"] != true) return "knows no leader";
      poll(nullptr, 0, kIdleMs);
    }
  }
  return "";
}

Json Consumer::ask(Json request) {
  request["group"] = options_.contact.group;
  socket_.send(net::dumped(request));
  std::optional<std::string> line;
  while (!(line = socket_.next_line())) {
    pollfd ready{socket_.descriptor(), POLLIN, 0};
    if (!socket_.write() || poll(&ready, 1, kAnswerMs) <= 0 || !socket_.read()) return Json::object();
  }
  Json answer = net::parse_received(*line);
  return answer.is_object() ? std::move(answer) : Json::object();
}

bool Consumer::print(const Json& events) {
  if (events.empty()) return true;
  for (auto event = events.begin(); event != events.end() && left_ > 0; ++event, --left_) {
    const core::Seq seq = seq_at(*event, "seq");
    if (seq == 0 || (next_ != 0 && seq != next_)) return false;
    std::cout << net::dumped(*event) << '\n';
    next_ = seq + 1;
  }
  if (std::cout.flush()) save_cursor();
  gone_.clear(), problems_.clear();
  return true;
}

// Replaced as a whole, so that a kill leaves the old number or the new one.
void Consumer::save_cursor() const {
  if (options_.cursor.empty()) return;
  const std::string fresh = options_.cursor + ".new";
  if (!(std::ofstream(fresh) << next_ << std::endl) || std::rename(fresh.c_str(), options_.cursor.c_str()) != 0)
    throw BadInput("bellwether: --cursor: " + options_.cursor + ": cannot be written; name another file");
}

}  // namespace tools
