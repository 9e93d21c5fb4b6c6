#include "net/library/member_setup.hpp"

#include <algorithm>
#include <utility>

#include "core/group/settings.hpp"
#include "core/library/user_application.hpp"
#include "net/member/addresses.hpp"
#include "net/member/node_server.hpp"
#include "net/member/transport_session.hpp"
#include "net/wire/json_fields.hpp"

namespace bellwether {
namespace {

[[noreturn]] void refuse(const std::string& option, const std::string& what) {
  throw tools::BadInput("bellwether: MemberOptions::" + option + ": " + what);
}

std::string checked_name(const std::string& option, const std::string& name) {
  if (const std::string wrong = net::wrong_in_name(name); !wrong.empty())
    refuse(option, "'" + name + "': a name " + wrong);
  return name;
}

core::Duration checked_time(const std::string& key, std::chrono::milliseconds time) {
  if (time < std::chrono::milliseconds{1} || time > std::chrono::hours{1})
    refuse("timing." + key, "is not from 1 ms to 1 h");
  return core::Duration::ms(time.count());
}

core::Config settings_of(const MemberOptions& options, const AppFactory& app) {
  core::Config settings;
  settings.storage = options.durable ? core::Storage::durable : core::Storage::memory;
  settings.snapshot_every = options.snapshot_every;
  const Timing& timing = options.timing;
  settings.timing.heartbeat_interval = checked_time("heartbeat_interval", timing.heartbeat_interval);
  settings.timing.phi_acceptable_pause = checked_time("phi_acceptable_pause", timing.phi_acceptable_pause);
  settings.timing.answer_timeout = checked_time("answer_timeout", timing.answer_timeout);
  settings.timing.election_timeout = checked_time("election_timeout", timing.election_timeout);
  settings.timing.retransmit = checked_time("retransmit", timing.retransmit);
  if (!app || app() == nullptr)
    throw tools::BadInput("bellwether: the factory of the application is empty, or returns null");
  settings.apps.of<core::UserPlan>() = {checked_name("application", options.application), app};
  return settings;
}

void add_sockets(const MemberOptions& options, tools::NodeOptions& node) {
  if (!options.members.empty()) refuse("members", "is for a Transport; with sockets, give `expect` and `seeds`");
  const boost::asio::ip::address host = tools::address_of("MemberOptions::host", options.host);
  if (!options.advertise.empty()) node.advertise = tools::advertised_of("MemberOptions::advertise", options.advertise);
  if (host.is_unspecified() && !node.advertise)
    refuse("host", options.host + " is every address; give the one at which others find this member");
  if (options.port == 0) refuse("port", "is 0; give one at which the others can find this member");
  if (options.expect > net::kMaxPlaces) refuse("expect", "is more than " + std::to_string(net::kMaxPlaces));
  if (options.insecure && !options.key.empty()) refuse("insecure", "contradicts `key`; leave one out");
  node.host = host.to_string();
  node.tcp_port = node.udp_port = options.port;
  node.expect = options.expect;
  if (options.id) node.id = core::Id128{0, *options.id};
  for (const std::string& seed : options.seeds)
    node.discovery.seeds.push_back(tools::host_port_of("MemberOptions::seeds", seed));
  node.key = {.file = options.key, .insecure = options.insecure, .is_public = options.is_public};
  node.key.file = tools::key_file_of(node.key, node.host);
  if (options.insecure) return;
  static_cast<void>(tools::read_keys(node.key.file, node.group));  // before anything is written
}

std::unique_ptr<tools::Session> socket_session(const tools::SessionContext& context) {
  if (context.data.file.incarnation != 0 && !context.data.file.bootstrap.founded)
    refuse("data", context.options.data + " is of a member with a Transport; choose another directory");
  return std::make_unique<tools::NodeServer>(context);
}

void add_members(const MemberOptions& options, core::Config& settings) {
  const std::vector<std::string>& names = options.members;
  if (std::ranges::count(names, options.name) == 0)
    refuse("members", "with a Transport it lists the names of all members, and `name` is one of them");
  if (names.size() > net::kMaxPlaces) refuse("members", "has more than " + std::to_string(net::kMaxPlaces));
  if (options.expect != 0 || !options.seeds.empty() || options.id || !options.key.empty())
    refuse("members", "with a Transport, leave out `expect`, `seeds`, `id` and `key`, which are for sockets");
  for (const std::string& name : names) {
    if (std::ranges::count(names, name) > 1) refuse("members", "has '" + name + "' twice");
    settings.members.push_back({.name = checked_name("members", name), .id = {0, settings.members.size() + 1}});
  }
  core::seal(settings);
}

}  // namespace

MemberHost::Setup setup_of(const MemberOptions& options, const AppFactory& app, std::unique_ptr<Transport> transport) {
  if (options.data.empty()) refuse("data", "is empty; give a directory for this member's state");
  MemberHost::Setup setup;
  setup.log = options.log ? options.log : [](const std::string&) {};
  setup.on_end = options.on_end;
  tools::NodeOptions& node = setup.options;
  node.data = options.data;
  node.moved = options.moved;
  node.group = checked_name("group", options.group);
  if (!options.name.empty()) node.name = checked_name("name", options.name);
  node.settings = settings_of(options, app);
  if (transport == nullptr) {
    add_sockets(options, node);
    setup.session = socket_session;
  } else {
    add_members(options, node.settings);
    setup.session =
        [port = std::make_shared<tools::TransportPort>(std::move(transport))](const tools::SessionContext& context) {
          return std::make_unique<tools::TransportSession>(context, *port);
        };
  }
  return setup;
}

}  // namespace bellwether
