#include "net/member/membership_manager.hpp"

#include <chrono>
#include <tuple>

#include "core/base/bad_input.hpp"
#include "core/json/json.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/member/next_tick.hpp"
#include "net/mesh/endpoint_text.hpp"

namespace tools {
namespace {

constexpr core::Duration kAddressTimeout = core::Duration::s(3);  // to learn where this node ran before
// Members look for a missing voter once a second at least: see PeerChecks.
constexpr core::Duration kFoundingDelay = core::Duration::ms(1'200);

}  // namespace

MembershipManager::MembershipManager(boost::asio::io_context& io, const NodeOptions& options, DataDirectory& data,
                                     const Log& log, ThrottledLog& throttled_log, net::Credentials* credentials,
                                     OnChange on_change)
    : io_{io},
      options_{options},
      data_{data},
      log_{log},
      throttled_log_{throttled_log},
      credentials_{credentials},
      on_change_{std::move(on_change)},
      self_{data.file.self, {"", 0, 0, data.file.boots}},
      bootstrap_{{.group = options.group,
                  .expect = options.expect,
                  .places = options.places,
                  .id = net::make_group_id(),
                  .not_before = net::machine_time() + kFoundingDelay},
                 self_,
                 data.file.bootstrap},
      admission_{io, options.group, self_, throttled_log, credentials},
      timer_{io} {}

// A node whose address has changed asks at the old one first. Its folder may have been copied, and the original may
// run: then the group must not hear of this process.
void MembershipManager::start() {
  if (!own_address_.update(self_.address)) return after_a_tick(&MembershipManager::start);
  const auto& membership = data_.file.membership;
  const core::Member place = membership ? membership->place_of(self_.identity.id) : core::kNobody;
  const net::Address known = place == core::kNobody ? net::Address{} : membership->peers()[place].address;
  if (known.host.empty() || net::tcp_endpoint(known) == net::tcp_endpoint(self_.address)) return begin();
  find_twin(io_, credentials_, options_.group, self_, known, lifetime_.guard([this](const std::optional<Twin>& twin) {
    if (twin) on_twin(*twin);
    begin();
  }));
}

void MembershipManager::begin() {
  open_discovery();
  on_bootstrap_change();
  on_timer();
}

void MembershipManager::open_discovery() {
  const net::Discovery::Handlers handlers{
      [this] { return announcement(); }, [this](const net::Announcement& received) { on_announcement(received); },
      [this] { return next_member(); }, [this](const std::string& text) { throttled_log_(text); }};
  try {
    discovery_.emplace(io_, options_.discovery, options_.host, self_.address, options_.group, handlers, credentials_);
  } catch (const boost::system::system_error& error) {
    throw BadInput("bellwether: discovery: " + error.code().message() +
                   "; another program may use the port exclusively, or --host is on no network: choose another way " +
                   "of discovery or port");
  }
}

// Somebody has heard of a process with this node's identity at another address. It may have ended since, or be this
// node's last one.
void MembershipManager::on_own_name(const net::Address& announced) {
  if (net::tcp_endpoint(announced) == net::tcp_endpoint(self_.address)) return;
  find_twin(io_, credentials_, options_.group, self_, announced,
            lifetime_.guard([this, announced](const std::optional<Twin>& twin) {
              if (twin) on_twin(*twin);
              if (announced.boot < self_.address.boot || (twin && !has_place())) return;
              outdate(announced);
              on_membership_change();
            }));
}

// From now on the others prefer this node's address to that one.
void MembershipManager::outdate(const net::Address& earlier) {
  data_.file.boots = self_.address.boot = std::max(self_.address.boot, earlier.boot + 1);
  if (credentials_ != nullptr) credentials_->self.start = self_.address.boot;
}

// A process that has no place in the group yet ends: it may have got the wrong id, or a copy of the folder. If both
// have it, the group goes on with the later incarnation: an old folder has a lower one than the node that has replaced
// it.
void MembershipManager::on_twin(const Twin& twin) {
  const std::string at = net::text_of(twin.address.host, twin.address.tcp_port);
  const std::string runs = "bellwether: " + self_.identity.name + " runs already, at " + at;
  const std::string advice = "; one folder must not be used as two nodes: give each node a folder and an id of its own";
  const auto start = [](const net::Address& of) { return std::tuple(of.boot, of.host, of.tcp_port); };
  const bool later = start(self_.address) > start(twin.address);
  const std::uint64_t own = data_.file.incarnation;
  if (own == 0 && twin.incarnation != 0)
    throw BadInput(runs + "; delete " + options_.data + ", which is new, and start with another --id; or, if this " +
                   "node is to replace that one, stop that one first");
  if (!has_place() && (twin.incarnation != 0 || later))
    throw BadInput(runs + ", and " + options_.data + " is a copy of its folder" + advice);
  if (has_place() && (twin.incarnation > own || (twin.incarnation == own && !later)))
    throw BadInput("bellwether: " + self_.identity.name + " was started again, at " + at +
                   ", and goes on there: this process ends" + advice);
  if (discovery_) discovery_->send_announcement(twin.address);
}

net::Announcement MembershipManager::announcement() const {
  const net::GroupFile& file = data_.file;
  net::Announcement announcement{.group = file.group, .node = self_, .expect = options_.expect};
  announcement.config = file.bootstrap.config;
  announcement.group_id = file.group_id();
  announcement.founded = file.bootstrap.founded && !seeks_twin();
  if (announcement.founded && file.membership && file.membership->complete()) announcement.membership = file.membership;
  return announcement;
}

void MembershipManager::on_announcement(const net::Announcement& announcement) {
  const core::Id128 id = announcement.node.identity.id;
  const bool other = other_founding_.on_announcement(net::machine_time(), announcement);
  if (id == self_.identity.id && !other) return on_own_name(announcement.node.address);
  watch_seeds();
  const bool changed = bootstrap_.on_announcement(net::machine_time(), announcement);
  if (other) return;
  if (known_.size() < net::kMaxPlaces || known_.contains(id)) known_[id] = announcement.node;
  if (changed) on_bootstrap_change();
  auto& membership = data_.file.membership;
  if (!membership) return;
  heard_members_ |= announcement.membership.has_value();
  const bool merged = announcement.membership && membership->merge(*announcement.membership);
  // A node that does not say that its group is founded may have been given a member's id by mistake.
  const bool moved = announcement.founded && membership->update_address(announcement.node);
  if (moved || merged) on_membership_change();
}

void MembershipManager::watch_seeds() {
  if (!bootstrap_.state().config) bootstrap_.await_seed(discovery_->silent_seed());
}

// The members in turn. So all learn where all are, also one that was started without the seeds that the others have.
net::Address MembershipManager::next_member() {
  if (!data_.file.membership) return {};
  const auto& peers = data_.file.membership->peers();
  if (runtime_ == nullptr || runtime_->engine.node().leader() == core::kNobody)
    return peers[members_asked_++ % peers.size()].address;
  turn_ = runtime_->next_member(turn_);
  return turn_ < peers.size() ? peers[turn_].address : net::Address{};
}

std::string MembershipManager::on_request(const net::Json& announcement) {
  return discovery_ ? discovery_->on_request(announcement) : R"({"type":"SIGHTINGS","heard":[]})";
}

void MembershipManager::on_bootstrap_change() {
  net::GroupFile& file = data_.file;
  if (file.incarnation == 0) file.bootstrap = bootstrap_.state();
  if (file.bootstrap.founded && !file.membership) {
    file.membership.emplace(*file.bootstrap.config);
    for (const auto& [id, peer] : known_) file.membership->update_address(peer);
    log_("group " + file.group +
         (file.bootstrap.config->restores > 0 ? " was restored from a backup"
                                              : " was founded by " + net::founder_names(*file.bootstrap.config)));
  }
  on_membership_change();
}

bool MembershipManager::is_displaced() const {
  return runtime_ != nullptr && data_.file.membership->tenure_of(runtime_->self) != tenure_;
}

void MembershipManager::on_membership_change() {
  net::GroupFile& file = data_.file;
  if (is_displaced()) {
    data_.give_up_place();
    return on_change_(core::kNobody);
  }
  const core::Member place = file.membership ? file.membership->place_of(self_.identity.id) : core::kNobody;
  if (place == core::kNobody && twin_ != TwinSearch::asks) twin_ = TwinSearch::none;  // a founder's id, but no place
  if (place != core::kNobody) {
    if (const net::Tenure tenure = file.membership->tenure_of(place); file.incarnation == 0 && tenure.since != 0) {
      file.bootstrap.lost_state = true;
      outdate({"", 0, 0, tenure.after});
    }
    const net::Address known = file.membership->peers()[place].address;
    if (file.incarnation == 0 && !data_.awaits_restore() && was_member_elsewhere(known)) {
      file.bootstrap.lost_state = true;
      if (twin_ != TwinSearch::done) seek_twin(known);
    }
    if (!seeks_twin()) update_own_address(known);
  }
  data_.save();
  discovery_->announce_soon();
  on_change_(seeks_twin() ? core::kNobody : place);
}

// This node has a place in the group, but has never been a member with this folder. Had it another one before? `known`:
// its last address. A founder whose folder has its signature has had no other until a later process was seen.
bool MembershipManager::was_member_elsewhere(const net::Address& known) const {
  const net::BootstrapState& bootstrap = data_.file.bootstrap;
  if (bootstrap.lost_state) return true;
  if (known.host.empty() || known == self_.address) return false;
  return known.boot > data_.last_boot() || !bootstrap.config->contains(self_.identity.id);
}

// Asks at the last address, once that is known. Meanwhile the group must not take this process for its member.
void MembershipManager::seek_twin(const net::Address& known) {
  if (twin_ == TwinSearch::none) twin_ = TwinSearch::waits, address_due_ = net::machine_time() + kAddressTimeout;
  if (twin_ == TwinSearch::asks || known.host.empty()) return;
  const auto end = [this, known] {
    outdate(known);  // a lower incarnation would not count as a new one: see DataDirectory::recover()
    twin_ = TwinSearch::done;
  };
  if (net::tcp_endpoint(known) == net::tcp_endpoint(self_.address)) return end();
  twin_ = TwinSearch::asks;
  find_twin(io_, credentials_, options_.group, self_, known,
            lifetime_.guard([this, end](const std::optional<Twin>& twin) {
              if (twin) on_twin(*twin);
              end();
              on_membership_change();
            }));
}

void MembershipManager::update_own_address(const net::Address& known) {
  const bool moved = !known.host.empty() && (net::tcp_endpoint(known) != net::tcp_endpoint(self_.address) ||
                                             net::udp_endpoint(known) != net::udp_endpoint(self_.address));
  if (moved) admission_.address_changed();
  if (!known.host.empty() && known.boot > self_.address.boot) on_own_name(known);
  data_.file.membership->update_address(self_);
}

void MembershipManager::on_timer() {
  if (own_address_.update(self_.address)) {
    outdate(self_.address);
    on_membership_change();
  }
  watch_seeds();
  if (bootstrap_.on_timer(net::machine_time())) on_bootstrap_change();
  if (twin_ == TwinSearch::waits && net::machine_time() >= address_due_) {  // nobody knows where it was
    twin_ = TwinSearch::done;
    on_membership_change();
  }
  const net::GroupFile& file = data_.file;
  if (other_founding_.prevails(net::machine_time()))
    throw BadInput("bellwether: " + options_.data + ": is of another founding of group " + file.group +
                   " than the nodes that expect " + file.self.name +
                   " at this address. To be their member, move this folder away and start again; to keep this group "
                   "instead, stop them");
  if (!problem().empty()) throttled_log_(problem());
  if (!file.bootstrap.founded) throttled_log_(search_text());
  const bool member = file.membership && file.membership->place_of(self_.identity.id) != core::kNobody;
  if (admission_.take_news()) discovery_->announce_soon();  // the answers have this node's place
  // Before it has heard who the members are, it may be one that has lost its memory.
  if (file.bootstrap.founded && (member ? !admission_.agreed() : heard_members_))
    admission_.ask(*file.membership, known_);
  after_a_tick(&MembershipManager::on_timer);
}

void MembershipManager::after_a_tick(void (MembershipManager::*then)()) {
  timer_.expires_at(next_tick(std::chrono::milliseconds(100)));
  timer_.async_wait([this, then](boost::system::error_code error) {
    if (!error) (this->*then)();
  });
}

std::string MembershipManager::search_text() const {
  const auto& ways = options_.discovery;
  std::string text = "looking for group " + options_.group + "; " + progress();
  if (options_.expect == 0) text += "; without --expect it does not found a group";
  if (options_.expect != 1 && !ways.multicast && !ways.beacon && ways.seeds.empty())
    text += "; without --discovery or --seed it only finds nodes that have it as a seed";
  return text;
}

bool MembershipManager::on_admission_request(const net::Peer& node) {
  net::Membership& membership = *data_.file.membership;
  const core::Member place = membership.place_of(node.identity.id);
  const bool known = place != core::kNobody && membership.peers()[place].address == node.address;
  if (membership.update_address(node)) on_membership_change();
  return !known;
}

bool MembershipManager::on_delivery(const core::Record& delivery) {
  if (!data_.file.membership->apply(delivery.seq, *delivery.event)) return false;
  const auto admitted = net::admitted_by(*delivery.event);
  log_(admitted->identity.name + " is at " + net::text_of(admitted->address.host, admitted->address.tcp_port));
  on_membership_change();
  return true;
}

void MembershipManager::on_snapshot(core::Seq seq) {
  data_.file.membership->skip_to(seq);
  discovery_->announce_soon();  // the answers tell who was admitted
}

void MembershipManager::on_member(const NodeRuntime& runtime) {
  net::Membership& membership = *data_.file.membership;
  runtime_ = &runtime;
  tenure_ = membership.tenure_of(runtime.self);
  const core::PersistentState& state = runtime.recovered.durable;
  const core::Seq applied = state.applied();
  if (state.log.base().seq <= membership.as_of())
    for (core::Seq seq = membership.as_of() + 1; seq <= std::min(applied, state.log.size()); ++seq)
      membership.apply(seq, *state.log.at(seq).event);
  membership.skip_to(applied);
  if (is_displaced()) on_membership_change();
}

}  // namespace tools
