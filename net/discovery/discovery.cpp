#include "net/discovery/discovery.hpp"

#include <chrono>

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

using asio::ip::udp;

constexpr core::Duration kMinInterval = core::Duration::ms(100);
constexpr std::size_t kMaxRecent = 1'000;

std::chrono::steady_clock::time_point time_point(core::Instant at) {
  return std::chrono::steady_clock::time_point(std::chrono::nanoseconds(at.ns));
}

asio::ip::address_v4 v4_of(const std::string& host) {
  const auto address = asio::ip::make_address(host);
  return address.is_v4() ? address.to_v4() : asio::ip::address_v4::any();
}

}  // namespace

Discovery::Discovery(asio::io_context& io, DiscoveryOptions options, const std::string& host,
                     const Address& own_address, std::string group, Handlers handlers, Credentials* credentials)
    : io_{io},
      options_{std::move(options)},
      own_address_{own_address},
      seeds_{options_.seeds, tcp_endpoint(own_address).address().is_v6() ? Family::v6 : Family::v4},
      group_{std::move(group)},
      handlers_{std::move(handlers)},
      credentials_{credentials},
      timer_{io},
      seed_timer_{io} {
  if (credentials != nullptr) seal_.emplace(credentials->keys, credentials->self);
  const auto here = v4_of(host);
  const auto heard = [this](std::string_view bytes, const udp::endpoint& from) { on_datagram(bytes, text_of(from)); };
  if (options_.multicast)
    channels_.emplace_back(io, here, udp::endpoint(options_.multicast_group, options_.multicast_port), heard);
  if (options_.beacon) channels_.emplace_back(io, here, udp::endpoint(broadcast_of(here), options_.beacon_port), heard);
  schedule({});
  await_seeds();
}

// Each seed is asked as soon as its first lookup has ended.
void Discovery::await_seeds() {
  const bool settled = seeds_.settled();
  if (seeds_.endpoints().size() > seeds_asked_) announce_soon();
  if (settled) return;
  seed_timer_.expires_after(std::chrono::milliseconds(20));
  seed_timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (!error) await_seeds();
  }));
}

void Discovery::announce_soon() {
  schedule(std::max(core::Duration{}, last_sent_ + kMinInterval - machine_time()));
}

void Discovery::schedule(core::Duration in) {
  timer_.expires_at(time_point(machine_time() + in));
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (error) return;
    announce();
    schedule(options_.interval);
  }));
}

void Discovery::send_to_all(std::string_view datagram) {
  for (DatagramChannel& channel : channels_) channel.send(datagram);
}

void Discovery::announce() {
  last_sent_ = machine_time();
  const std::string line = encode(handlers_.announcement());
  if (line.size() <= Announcement::kMaxBytes) send_to_all(seal_ ? seal_->seal(line) : line);
  const auto seeds = seeds_.endpoints();
  seeds_asked_ = seeds.size();
  for (const auto& seed : seeds) ask(seed, line);
  for (const std::string& name : seeds_.unknown())
    handlers_.log("no host of the name " + name + " is known; this seed is looked up again");
  if (const Address member = handlers_.next_member(); !member.host.empty()) ask(tcp_endpoint(member), line);
}

// Other groups and programs use the same port, so only what is forged in this group's name is worth a word.
void Discovery::on_datagram(std::string_view bytes, const std::string& from) {
  if (!seal_) return on_announcement(decode_announcement(bytes), from);
  const DatagramSeal::Opened opened = seal_->open(bytes);
  if (opened.problem == DatagramSeal::Problem::none) return on_announcement(decode_announcement(opened.content), from);
  if (opened.problem == DatagramSeal::Problem::forged) handlers_.log(from + ": " + describe(opened.problem));
}

void Discovery::ask(const asio::ip::tcp::endpoint& node, const std::string& line) {
  if (node == tcp_endpoint(own_address_)) return;
  LineCall::begin(io_, node, line, lifetime_.guard([this, node](const LineCall::Answer& answer) {
    if (answer.error.empty()) on_answer(answer.line, node);
  }),
                  credentials_);
}

void Discovery::send_announcement(const Address& address) {
  LineCall::begin(
      io_, tcp_endpoint(address), encode(handlers_.announcement()), [](const LineCall::Answer&) {}, credentials_);
}

// Debian maps the machine's own name to 127.0.1.1, so a list of all members as seeds may name this node by that.
std::string Discovery::silent_seed() {
  const asio::ip::tcp::endpoint own = tcp_endpoint(own_address_),
                                own_name{asio::ip::address_v4{{127, 0, 1, 1}}, own.port()};
  if (!seeds_.settled()) return "whose name is being looked up";
  if (const auto unknown = seeds_.unknown(); !unknown.empty()) return unknown.front();
  for (const auto& seed : seeds_.endpoints())
    if (seed != own && seed != own_name && !answered_.contains(seed)) return text_of(seed);
  return "";
}

void Discovery::on_answer(const std::string& answer, const asio::ip::tcp::endpoint& from) {
  const Json json = parse_received(answer);
  if (!json.is_object() || json.value("type", Json()) != "SIGHTINGS" || !json.contains("heard")) return;
  if (answered_.size() < kMaxRecent) answered_.insert(from);
  for (const Json& one : json["heard"]) on_announcement(announcement_in(one), text_of(from));
}

void Discovery::on_announcement(std::variant<Announcement, Unrelated, std::string> read, const std::string& from) {
  if (const auto* wrong = std::get_if<std::string>(&read)) return handlers_.log(from + ": " + *wrong);
  const auto* announcement = std::get_if<Announcement>(&read);
  if (announcement == nullptr || announcement->group != group_ || announcement->node.address == own_address_) return;
  const core::Instant now = machine_time();
  std::erase_if(recent_, [&](const auto& one) { return now - one.second.at > options_.timeout(); });
  const std::uint64_t old = static_cast<std::uint64_t>(options_.timeout().ns / 1'000'000);
  const core::Instant at = now - core::Duration::ms(static_cast<std::int64_t>(std::min(announcement->age_ms, old)));
  const auto known = recent_.find(announcement->node.identity.id);
  if (known == recent_.end() && !announcement->founded) announce_soon();  // the new node does not know this one yet
  if (known == recent_.end() ? recent_.size() < kMaxRecent : known->second.at <= at)
    recent_.insert_or_assign(announcement->node.identity.id, Recent{*announcement, at});
  handlers_.on_announcement(*announcement);
}

std::string Discovery::on_request(const Json& call) {
  on_announcement(announcement_in(call), "a request");
  Json heard = Json::array({Json::parse(encode(handlers_.announcement()))});
  const core::Instant now = machine_time();
  for (const auto& [id, recent] : recent_) {
    if (now - recent.at > options_.timeout()) continue;
    Json one = Json::parse(encode(recent.announcement));
    one["age_ms"] = (now - recent.at).ns / 1'000'000;
    heard.push_back(std::move(one));
  }
  return Json{{"type", "SIGHTINGS"}, {"heard", heard}}.dump();
}

}  // namespace net
