#include "net/member/transport_session.hpp"

#include "core/base/bad_input.hpp"
#include "core/group/names.hpp"
#include "net/member/node_status.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

constexpr char kMessageKind = 'M', kCheckKind = 'C';
constexpr std::chrono::milliseconds kAskInterval{100};  // for missing peers
constexpr std::size_t kTicksPerRound = 5;               // peers that are there are checked in turn

// The same at all members that have the same list.
net::GroupId id_of_members(const core::Config& config) {
  core::Hasher hasher;
  for (const core::MemberInfo& member : config.members) hasher.text(member.name);
  return hasher.digest().high | 1;
}

RecoveredState recover_fixed_member(DataDirectory& data, const core::Config& config, core::Member self) {
  if (data.file.bootstrap.founded)
    throw BadInput("bellwether: " + data.path().string() + ": is of a member with sockets; choose another directory");
  return data.recover(config, self);
}

}  // namespace

TransportSession::TransportSession(const SessionContext& context, TransportPort& port)
    : context_{context},
      port_{port},
      throttled_log_{context.log},
      config_{context.options.settings},
      self_{core::member_named(config_, context.options.name).value()},
      recovered_{recover_fixed_member(context.data, config_, self_)},
      is_new_{recovered_.position == core::DiskPosition{} && !recovered_.durable.recovering},
      next_check_{net::first_message_number(context.data.file.starts.back())},
      peers_(config_.size(), Peer{.first_valid = next_check_}),
      codec_{config_, context.options.group},
      seen_{context.data.path() / "peers.seen", config_.size(), context.data.file.starts,
            context.data.on_failed_write()},
      gate_{config_, *this, seen_},
      live_{context.io,
            {config_, self_, context.options.group, net::Form::binary, random_rng(), next_check_},
            recovered_,
            {gate_, *this, clock_, recovered_.store.get()}},
      disk_{config_, live_.engine.node(), recovered_, seen_, context.data},
      timer_{context.io} {
  recovered_.durable = {};  // the engine has its own copy
  gate_.attach(live_.engine);
  port_.open();
}

void TransportSession::begin() {
  port_.attach(context_.io, *this);
  live_.engine.step(net::Start{});
  on_timer();
}

void TransportSession::send(core::Member to, const core::Message& /*message*/, std::string_view written) {
  port_.send(to, kMessageKind, written);
}

void TransportSession::on(const core::Record& record) {
  disk_.on(record);
  log_record(config_, self_, record, context_.log, throttled_log_);
  context_.records.on(record);
}

void TransportSession::on_message(std::string_view bytes) {
  const std::string_view content = bytes.substr(1);
  if (bytes.front() == kCheckKind) return on_check_line(content);
  auto decoded = codec_.decode(content, net::Form::binary);
  // A message of a node to itself tells it what is on its disk, and never comes by the network.
  if (auto* const message = std::get_if<core::Message>(&decoded); message != nullptr && message->from != self_)
    gate_.on_message(std::move(*message), content);
}

void TransportSession::on_link_down(std::size_t member) {
  if (member >= peers_.size() || member == self_) return;
  peers_[member].first_valid = next_check_;
  gate_.on_link_down(static_cast<core::Member>(member));
}

void TransportSession::on_timer() {
  const bool round = ++ticks_ % kTicksPerRound == 0;
  for (core::Member peer = 0; peer < peers_.size(); ++peer) {
    const bool missing = !gate_.open_for(peer) || live_.engine.node().parts().peers.links().suspects(peer);
    if (peer != self_ && (missing || (round && ticks_ / kTicksPerRound % peers_.size() == peer))) ask(peer);
  }
  if (const core::Member awaited = awaited_peer(); round && awaited != core::kNobody)
    throttled_log_("starts for the first time, and takes part once all members have answered; " + name_of(awaited) +
                   " has not");
  seen_.save();
  timer_.expires_after(kAskInterval);
  timer_.async_wait([this](boost::system::error_code error) {
    if (!error) on_timer();
  });
}

core::Member TransportSession::awaited_peer() const {
  for (core::Member peer = 0; is_new_ && peer < peers_.size(); ++peer)
    if (peer != self_ && (peers_[peer].start == 0 || peers_[peer].answered != peers_[peer].start)) return peer;
  return core::kNobody;
}

net::PeerCheck TransportSession::check_for(core::Member peer) const {
  return {.founding_id = id_of_members(config_), .from = self_, .to = peer, .start = context_.data.file.starts.back()};
}

void TransportSession::send_check(const char* type, const net::PeerCheck& check, std::uint64_t number) {
  net::Json json = check.to_json(type, context_.options.group);
  json["number"] = number;
  port_.send(check.to, kCheckKind, json.dump());
  port_.flush();
}

void TransportSession::ask(core::Member peer) {
  net::PeerCheck check = check_for(peer);
  disk_.add_seen(check);
  send_check("CHECK", check, next_check_++);
}

void TransportSession::on_check_line(std::string_view line) {
  try {
    const net::Json json = net::parse_received(line);
    const auto check = net::PeerCheck::from_json(json, net::kMaxPlaces);
    if (net::text_at(json, "group") != context_.options.group || check.founding_id != id_of_members(config_))
      return throttled_log_("ignores a member whose `group` or list of `members` is another one");
    if (check.to != self_ || check.from == self_ || check.from >= peers_.size())
      return throttled_log_("ignores a message for another member; the transport mixes up their indices");
    const std::uint64_t number = net::number_at(json, "number");
    net::text_at(json, "type") == "CHECK" ? on_check(check, number) : on_checked(check, number);
  } catch (const net::BadValue& bad) {
    throttled_log_(std::string("rejects a check that ") + bad.what());
  }
}

void TransportSession::on_check(const net::PeerCheck& check, std::uint64_t number) {
  disk_.check_own_disk(check);
  if (check.disk.start != 0) is_new_ = false;  // the sender has finished that wait, and knows this directory
  net::PeerCheck checked = check_for(check.from);
  checked.disk = disk_.own_disk();
  send_check("CHECKED", checked, number);
  if (std::exchange(peers_[check.from].start, check.start) != check.start) ask(check.from);
}

// While the gate is shut, this node learns nothing new of the peer's disk. So a check from that time has all of it.
void TransportSession::on_checked(const net::PeerCheck& checked, std::uint64_t number) {
  Peer& peer = peers_[checked.from];
  if (number < peer.first_valid || number >= next_check_) return;
  peer.answered = checked.start;
  if (awaited_peer() != core::kNobody) return;
  is_new_ = false;
  const std::optional<std::uint64_t> open_for = gate_.open_for(checked.from);
  if (open_for != checked.start) peer.first_valid = next_check_;
  if (open_for && *open_for != checked.start) {
    gate_.on_link_down(checked.from);
    return ask(checked.from);
  }
  seen_.on_report(checked.from, checked.disk);
  gate_.open(checked.from, checked.start);
}

}  // namespace tools
