#include "net/runtime/input.hpp"

namespace net {
namespace {

struct InputVisitor {
  core::Node& node;
  core::Instant now;
  core::Effects& out;
  core::EventId accepted{};

  void operator()(const Start&) { node.start(now, out); }
  void operator()(const core::Message& message) { node.on_message(now, message, out); }
  void operator()(const LinkDown& broken) { node.on_link_down(now, broken.peer, out); }
  void operator()(const TimerFired&) { node.on_timers(now, out); }
  void operator()(core::Submission& submission) { accepted = node.submit(now, std::move(submission), out); }
  void operator()(const BeginGathering&) { node.begin_gathering(); }
  void operator()(const EndGathering&) { node.end_gathering(now, out); }
  void operator()(const Leave&) { node.leave(now, out); }
  void operator()(const Retire&) { node.retire(now, out); }
  void operator()(const Remove& request) { node.remove(now, request.member, out); }
  void operator()(const DeviceReport& report) { node.on_device(now, report.bytes, out); }
};

}  // namespace

core::EventId apply(core::Node& node, core::Instant now, Input&& input, core::Effects& out) {
  InputVisitor visitor{node, now, out};
  std::visit(visitor, input);
  return visitor.accepted;
}

}  // namespace net
