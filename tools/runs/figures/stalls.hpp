// The times in which clients ask and none is served, for whatever reason: at any node, and at each single one.
//
// A stall begins with the last answer, or with the first request after it. It lasts while requests wait or fail, and
// ends with the next one that is served.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace tools {

struct Stall {
  core::Instant from, to;
  bool has_ended = false;  // some client was served after it
  // Not empty: only clients of these nodes have waited, as they did while others were still served.
  std::vector<core::Member> only_at{};

  [[nodiscard]] core::Duration length() const { return to - from; }
};

class StallWatch {
 public:
  // Only stalls beyond `long_from` are listed.
  StallWatch(std::size_t nodes, core::Duration long_from)
      : long_from_{long_from}, nodes_(nodes), longest_of_nodes_(nodes) {}

  // Each request that begins ends with one of the two others, unless the run ends first. The node may be kNobody.
  void on_begin(core::Member node, core::Instant at);
  void on_failed(core::Member node, core::Instant at);
  void on_served(core::Member node, core::Instant at);
  // The wait of the first clients is no stall if it is the usual one at the start, and no fault has struck.
  void on_fault() { is_starting_ = false; }
  void on_first_leader(core::Instant at);
  void end(core::Instant at);

  [[nodiscard]] const std::vector<Stall>& long_ones() const { return long_ones_; }
  [[nodiscard]] core::Duration longest() const { return longest_; }  // of all, also the short ones
  // The longest first. The node of each is its `only_at`; one at which no client has asked has none.
  [[nodiscard]] std::vector<Stall> longest_of_each_node() const;

 private:
  // Of one node, or of all.
  struct Clients {
    std::uint64_t open = 0;
    core::Instant busy_since;             // `open` has been above 0 since then
    std::optional<core::Instant> from;    // of the present stall
    std::optional<core::Instant> failed;  // its last failure
    std::optional<Stall> idle;            // the last long time within it in which nobody asked

    void begin(core::Instant at, core::Duration long_from);
    void fail(core::Instant at);
    void serve(core::Instant at);
    void count_from(core::Instant at);
    // The present stall, if a request is served now, or if the run ends now.
    [[nodiscard]] Stall until_served(core::Instant at, core::Duration long_from) const;
    [[nodiscard]] Stall until_end(core::Instant at) const;
  };

  [[nodiscard]] bool is_usual_start(core::Instant until) const;
  [[nodiscard]] std::vector<core::Member> left_behind(const Stall& stall) const;
  void add(const Stall& stall);
  void list_longest();
  void add_own(core::Member node, const Stall& stall);

  core::Duration long_from_;
  bool is_starting_ = true;
  Clients all_;
  std::vector<Clients> nodes_;
  std::vector<Stall> long_ones_;
  Stall longest_unlisted_;
  core::Duration longest_;
  std::vector<std::optional<Stall>> longest_of_nodes_;
};

}  // namespace tools
