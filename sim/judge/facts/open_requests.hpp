// The requests of clients that have no answer yet. A timeout is an answer, too.
#pragma once

#include <map>
#include <optional>

#include "core/trace/record.hpp"

namespace sim {

struct OpenRequest {
  core::Member node = core::kNobody;  // that was asked
  core::Instant since;
};

class OpenRequests {
 public:
  void on_request(const core::Record& record) { open_.try_emplace(record.id, OpenRequest{record.node, record.at}); }
  void on_answer(const core::Record& record) { open_.erase(record.id); }

  [[nodiscard]] const std::map<core::EventId, OpenRequest>& all() const { return open_; }
  // The oldest one of the client; no value: it waits for none.
  [[nodiscard]] std::optional<core::EventId> oldest_of(std::uint32_t client) const {
    const core::EventId first = core::EventId::asked_by(client, 0);
    const auto found = open_.lower_bound(first);
    return found != open_.end() && found->first.origin == first.origin ? std::optional{found->first} : std::nullopt;
  }

 private:
  std::map<core::EventId, OpenRequest> open_;
};

}  // namespace sim
