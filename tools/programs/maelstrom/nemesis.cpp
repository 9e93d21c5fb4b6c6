#include "tools/programs/maelstrom/nemesis.hpp"

#include <algorithm>

#include "sim/judge/verdict/verdict.hpp"
#include "sim/search/random/random.hpp"

namespace tools {
namespace {

constexpr std::size_t kPartitions = 0, kKills = 1, kPauses = 2;  // in kNemeses

bool is_requested(const MaelstromFlags& flags, std::size_t kind) {
  return flags.nemeses.find(kNemeses[kind]) != std::string::npos;
}

sim::Action nemesis_action(sim::Random& random, std::size_t kind, std::size_t nodes) {
  constexpr std::array shapes{sim::Shape::halves, sim::Shape::one, sim::Shape::ring};
  if (kind == kPartitions) return sim::ShapedPartition{shapes[random.below(nodes < 5 ? 2 : shapes.size())]};
  using Who = sim::Atom::Who;
  const Who minority = nodes < 3 ? Who::random : Who::minority;
  const sim::Target who{{.who = random.pick(std::array{Who::random, minority, Who::majority, Who::all})}};
  return kind == kKills ? sim::Action{sim::Crash{who}} : sim::Pause{who};
}

}  // namespace

// The first partition comes as soon as the nodes are set up. Nodes are stopped only when they have had time to do
// something. No fault is shorter than a fifth of the interval: it would hardly meet a request.
std::vector<sim::Fault> nemesis_faults(const MaelstromFlags& flags, std::size_t nodes, std::uint64_t seed) {
  const core::Duration longest = flags.nemesis_interval * 2, shortest = flags.nemesis_interval / 5;
  const core::Duration first_step = std::clamp(longest, core::Duration::s(1), flags.time_limit);
  const core::Duration set_up = std::min(core::Duration::ms(10) + flags.latency * 4, first_step / 2);
  std::vector<sim::Fault> faults;
  for (std::size_t kind = 0; kind < kNemeses.size(); ++kind) {
    if (!is_requested(flags, kind) || (kind == kPartitions && nodes < 2)) continue;
    sim::Random random{core::Rng::stream(seed, core::Purpose::fault, {kind})};
    core::Duration at = kind == kPartitions ? set_up : random.span(first_step / 4, first_step / 2);
    while (at < flags.time_limit) {
      const core::Duration lasts = std::min(random.span(shortest, longest), flags.time_limit - at);
      faults.push_back({.trigger = sim::At{at}, .action = nemesis_action(random, kind, nodes), .lasts = lasts});
      at = at + lasts + random.span(core::Duration::ms(1), longest);
    }
  }
  return faults;
}

void NemesisWatch::on(const core::Record& record) {
  if (record.kind == core::Kind::fault && !record.more->closed.empty()) struck_[kPartitions] = true;
  if (record.kind == core::Kind::crash) struck_[kKills] = true;
  if (record.kind == core::Kind::pause) struck_[kPauses] = true;
}

void NemesisWatch::add_notes(const MaelstromFlags& flags, sim::Notes& notes) const {
  for (std::size_t kind = 0; kind < kNemeses.size(); ++kind)
    if (is_requested(flags, kind) && !struck_[kind])
      notes.push_back(sim::untested("the nemesis " + std::string{kNemeses[kind]} + " never struck" +
                                    (kind == kPartitions ? "; it takes two nodes" : "")));
}

}  // namespace tools
