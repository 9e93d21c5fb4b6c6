// Finds out whether the nodes still have what was written, in the workloads without final reads: lin-kv, transactions
// and locks. Their clients move on from key to key, and a write to a key hides that it was lost.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/judge/operations/operation.hpp"
#include "sim/programs/clients/plan.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {

class ReadBack {
 public:
  explicit ReadBack(const TestPlan& plan);

  // True: the operation has read a key that was unread.
  bool on_result(const Operation& operation);
  // A fault may have destroyed what was written, so all of it is unread from now on. A lock that was acquired after
  // that fault is left alone.
  void doubt(core::Instant now, core::Instant fault);

  [[nodiscard]] bool any_unread() const { return !unread_.empty(); }
  // The request, or else a read of what it would overwrite unread.
  Json before(Json request);
  // The unread keys take turns. REQUIRES: any_unread().
  Json next();
  // "key 3"; "": none is unread, or the nodes have never served a read.
  [[nodiscard]] std::string first_unread() const;

 private:
  struct Written {
    Json key;
    core::Instant at;
    Json owner{};  // of a lock
  };

  bool on_transaction(const Operation& operation);
  void on_write(const Json& key, const Operation& operation);
  bool on_read(const Json& key, const Operation& operation);
  Json read_of(const std::vector<Json>& keys);

  sim::DataModel model_;
  std::size_t keys_in_request_;
  std::map<std::string, Written> written_;  // by the text of the key
  std::set<std::string> unread_;
  core::Instant doubted_;
  std::string last_asked_;
  std::uint64_t last_owner_ = 0;
  bool has_served_read_ = false;
};

}  // namespace tools
