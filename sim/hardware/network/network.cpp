#include "sim/hardware/network/network.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "core/base/check.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

using core::Instant;
using core::Rng;

constexpr std::uint32_t kAll = 1'000'000;  // parts per million

// The random choices for one message. Each uses a generator of its own, seeded from the message's one random word.
enum class Choice : std::uint64_t { lost, duplicated, overtakes, latency, latency_of_copy };

Rng draw(std::uint64_t word, Choice choice) {
  return Rng{word + static_cast<std::uint64_t>(choice)};
}

Members members_of(const Target& target, std::size_t size) {
  Members members;
  for (const Atom& atom : target) {
    core::check(atom.who == Atom::Who::member || atom.who == Atom::Who::all, "network.links: names or `all`");
    if (atom.who == Atom::Who::member) members.push_back(atom.member);
    for (std::size_t i = 0; atom.who == Atom::Who::all && i < size; ++i) members.push_back(static_cast<Member>(i));
  }
  return members;
}

// The links of one sender. REQUIRES: `links` ascend.
std::span<const core::Link> links_of(const Links& links, Member from) {
  const auto first = std::lower_bound(links.begin(), links.end(), core::Link{from, 0});
  return {first, std::find_if(first, links.end(), [from](const core::Link& link) { return link.from != from; })};
}

void worsen(LinkModel& model, const LinkPatch& patch) {
  const auto longest = [](const Latency& latency) { return std::max(latency.a, latency.b); };
  if (patch.latency && longest(*patch.latency) > longest(model.latency)) model.latency = *patch.latency;
  model.loss_ppm = std::max(model.loss_ppm, patch.loss_ppm.value_or(0));
  model.bits_per_second = std::min(model.bits_per_second, patch.bits_per_second.value_or(UINT64_MAX));
}

}  // namespace

LinkModel plain_network() {
  return {.latency = {Latency::Shape::fixed, Duration::ms(5), {}}, .loss_ppm = 0};
}

Network::Network(const Scenario& scenario, std::uint64_t seed)
    : seed_{seed}, size_{scenario.group.size()}, fates_{scenario.messages}, links_(size_), closed_(size_) {
  models_.number_of(scenario.network);  // gets number 0: the model of a link without overrides
  for (const LinkOverride& o : scenario.links)
    overlays_.push_back(
        {kPermanent, links_between(members_of(o.from, size_), members_of(o.to, size_), o.both), o.patch});
  has_types_ = std::ranges::any_of(overlays_, [](const Overlay& overlay) { return !overlay.patch.types.empty(); });
}

Fate Network::send(Instant now, Member from, Member to, std::size_t bytes, core::MessageType type,
                   std::string_view called, std::span<const std::string> carried) {
  LinkState& state = link(from, to);
  const PlannedFate* plan = fates_.empty() ? nullptr : fates_.next({from, to}, type, called, carried);
  const std::uint64_t word = state.rng.next();
  if (!open(from, to)) return {.kind = Fate::Kind::closed, .at = {}};
  if (!has_types_ && !is_thinned_) return send_on(state, plan, now, bytes, word);
  return send_with_care({from, to}, called.empty() ? name_of(type) : called, plan, now, bytes, word);
}

// Messages that a change singles out keep their order, and hold up no others.
[[gnu::noinline]] Network::LinkState* Network::lane_of_type(core::Link link, std::string_view type) {
  LinkModel model = models_[usual_model_].model;
  bool is_singled_out = false;
  for (const Overlay& overlay : overlays_) {
    const bool is_named = std::ranges::count(overlay.patch.types, type) > 0;
    if ((!is_named && !overlay.patch.types.empty()) || !std::ranges::binary_search(overlay.links, link)) continue;
    overlay.patch.apply_to(model);
    is_singled_out = is_singled_out || is_named;
  }
  if (!is_singled_out) return nullptr;
  const LinkState& common = links_[link.from][link.to];
  LinkState& lane = lanes_.try_emplace({link, std::string{type}}, common).first->second;
  lane.model = models_.number_of(model);
  return &lane;
}

[[gnu::always_inline]] inline Fate Network::send_on(LinkState& state, const PlannedFate* plan, Instant now,
                                                    std::size_t bytes, std::uint64_t word) {
  const LinkModels::Ready& ready = models_[state.model];
  state.busy_until = std::max(now, state.busy_until) + ready.transmission(bytes);
  if (plan != nullptr) return prescribed_fate(*plan, state, ready.latency->at(draw(word, Choice::latency).next()));
  if (draw(word, Choice::lost).chance_ppm(ready.model.loss_ppm)) return {.kind = Fate::Kind::lost, .at = {}};

  const bool overtakes = draw(word, Choice::overtakes).chance_ppm(ready.model.reorder_ppm);
  Instant earliest = overtakes ? Instant{} : state.last_arrival;
  Fate fate;
  earliest = fate.at = std::max(earliest, state.busy_until + ready.latency->at(draw(word, Choice::latency).next()));
  if (draw(word, Choice::duplicated).chance_ppm(ready.model.duplicate_ppm)) {
    const Duration latency = ready.latency->at(draw(word, Choice::latency_of_copy).next());
    earliest = fate.copy = std::max(earliest, state.busy_until + latency);
  }
  if (!overtakes) state.last_arrival = earliest;
  return fate;
}

// The message may have a lane of its own, or wait in a queue that is to drain sooner.
[[gnu::noinline]] Fate Network::send_with_care(core::Link link, std::string_view type, const PlannedFate* plan,
                                               Instant now, std::size_t bytes, std::uint64_t word) {
  constexpr Duration kNegligibleWait = Duration::ms(1);
  LinkState* const lane = has_types_ ? lane_of_type(link, type) : nullptr;
  LinkState& state = lane != nullptr ? *lane : links_[link.from][link.to];
  const LinkState before = state;
  const Fate fate = send_on(state, plan, now, bytes, word);
  if (!is_thinned_ || state.busy_until <= now + kNegligibleWait) return fate;
  LinkQueue::Message queued{bytes, std::max(now, before.busy_until), state.busy_until};
  if (fate.kind == Fate::Kind::arrives && (plan == nullptr || plan->at == Instant::never())) queued.arrival = fate.at;
  if (plan == nullptr) queued.copy = fate.copy;
  queued.not_before = before.last_arrival;
  queued.keeps_order = state.last_arrival >= fate.at && fate.at >= before.last_arrival;
  queues_[{link, std::string{lane != nullptr ? type : ""}}].add(now, queued);
  return fate;
}

SoonerArrivals Network::drain(Instant now) {
  SoonerArrivals sooner;
  for (auto& [key, queue] : queues_) {
    const auto& [link, type] = key;
    LinkState& common = links_[link.from][link.to];
    const LinkState* const lane = type.empty() ? nullptr : lane_of_type(link, type);
    LinkState& state = type.empty() ? common : lanes_.at(key);
    state.busy_until =
        state.busy_until - queue.drain(now, models_[(lane != nullptr ? *lane : common).model], link, sooner);
    state.last_arrival = sooner.of(link, state.last_arrival);
  }
  is_thinned_ = std::ranges::any_of(overlays_, [](const Overlay& overlay) {
    return overlay.handle != kPermanent && overlay.patch.bits_per_second && !overlay.links.empty();
  });
  if (!is_thinned_) queues_.clear();
  return sooner;
}

// Where the scenario prescribes no time, the message arrives as usual; without random loss or reordering.
Fate Network::prescribed_fate(const PlannedFate& plan, LinkState& state, Duration latency) {
  if (plan.drop) return {.kind = Fate::Kind::lost, .at = {}};
  if (plan.at != Instant::never()) return {.at = plan.at, .copy = plan.copy};
  state.last_arrival = std::max(state.last_arrival, state.busy_until + latency);
  return {.at = state.last_arrival, .copy = plan.copy};
}

Instant Network::latency_from(Instant now, Member from, Member to) {
  LinkState& state = link(from, to);
  const PlannedFate* plan = fates_.empty() ? nullptr : fates_.next({from, to}, std::nullopt);
  if (plan != nullptr && plan->at != Instant::never()) return plan->at;
  Rng rng = Rng::stream(seed_, core::Purpose::link, {from, to, static_cast<std::uint64_t>(now.ns)});
  const bool apart = models_[state.model].model.reorder_ppm == kAll;
  const Instant arrival = now + models_[apart ? 0 : state.model].latency->at(rng.next());
  return apart ? arrival : state.last_arrival = std::max(state.last_arrival, arrival);
}

LinkModels::Ready Network::model(Member from, Member to) {
  LinkModel model = models_[usual_model_].model;
  const auto changes = [&](const Overlay& overlay) {
    return std::ranges::binary_search(overlay.links, core::Link{from, to});
  };
  for (const Overlay& overlay : overlays_)
    if (overlay.patch.types.empty() && changes(overlay)) overlay.patch.apply_to(model);
  for (const Overlay& overlay : overlays_)
    if (!overlay.patch.types.empty() && changes(overlay)) worsen(model, overlay.patch);
  return models_[models_.number_of(model)];
}

Network::Handle Network::close(Links links) {
  std::erase_if(links, [](const core::Link& link) { return link.from == link.to; });
  mark_closed(links);
  closures_.push_back({++last_handle_, std::move(links)});
  return last_handle_;
}

Network::Handle Network::patch(Links links, const LinkPatch& patch) {
  std::sort(links.begin(), links.end());
  has_types_ = has_types_ || !patch.types.empty();
  overlays_.push_back({++last_handle_, std::move(links), patch});
  choose_models(overlays_.back().links);
  return last_handle_;
}

void Network::lift(Handle handle) {
  const auto is_it = [handle](const auto& fault) { return fault.handle == handle && handle != kPermanent; };
  if (const auto closure = std::find_if(closures_.begin(), closures_.end(), is_it); closure != closures_.end()) {
    for (const core::Link& link : closure->links) closed_[link.from][link.to] = false;
    closures_.erase(closure);
    for (const Closure& other : closures_) mark_closed(other.links);
  }
  if (const auto overlay = std::find_if(overlays_.begin(), overlays_.end(), is_it); overlay != overlays_.end()) {
    const Links links = std::move(overlay->links);
    overlays_.erase(overlay);
    choose_models(links);
  }
}

void Network::lift_all() {
  closures_.clear();
  for (std::vector<bool>& unreachable : closed_) unreachable.clear();
  std::erase_if(overlays_, [](const Overlay& overlay) { return overlay.handle != kPermanent; });
  for (std::size_t from = 0; from < size_; ++from) choose_models(static_cast<Member>(from));
}

void Network::lift_among(const Members& members) {
  const auto is_one = [&](Member member) { return std::binary_search(members.begin(), members.end(), member); };
  const auto thin = [&](Links& links) {
    std::erase_if(links, [&](const core::Link& link) { return is_one(link.from) && is_one(link.to); });
  };
  for (Closure& closure : closures_) thin(closure.links);
  for (std::vector<bool>& unreachable : closed_) unreachable.clear();
  for (const Closure& closure : closures_) mark_closed(closure.links);
  for (Overlay& overlay : overlays_)
    if (overlay.handle != kPermanent) thin(overlay.links);
  for (const Member from : members) choose_models(from);
}

void Network::mend() {
  usual_model_ = models_.number_of(plain_network());
  overlays_.clear();
  for (std::size_t from = 0; from < size_; ++from) choose_models(static_cast<Member>(from));
}

void Network::stop_loss() {
  LinkModel usual = models_[usual_model_].model;
  usual.loss_ppm = 0;
  usual_model_ = models_.number_of(usual);
  for (Overlay& overlay : overlays_) overlay.patch.loss_ppm.reset();
  for (std::size_t from = 0; from < size_; ++from) choose_models(static_cast<Member>(from));
}

Network::Handle Network::apply(const LinkChange& change, const std::vector<Fault>& faults) {
  switch (change.kind) {
    case LinkChange::Kind::close:
      return close(change.links);
    case LinkChange::Kind::patch:
      return patch(change.links, *patch_of(faults[change.number].action));
    case LinkChange::Kind::lift:
      lift(change.number);
      break;
    case LinkChange::Kind::lift_all:
      lift_all();
      break;
    case LinkChange::Kind::lift_among:
      lift_among(change.members);
      break;
    case LinkChange::Kind::mend:
      mend();
      break;
    case LinkChange::Kind::stop_loss:
      stop_loss();
      break;
  }
  return last_handle_;
}

Instant Network::clear_at() const {
  Instant last;
  for (const std::vector<LinkState>& of_sender : links_)
    for (const LinkState& state : of_sender) last = std::max({last, state.last_arrival, state.busy_until});
  for (const auto& [key, lane] : lanes_) last = std::max({last, lane.last_arrival, lane.busy_until});
  return last;
}

Links Network::closed() const {
  Links all;
  for (const Closure& closure : closures_) all.insert(all.end(), closure.links.begin(), closure.links.end());
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

void Network::mark_closed(const Links& links) {
  for (const core::Link& link : links) {
    closed_[link.from].resize(size_);
    closed_[link.from][link.to] = true;
  }
}

void Network::create_links(Member from) {
  links_[from].resize(size_);
  for (std::size_t to = 0; to < size_; ++to) links_[from][to].rng = Rng::stream(seed_, core::Purpose::link, {from, to});
  choose_models(from);
}

// Computes the models of one sender's links: the default model with all overlays applied. Links that do not exist yet
// get theirs when they are created.
void Network::choose_models(Member from) {
  if (links_[from].empty()) return;
  for (LinkState& state : links_[from]) state.model = usual_model_;
  for (const Overlay& overlay : overlays_)
    for (const core::Link& link : links_of(overlay.links, from)) {
      if (!overlay.patch.types.empty()) break;
      LinkModel model = models_[links_[from][link.to].model].model;
      overlay.patch.apply_to(model);
      links_[from][link.to].model = models_.number_of(model);
    }
}

// For each sender in `links`. REQUIRES: they ascend.
void Network::choose_models(const Links& links) {
  for (auto link = links.begin(); link != links.end();) {
    const Member from = link->from;
    choose_models(from);
    link += static_cast<std::ptrdiff_t>(links_of(links, from).size());
  }
}

}  // namespace sim
