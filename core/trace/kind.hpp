// The kinds of records, with their names and flags. tools/runs/trace/record_fields.hpp has their fields.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace core {

enum class Kind : std::uint8_t {
  start,
  restart,
  crash,
  pause,
  resume,
  send,
  recv,
  drop,
  suspect,
  trust,
  role,
  leader,
  submit,
  order,
  commit,
  deliver,
  ack,
  reject,
  fault,
  heal,
  violation,
  snapshot,
  leave,
  refused,
  dispatch,
  light,
  application,
  request,
  answer,
  log,
  lie,
  call,
  loss,
  hold,
  release,
  fate,
  store,
  blocked,
};
constexpr std::size_t kKinds = 38;

struct KindInfo {
  static constexpr unsigned kAboutMessage = 1;
  static constexpr unsigned kNote = 2;         // it explains other records; no digest or recording has it
  static constexpr unsigned kDerived = 4;      // it follows from other records, and older traces lack it
  static constexpr unsigned kNeedsNoNode = 8;  // no node does it, though it may concern one

  std::string_view name;
  unsigned flags = 0;
};

// In the order of Kind.
inline constexpr std::array<KindInfo, kKinds> kKindInfos{{
    {"start"},
    {"restart"},
    {"crash"},
    {"pause"},
    {"resume"},
    {"send", KindInfo::kAboutMessage},
    {"recv", KindInfo::kAboutMessage},
    {"drop", KindInfo::kAboutMessage | KindInfo::kNeedsNoNode},
    {"suspect"},
    {"trust"},
    {"role"},
    {"leader"},
    {"submit"},
    {"order"},
    {"commit"},
    {"deliver"},
    {"ack"},
    {"reject"},
    {"fault", KindInfo::kNeedsNoNode},
    {"heal", KindInfo::kNeedsNoNode},
    {"violation", KindInfo::kNeedsNoNode},
    {"snapshot"},
    {"leave"},
    {"refused"},
    {"dispatch"},
    {"light"},
    {"application"},
    {"request"},
    {"answer"},
    {"log"},
    {"lie"},
    {"call"},
    {"loss"},
    {"hold", KindInfo::kNote},
    {"release", KindInfo::kNote},
    {"fate", KindInfo::kNote},
    {"store", KindInfo::kNote | KindInfo::kDerived},
    {"blocked", KindInfo::kNote | KindInfo::kDerived | KindInfo::kNeedsNoNode},
}};

constexpr std::string_view name_of(Kind kind) {
  return kKindInfos[static_cast<std::size_t>(kind)].name;
}

constexpr std::optional<Kind> kind_named(std::string_view name) {
  for (std::size_t i = 0; i < kKinds; ++i)
    if (kKindInfos[i].name == name) return static_cast<Kind>(i);
  return std::nullopt;
}

// The kinds with the flag are the bits of a constant, since this is asked for each record of a run.
template <unsigned Flag>
constexpr bool has_flag(Kind kind) {
  static_assert(kKinds <= 64);
  constexpr std::uint64_t kBits = [] {
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < kKinds; ++i)
      if ((kKindInfos[i].flags & Flag) != 0) bits |= std::uint64_t{1} << i;
    return bits;
  }();
  return (kBits >> static_cast<unsigned>(kind) & 1) != 0;
}

constexpr bool is_about_message(Kind kind) {
  return has_flag<KindInfo::kAboutMessage>(kind);
}

constexpr bool is_note(Kind kind) {
  return has_flag<KindInfo::kNote>(kind);
}

constexpr bool is_derived(Kind kind) {
  return has_flag<KindInfo::kDerived>(kind);
}

constexpr bool needs_node(Kind kind) {
  return !has_flag<KindInfo::kNeedsNoNode>(kind);
}

}  // namespace core
