// Checks `broadcast` and `g-set`: each final read has every element that is known to be in the set, and no read has an
// element that nobody had sent. As in Maelstrom, an element is known once it was acknowledged or read. There, it is
// enough that the last read of all has it, so the verdict can depend on which node was asked last. Not checked: what
// reads before the final ones lack.
#include <algorithm>
#include <map>
#include <set>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/packed_elements.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

namespace {

struct SetWorkload {
  const char* add;      // the request that adds an element
  const char* element;  // its field
  const char* read;     // the field of the answer to a read
  const char* noun;     // for an element
};

class SetChecker {
 public:
  SetChecker(const History& history, const SetWorkload& workload, Contradictions& found)
      : history_{history}, workload_{workload}, found_{found} {}

  void check() {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].request.at("type") == workload_.add) on_add(i);
    }
    std::vector<std::size_t> final_reads;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].result != Operation::Result::ok || history_[i].request.at("type") != "read") continue;
      on_read(i);
      if (history_[i].last) final_reads.push_back(i);
    }
    for (const std::size_t i : final_reads) check_complete(i);
    if (final_reads.empty() && !known_.empty())
      found_.add_not_decided("no final read was answered, so nothing shows whether all elements were kept");
  }

 private:
  void on_add(std::size_t i) {
    const std::string element = canonical(history_[i].request.at(workload_.element));
    sent_.try_emplace(element, i);  // the history is ordered by `begin`
    if (history_[i].result == Operation::Result::ok) add_known(element, i);
  }

  void on_read(std::size_t i) {
    std::set<std::string> elements = elements_in(i);
    each_packed(history_[i], [&](std::uint32_t add) {
      if (first_read_[add] <= history_[i].end) return;  // this read says no more than that one
      first_read_[add] = history_[i].end;
      elements.insert(canonical(*added_[add]));
    });
    for (const std::string& element : elements) {
      const auto sent = sent_.find(element);
      if (sent == sent_.end() || history_[sent->second].begin > history_[i].end)
        report_unsent(i, element);
      else
        add_known(element, i);
    }
  }

  void add_known(const std::string& element, std::size_t i) {
    std::size_t& first = known_.try_emplace(element, i).first->second;
    if (history_[i].end < history_[first].end) first = i;
  }

  [[nodiscard]] std::set<std::string> elements_in(std::size_t read) const {
    std::set<std::string> elements;
    for (const Json& each : history_[read].answer.at(workload_.read)) elements.insert(canonical(each));
    return elements;
  }

  void report_unsent(std::size_t i, const std::string& element) {
    found_.add(std::string{"unsent-"} + workload_.noun,
               found_.node(history_[i]) + " answered a read at " + found_.time_text(history_[i].end) + " with " +
                   workload_.noun + " " + shortened(element) + ", which nobody had sent",
               {i});
  }

  void check_complete(std::size_t i) {
    const std::set<std::string> elements = elements_in(i);
    std::vector<std::pair<std::size_t, std::string>> lost;  // with what sent them
    for (const auto& [element, since] : known_) {
      if (history_[since].end <= history_[i].begin && !elements.contains(element))
        lost.emplace_back(sent_.at(element), element);
    }
    if (lost.empty()) return;
    const std::string& element = std::min_element(lost.begin(), lost.end())->second;
    const std::size_t since = known_.at(element);
    const Operation& known = history_[since];
    found_.add(std::string{"lost-"} + workload_.add,
               "the final read at " + found_.node(history_[i]) + " lacks " + workload_.noun + " " + shortened(element) +
                   ", which " + found_.node(known) +
                   (known.request.at("type") == "read" ? " returned in a read at " : " acknowledged at ") +
                   found_.time_text(known.end) + (lost.size() == 1 ? "" : ", and " + counted(lost.size() - 1, "other")),
               {since, i});
  }

  const History& history_;
  SetWorkload workload_;
  Contradictions& found_;
  std::map<std::string, std::size_t> sent_;   // by element: the first operation that sent it
  std::map<std::string, std::size_t> known_;  // by element: the first operation whose answer shows that it is there
  std::vector<const Json*> added_ = added_elements(history_);
  // By add: the earliest end of a packed read that has its element.
  std::vector<core::Instant> first_read_ = std::vector(added_.size(), core::Instant::never());
};

}  // namespace

void check_broadcast(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  SetChecker{history, {"broadcast", "message", "messages", "message"}, found}.check();
}

void check_g_set(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  SetChecker{history, {"add", "element", "value", "element"}, found}.check();
}

}  // namespace tools
