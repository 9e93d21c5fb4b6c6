#include "net/discovery/bootstrap.hpp"

#include <algorithm>

namespace net {
namespace {

constexpr std::size_t kMaxHeard = 1'000;  // a bound, in case somebody sends invented nodes

std::string duplicate_name(const BootstrapConfig& config) {
  const auto& founders = config.founders;
  for (std::size_t i = 0; i < founders.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (founders[i].name == founders[j].name) return founders[i].name;
  return "";
}

}  // namespace

Bootstrap::Bootstrap(Options options, Peer self, BootstrapState state)
    : options_{std::move(options)}, self_{std::move(self)}, state_{std::move(state)} {}

bool Bootstrap::on_announcement(core::Instant now, const Announcement& announcement) {
  if (announcement.group != options_.group || announcement.node.identity.id == self_.identity.id) return false;
  remember(now, announcement);
  if (announcement.founded) return on_founded_group(now, *announcement.config);
  if (state_.founded) return false;
  if (!state_.config && announcement.config && announcement.config->contains(self_.identity.id) &&
      sign(now, *announcement.config)) {
    check_founded(now);
    return true;
  }
  return check_founded(now) || propose(now);
}

bool Bootstrap::on_timer(core::Instant now) {
  if (now - complained_ > options_.timeout) problem_.clear();  // it was mended, or would have been found again
  find_missing_founders(now);
  return propose(now);
}

void Bootstrap::complain(core::Instant now, std::string problem) {
  problem_ = std::move(problem);
  complained_ = now;
}

void Bootstrap::find_missing_founders(core::Instant now) {
  if (!state_.config || state_.founded) return;
  if (!waits_since_) waits_since_ = now;
  if (now - *waits_since_ <= options_.timeout) return;
  for (const Identity& founder : state_.config->founders)
    if (!is_present(now, founder.id) && !has_signed(founder.id))
      complain(now, founder.name + ", one of the founders " + founder_names(*state_.config) +
                        ", is not there; start it again with its folder or, if that is lost, with --id " +
                        text_of(founder.id) + "; to do without it, stop all, delete their folders, and start anew");
}

// A signature stays valid, however old the announcement is; only presence depends on its age.
void Bootstrap::remember(core::Instant now, const Announcement& announcement) {
  if (heard_.size() >= kMaxHeard && !heard_.contains(announcement.node.identity.id)) return;
  const core::Instant at = now - core::Duration::ms(static_cast<std::int64_t>(std::min<std::uint64_t>(
                                     announcement.age_ms, static_cast<std::uint64_t>(options_.timeout.ns))));
  const auto [place, is_new] =
      heard_.try_emplace(announcement.node.identity.id, Heard{announcement.node.identity, 0, {}, at});
  Heard& heard = place->second;
  if (is_new || now - heard.at > options_.timeout) last_new_node_ = now;
  heard.identity = announcement.node.identity;
  heard.expect = announcement.expect;
  heard.at = std::max(heard.at, at);
  if (announcement.config) heard.config = announcement.config;
}

// An announcement from a founded group: all of its founders have signed.
bool Bootstrap::on_founded_group(core::Instant now, const BootstrapConfig& config) {
  if (state_.config == config) return !std::exchange(state_.founded, true);
  if (!state_.config) {
    state_ = {config, true, config.contains(self_.identity.id)};
    return true;
  }
  // A founder on this node's list has signed the other one: so this list can never be signed by all.
  const auto& mine = state_.config->founders;
  const bool impossible =
      std::any_of(mine.begin(), mine.end(), [&](const Identity& founder) { return config.contains(founder.id); });
  if (!state_.founded && impossible && !config.contains(self_.identity.id)) {
    state_ = {config, true, false};
    return true;
  }
  complain(now, "there are two groups called " + options_.group + ": one of " + founder_names(*state_.config) +
                    ", to which " + self_.identity.name + " belongs, and one of " + founder_names(config) +
                    ", from another founding; they stay apart. Give one of them another --group, or empty its folders");
  return false;
}

bool Bootstrap::sign(core::Instant now, const BootstrapConfig& config) {
  if (options_.expect != 0 && config.founders.size() != options_.expect) {
    complain(now, "a group of " + std::to_string(config.founders.size()) + " (" + founder_names(config) +
                      ") is proposed to this node, which has --expect " + std::to_string(options_.expect) +
                      "; start all founders with the same number");
    return false;
  }
  const bool included = std::any_of(config.founders.begin(), config.founders.end(),
                                    [&](const Identity& identity) { return identity == self_.identity; });
  if (!included) {
    complain(now, "a group is proposed in which this node has another name or rank than " + self_.identity.name + ", " +
                      std::to_string(self_.identity.rank) + "; start it as it was before");
    return false;
  }
  if (!silent_seed_.empty()) return false;
  state_.config = config;
  return true;
}

// If all founders have signed, the group is founded. If one has signed another list, it never will be.
bool Bootstrap::check_founded(core::Instant now) {
  if (!state_.config || state_.founded) return false;
  bool all = true;
  for (const Identity& identity : state_.config->founders) {
    if (has_signed(identity.id)) continue;
    all = false;
    const auto heard = heard_.find(identity.id);
    if (heard == heard_.end() || !heard->second.config) continue;
    complain(now, identity.name + " has signed another list of founders (" + founder_names(*heard->second.config) +
                      ") than " + self_.identity.name + " (" + founder_names(*state_.config) +
                      "), so neither group can be founded; stop them all, " +
                      "delete their folders, and start exactly as many as --expect says, others later");
  }
  state_.founded = all;
  if (all) problem_.clear();
  return all;
}

bool Bootstrap::has_signed(core::Id128 founder) const {
  const auto heard = heard_.find(founder);
  return founder == self_.identity.id || (heard != heard_.end() && heard->second.config == state_.config);
}

bool Bootstrap::is_present(core::Instant now, core::Id128 id) const {
  const auto heard = heard_.find(id);
  return id == self_.identity.id || (heard != heard_.end() && now - heard->second.at <= options_.timeout);
}

std::vector<Identity> Bootstrap::present(core::Instant now) const {
  std::vector<Identity> nodes{self_.identity};
  for (const auto& [id, heard] : heard_)
    if (now - heard.at <= options_.timeout && heard.expect == options_.expect) nodes.push_back(heard.identity);
  std::sort(nodes.begin(), nodes.end(), [](const Identity& a, const Identity& b) { return a.id < b.id; });
  return nodes;
}

bool Bootstrap::propose(core::Instant now) {
  if (state_.config || options_.expect == 0) return false;
  const std::vector<Identity> nodes = present(now);
  const bool taken =
      std::any_of(heard_.begin(), heard_.end(), [](const auto& one) { return one.second.config.has_value(); });
  compare_expectations(now);
  if (taken || nodes.size() < options_.expect || nodes.front().id != self_.identity.id) return false;
  if (options_.expect > 1 && now - last_new_node_ < options_.calm) return false;
  if (now < options_.not_before || !silent_seed_.empty()) return false;
  BootstrapConfig config{{nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(options_.expect)},
                         std::max(options_.places, options_.expect)};
  if (const std::string name = duplicate_name(config); !name.empty()) {
    complain(now, "two nodes are called " + name + "; give one of them another --name");
    return false;
  }
  config.id = options_.id;
  state_.config = std::move(config);
  check_founded(now);
  return true;
}

void Bootstrap::compare_expectations(core::Instant now) {
  for (const auto& [id, heard] : heard_)
    if (now - heard.at <= options_.timeout && heard.expect != options_.expect && heard.expect != 0)
      complain(now, heard.identity.name + " has --expect " + std::to_string(heard.expect) + " and " +
                        self_.identity.name + " has " + std::to_string(options_.expect) +
                        "; start all founders with the same number");
}

// Once the founders are chosen, only they count.
std::string Bootstrap::progress(core::Instant now) const {
  std::vector<Identity> nodes = state_.config ? state_.config->founders : present(now);
  const std::size_t wanted = state_.config ? nodes.size() : options_.expect;
  if (state_.config) std::erase_if(nodes, [&](const Identity& one) { return !is_present(now, one.id); });
  const std::string of = wanted == 0 ? "" : " of " + std::to_string(wanted);
  const std::string heard = "heard " + std::to_string(nodes.size()) + of + ": " + founder_names({nodes, 0});
  if (state_.config || wanted == 0 || nodes.size() < wanted || silent_seed_.empty()) return heard;
  return heard + ", but founds no group before its seed " + silent_seed_ +
         " has answered, which may be a member of one; start that node or, for a new group, leave that --seed out";
}

}  // namespace net
