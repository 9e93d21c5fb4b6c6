// A healthy majority beside a minority whose links or disks stay bad for longer than any exemption lasts. The troubles
// are drawn over several orders of magnitude, whatever the timers are.
#include <algorithm>
#include <numeric>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

// Each doubling is equally likely.
std::int64_t magnitude(Random& random, std::int64_t least, std::uint64_t doublings) {
  const std::int64_t from = least << random.below(doublings);
  return random.between(from, from * 2);
}

LinkPatch draw_bad_link(Random& random) {
  LinkPatch patch;
  for (int left = random.one_in(4) ? 2 : 1; left > 0; --left) {
    switch (random.below(4)) {
      case 0:
        patch.latency = Latency{Latency::Shape::fixed, Duration::ms(magnitude(random, 20, 9)), {}};
        break;
      case 1:
        patch.latency = Latency{Latency::Shape::uniform, Duration::ms(1), Duration::ms(magnitude(random, 40, 8))};
        break;
      case 2:
        patch.loss_ppm = static_cast<std::uint32_t>(random.between(5, 100) * 10'000);
        break;
      default:
        patch.bits_per_second = static_cast<std::uint64_t>(magnitude(random, 2, 8) * 1'000);
    }
  }
  return patch;
}

void draw_trouble(Random& random, Scenario& out, Member member) {
  Target from{{.who = Atom::Who::member, .member = member}};
  const At begin{random.one_in(3) ? Duration::ms(1) : random.ms(1, 10'000)};
  if (out.group.storage == core::Storage::durable && random.one_in(8)) {
    const Latency sync{Latency::Shape::fixed, Duration::ms(magnitude(random, 20, 8)), {}};
    const DiskFault slow{.what = DiskFault::What::slow, .who = from, .latency = sync};
    out.faults.push_back({.trigger = begin, .action = slow, .lasts = {}});
    return;
  }
  Target to{{.who = Atom::Who::all}};
  if (random.one_in(2)) std::swap(from, to);
  const LinkPatch patch = draw_bad_link(random);
  const bool both = random.one_in(2);
  if (random.one_in(3))
    out.links.push_back({from, to, patch, both});
  else
    out.faults.push_back({.trigger = begin, .action = LinkFault{from, to, patch, both}, .lasts = {}});
}

}  // namespace

void draw_troubled_minority(Random& random, Scenario& out, Duration calm) {
  out.network.loss_ppm = 0;
  out.links.clear();
  const Duration lasting = Duration::s(60);
  out.duration = out.duration + lasting - calm;
  std::vector<Member> healthy(out.group.size());
  std::iota(healthy.begin(), healthy.end(), Member{0});
  std::ranges::sort(healthy, [&](Member a, Member b) { return out.group.outranks(a, b); });
  for (std::uint64_t left = 1 + random.below((out.group.size() - 1) / 2); left > 0; --left) {
    const Member member = healthy[random.one_in(3) ? random.below(healthy.size()) : 0];
    std::erase(healthy, member);
    draw_trouble(random, out, member);
  }
  out.faults.push_back(
      {.trigger = At{lasting + Duration::ms(1)}, .action = Calm{{{.who = Atom::Who::all}}}, .lasts = {}});
  Target senders;
  for (const Member member : healthy) senders.push_back({.who = Atom::Who::member, .member = member});
  if (random.one_in(4)) senders = {{.who = Atom::Who::all}};
  out.workload = {{.interval = Duration::ms(magnitude(random, 100, 4)),
                   .from = senders,
                   .start = random.ms(0, 10'000),
                   .stop = random.one_in(8) ? Duration::s(15) : lasting,
                   .size = static_cast<std::uint32_t>(magnitude(random, 10, 7))}};
  if (random.one_in(4))
    out.workload.front().from = {{.who = Atom::Who::member, .member = healthy[random.below(healthy.size())]}};
}

}  // namespace sim
