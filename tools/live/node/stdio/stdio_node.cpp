#include "tools/live/node/stdio/stdio_node.hpp"

#include <unistd.h>

#include <boost/asio/buffer.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "core/apps/key_value/key_value_plan.hpp"
#include "core/group/names.hpp"
#include "core/group/settings.hpp"
#include "net/member/node_status.hpp"
#include "sim/programs/clients/service.hpp"

namespace tools {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

// All members get the same list, so they make the same group. Throws Json::Error if it is no list of names.
core::Config group_of(const Json& names, const NodeOptions& options) {
  core::Config group = options.settings;
  for (const Json& name : names)
    group.members.push_back({.name = name.get<std::string>(), .id = {0, group.members.size() + 1}});
  group.apps = {};
  group.apps.of<core::KeyValuePlan>().on = true;
  if (options.data.empty()) group.storage = core::Storage::memory;
  core::seal(group);
  return group;
}

}  // namespace

StdioNode::StdioNode(asio::io_context& io, const NodeOptions& options, Log log)
    : io_{io},
      options_{options},
      log_{std::move(log)},
      stdin_{io, STDIN_FILENO},
      stdout_{io, STDOUT_FILENO},
      codec_{config_, options.group} {}

ExitCode StdioNode::run() {
  read_line_from_stdin();
  io_.run();
  return exit_code_;
}

void StdioNode::stop(ExitCode code) {
  exit_code_ = code;
  io_.stop();
}

void StdioNode::read_line_from_stdin() {
  const auto buffer = asio::dynamic_buffer(input_, net::kMaxMessageBytes);
  asio::async_read_until(stdin_, buffer, '\n', [this](error_code error, std::size_t size) {
    if (error == asio::error::eof) return stop(ExitCode::held);
    if (error) {
      log_("cannot read from stdin: " + error.message());
      return stop(ExitCode::failed);
    }
    on_line(std::string_view(input_).substr(0, size - 1));
    input_.erase(0, size);
    read_line_from_stdin();
  });
}

void StdioNode::on_line(std::string_view line) {
  NodeLine read = read_line(line);
  if (!read.message) return log_("ignores a line that is no message of Maelstrom's protocol: " + excerpt_of(line));
  WireMessage& message = *read.message;
  if (!node_) {
    // Members that were initialised earlier may send already. They repeat what matters.
    if (message.body.value("type", Json()) == "init") on_init(message);
  } else if (core::member_named(config_, message.src)) {
    on_member_message(message);
  } else {
    on_request(std::move(message));
  }
  flush();
}

void StdioNode::on_init(const WireMessage& init) {
  std::optional<core::Member> self;
  try {
    config_ = group_of(init.body.at("node_ids"), options_);
    self = core::member_named(config_, init.body.at("node_id").get<std::string>());
  } catch (const Json::Error&) {
    self.reset();
  }
  if (!self)
    return answer(init, service_error(kMalformedRequest, "init needs node_ids, a list of names, and node_id in it"));
  start(*self);
  answer(init, {{"type", "init_ok"}});
}

void StdioNode::start(core::Member self) {
  self_ = self;
  if (!options_.data.empty()) {
    NodeOptions own = options_;
    own.name = config_.members[self].name;
    own.data += "/" + own.name;  // all nodes of a test are started with the same flags
    data_.emplace(own, log_);
    recovered_ = data_->recover(config_, self);
  }
  node_.emplace(io_,
                net::Engine::Options{.config = config_,
                                     .self = self,
                                     .group = options_.group,
                                     .form = net::Form::json,
                                     .rng = random_rng(),
                                     .first_number = net::first_message_number(recovered_.incarnation)},
                recovered_, net::Engine::Dependencies{*this, *this, clock_, recovered_.store.get()});
  recovered_.durable = {};  // the engine has its own copy
  node_->engine.step(net::Start{});
}

void StdioNode::on_member_message(const WireMessage& message) {
  auto decoded = codec_.decode(message.body.dump(), net::Form::json);
  if (const auto* problem = std::get_if<std::string>(&decoded))
    return log_("rejects a message from " + message.src + ", which " + *problem);
  node_->engine.on_message(std::get<core::Message>(std::move(decoded)), {});
}

void StdioNode::on_request(WireMessage request) {
  // Without a leader it would wait, perhaps for long, and its client could not know whether it still has an effect.
  if (node_->engine.node().leader() == core::kNobody)
    return answer(request, service_error(kUnavailable, "this node knows no leader"));
  const auto event = event_for(request.body);
  if (const Json* error = std::get_if<Json>(&event)) return answer(request, *error);
  const core::EventId id = node_->engine.step(std::get<core::Submission>(event));
  if (id.number == 0) return answer(request, service_error(kUnavailable, "too many requests are waiting"));
  requests_.add(id, std::move(request));
}

void StdioNode::answer(const WireMessage& request, Json body) {
  if (const auto id = request.body.find("msg_id"); id != request.body.end()) body["in_reply_to"] = *id;
  write(request.dest, request.src, body.dump());
}

void StdioNode::write(const std::string& from, const std::string& to, std::string_view body) {
  const auto name = [](const std::string& text) { return Json(text).dump(); };
  output_ += "{\"src\":" + name(from) + ",\"dest\":" + name(to) + ",\"body\":";
  output_.append(body) += "}\n";
}

void StdioNode::send(core::Member to, const core::Message& /*message*/, std::string_view written) {
  write(config_.members[self_].name, config_.members[to].name, written);
}

void StdioNode::flush() {
  error_code error;
  asio::write(stdout_, asio::buffer(output_), error);
  output_.clear();
  if (!error) return;
  log_("cannot write to stdout: " + error.message());
  stop(ExitCode::failed);
}

void StdioNode::on(const core::Record& record) {
  for (PendingRequests::Answered& each : requests_.on(record)) answer(each.request, std::move(each.answer));
  if (const std::string text = log_text(config_, self_, record); !text.empty()) log_(text);
  if (record.kind == core::Kind::crash) stop(ExitCode::failed);
}

}  // namespace tools
