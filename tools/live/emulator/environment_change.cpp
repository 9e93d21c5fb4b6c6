#include "tools/live/emulator/environment_change.hpp"

#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/codec.hpp"

namespace tools {
namespace {

using Pairs = std::vector<std::pair<core::Member, core::Member>>;

struct PutChange {
  core::Writer& out;

  void operator()(const sim::LinkChange& change) const {
    Pairs links;
    for (const core::Link link : change.links) links.emplace_back(link.from, link.to);
    out.put(change.kind), out.put(change.number), out.put(links), out.put(change.members);
  }
  void operator()(const ClockChange& clock) const { out.put(clock.at), out.put(clock.member), out.put(clock.ppm); }
  void operator()(const LiarChange& liar) const { out.put(liar.member), out.put(liar.lies); }
  void operator()(const SilenceChange& silence) const {
    out.put(silence.member);
    out.put(silence.silent);
  }
  void operator()(const DiskChange& disk) const {
    out.put(disk.member), out.put(disk.full), out.put(disk.hangs), out.put(disk.slow.has_value()),
        out.put(disk.slow.value_or(0));
  }
};

struct GetChange {
  core::Reader& in;

  void operator()(sim::LinkChange& change) const {
    Pairs links;
    in.get(change.kind), in.get(change.number), in.get(links), in.get(change.members);
    for (const auto& [from, to] : links) change.links.push_back({from, to});
  }
  void operator()(ClockChange& clock) const { in.get(clock.at), in.get(clock.member), in.get(clock.ppm); }
  void operator()(LiarChange& liar) const { in.get(liar.member), in.get(liar.lies); }
  void operator()(SilenceChange& silence) const {
    in.get(silence.member);
    in.get(silence.silent);
  }
  void operator()(DiskChange& disk) const {
    bool is_slow = false;
    std::uint32_t fault = 0;
    in.get(disk.member), in.get(disk.full), in.get(disk.hangs), in.get(is_slow), in.get(fault);
    if (is_slow) disk.slow = fault;
  }
};

EnvironmentChange empty_change(std::size_t index) {
  if (index == 0) return sim::LinkChange{};
  if (index == 1) return ClockChange{};
  if (index == 2) return DiskChange{};
  if (index == 3) return LiarChange{};
  return SilenceChange{};
}

}  // namespace

std::string to_bytes(const EnvironmentChange& change) {
  core::Writer out;
  out.put(change.index());
  std::visit(PutChange{out}, change);
  return out.take();
}

EnvironmentChange environment_change_from(std::string_view bytes) {
  core::Reader in(bytes);
  std::size_t index = 0;
  in.get(index);
  EnvironmentChange change = empty_change(index);
  std::visit(GetChange{in}, change);
  core::check(in.done(), "an entry of the log of changes is complete");
  return change;
}

}  // namespace tools
