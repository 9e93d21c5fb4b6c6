// Checks the committed offsets of `kafka`:
//  - a listed offset is 0, or one that some client has tried to commit;
//  - in the end, some node lists each key with an acknowledged commit. As for messages, there is no limit to the time
//    until each node has it. An offset of 0 that nobody has committed counts as none.
// An offset may go back: that costs a consumer only time.
#include <map>
#include <optional>
#include <set>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {
namespace {

class CommitChecker {
 public:
  CommitChecker(const History& history, Contradictions& found) : history_{history}, found_{found} {}

  void check() {
    for (std::size_t i = 0; i < history_.size(); ++i)
      if (history_[i].request.at("type") == "commit_offsets") on_commit(i);
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].result != Operation::Result::ok) continue;
      if (history_[i].last) final_nodes_.insert(history_[i].node);
      if (history_[i].request.at("type") == "list_committed_offsets") on_listing(i);
    }
    for (const auto& [key, commits] : keys_)
      if (!commits.kept && !commits.lacking.empty() && commits.lacking.size() == final_nodes_.size())
        report_lost(key, commits);
  }

 private:
  struct Commits {
    std::map<std::int64_t, core::Instant> tried;  // by offset: when first
    std::optional<std::size_t> acknowledged;      // the first such commit
    bool kept = false;                            // a final listing has the key
    std::map<core::Member, std::size_t> lacking;  // final listings that have not, by node
  };

  void on_commit(std::size_t i) {
    for (const auto& [key, offset] : history_[i].request.at("offsets").items()) {
      Commits& commits = keys_[key];
      commits.tried.try_emplace(offset.get<std::int64_t>(), history_[i].begin);
      if (!commits.acknowledged && history_[i].result == Operation::Result::ok) commits.acknowledged = i;
    }
  }

  bool was_tried(const std::string& key, const Json& offset, core::Instant by) {
    const auto& tried = keys_[key].tried;
    const auto first = tried.find(offset.get<std::int64_t>());
    return first != tried.end() && first->second <= by;
  }

  void on_listing(std::size_t i) {
    const Operation& listing = history_[i];
    const Json& listed = listing.answer.at("offsets");
    for (const auto& [key, offset] : listed.items())
      if (offset != 0 && !was_tried(key, offset, listing.end))
        found_.add("uncommitted-offset",
                   found_.node(listing) + " listed offset " + canonical(offset) + " of key " + shortened(key) + " at " +
                       found_.time_text(listing.end) + ", which nobody had tried to commit",
                   {i});
    if (!listing.last) return;
    for (const Json& asked : listing.request.at("keys")) {
      const std::string key = key_text(asked);
      Commits& commits = keys_[key];
      if (const auto offset = listed.find(key);
          offset != listed.end() && (*offset != 0 || was_tried(key, *offset, listing.end)))
        commits.kept = true;
      else if (commits.acknowledged && history_[*commits.acknowledged].end <= listing.begin)
        commits.lacking.try_emplace(listing.node, i);
    }
  }

  void report_lost(const std::string& key, const Commits& commits) {
    const Operation& commit = history_[*commits.acknowledged];
    const auto own = commits.lacking.find(commit.node);
    found_.add("lost-commit",
               "in the end, no node lists a committed offset of key " + shortened(key) + ", though " +
                   found_.node(commit) + " acknowledged a commit of offset " +
                   canonical(commit.request.at("offsets").at(key)) + " at " + found_.time_text(commit.end),
               {*commits.acknowledged, (own != commits.lacking.end() ? own : commits.lacking.begin())->second});
  }

  const History& history_;
  Contradictions& found_;
  std::map<std::string, Commits> keys_;
  std::set<core::Member> final_nodes_;  // that have answered a final request; any of them may have a commit
};

}  // namespace

void check_committed_offsets(const History& history, Contradictions& found) {
  CommitChecker{history, found}.check();
}

}  // namespace tools
