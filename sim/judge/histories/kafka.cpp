// Checks `kafka`, each key by itself:
//  - an offset has one message only, and that was sent; a message that was sent once has one offset;
//  - a poll begins at the offset that was asked for, or later, its offsets ascend, and it leaves out no message that is
//    known to be at an offset between. A consumer continues after what it got, so it would never get that message;
//  - a final poll that has nothing leaves out no acknowledged message, unless another poll returned it: there is no
//    limit to the time until each node has it;
//  - the offsets that a client gets for its messages ascend.
// Offsets may have gaps, and a message may take its time until polls return it. The final polls begin at 0.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

namespace {

using Offset = std::int64_t;

struct LogMessage {
  std::string text;
  std::size_t source = 0;  // the operation that was answered with it first
  bool acknowledged = false;
  bool polled = false;
};

class LogChecker {
 public:
  LogChecker(const History& history, Contradictions& found) : history_{history}, found_{found} {}

  void check() {
    for_each("send", [&](std::size_t i) { on_send(i); });
    for_each("poll", [&](std::size_t i) { on_poll(i); });
    for (const auto& [key, log] : logs_) check_duplicates(key, log);
    for_each("poll", [&](std::size_t i) { check_poll(i); });
  }

 private:
  using Log = std::map<Offset, LogMessage>;

  void for_each(const char* type, auto&& use) {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].request.at("type") == type) use(i);
    }
  }
  [[nodiscard]] bool answered(std::size_t i) const { return history_[i].result == Operation::Result::ok; }
  // "n1 answered a poll of key 3 at 2.310 s"
  [[nodiscard]] std::string poll_text(std::size_t i, const std::string& key) const {
    return found_.node(history_[i]) + " answered a poll of key " + key + " at " + found_.time_text(history_[i].end);
  }

  void on_send(std::size_t i) {
    const Json& request = history_[i].request;
    const std::string key = key_text(request.at("key")), text = canonical(request.at("msg"));
    ++sent_[key][text];
    if (!answered(i)) return;
    add(key, offset_of(i), {text, i, true, false});
    check_sent_after(i, key);
  }

  [[nodiscard]] Offset offset_of(std::size_t send) const { return history_[send].answer.at("offset").get<Offset>(); }

  // A client sends one message after the other.
  void check_sent_after(std::size_t i, const std::string& key) {
    const auto [newest, is_first] = newest_sends_.try_emplace({history_[i].client, key}, i);
    const std::size_t before = std::exchange(newest->second, i);
    if (is_first || offset_of(before) <= offset_of(i)) return;
    found_.add("offsets-not-ascending",
               found_.node(history_[i]) + " gave a message of key " + key + " offset " + std::to_string(offset_of(i)) +
                   " at " + found_.time_text(history_[i].end) +
                   ", though the message that the same client had sent before has " + "offset " +
                   std::to_string(offset_of(before)),
               {before, i});
  }

  void on_poll(std::size_t i) {
    if (!answered(i)) return;
    for (const auto& [key, messages] : history_[i].answer.at("msgs").items()) {
      for (const Json& each : messages) {
        const std::string text = canonical(each[1]);
        add(key, each[0].get<Offset>(), {text, i, false, true});
        if (!sent_[key].contains(text))
          found_.add("unsent-message", poll_text(i, key) + " with " + shortened(text) + ", which nobody had sent", {i});
      }
    }
  }

  void add(const std::string& key, Offset offset, const LogMessage& message) {
    const auto [known, is_new] = logs_[key].try_emplace(offset, message);
    if (is_new) return;
    LogMessage& first = known->second;
    if (first.text == message.text) {
      first.polled = first.polled || message.polled;
      return;
    }
    found_.add("two-messages-at-one-offset",
               "offset " + std::to_string(offset) + " of key " + key + " has two messages: " + shortened(first.text) +
                   " as " + found_.node(history_[first.source]) + " answered at " +
                   found_.time_text(history_[first.source].end) + ", and " + shortened(message.text) + " as " +
                   found_.node(history_[message.source]) + " answered at " +
                   found_.time_text(history_[message.source].end),
               {first.source, message.source});
  }

  void check_duplicates(const std::string& key, const Log& log) {
    std::map<std::string_view, std::vector<Offset>> offsets;  // by message
    for (const auto& [offset, message] : log) offsets[message.text].push_back(offset);
    for (const auto& [text, places] : offsets) {
      const std::size_t sent = sent_[key][std::string{text}];
      if (sent > 0 && places.size() > sent) report_duplicate(key, log, places[0], places[sent]);
    }
  }

  void report_duplicate(const std::string& key, const Log& log, Offset first, Offset second) {
    const LogMessage &one = log.at(first), &other = log.at(second);
    const auto place = [&](Offset offset, const LogMessage& message) {
      const Operation& source = history_[message.source];
      return std::to_string(offset) + ", as " + found_.node(source) + " answered at " + found_.time_text(source.end);
    };
    found_.add("duplicate-element",
               "message " + shortened(one.text) + " of key " + key + " has two offsets: " + place(first, one) +
                   ", and " + place(second, other),
               {one.source, other.source});
  }

  void check_poll(std::size_t i) {
    if (!answered(i)) return;
    const Json& asked = history_[i].request.at("offsets");
    const Json& answer = history_[i].answer.at("msgs");
    for (const auto& [key, from] : asked.items()) {
      const auto messages = answer.find(key);
      if (messages != answer.end() && !messages->empty()) {
        check_offsets(i, key, from.get<Offset>(), *messages);
      } else if (history_[i].last) {
        check_end(i, key, from.get<Offset>());
      }
    }
  }

  void check_offsets(std::size_t i, const std::string& key, Offset next, const Json& messages) {
    const Offset first = next;
    for (const Json& each : messages) {
      const Offset offset = each[0].get<Offset>();
      if (offset < next) {
        const std::string why = next == first ? "though it was asked to begin at " + std::to_string(first)
                                              : "after offset " + std::to_string(next - 1);
        found_.add("offsets-not-ascending", poll_text(i, key) + " with offset " + std::to_string(offset) + " " + why,
                   {i});
        return;
      }
      const Log& log = logs_[key];
      const auto skipped = log.lower_bound(next);
      if (skipped->first < offset) return report_skipped(i, key, *skipped, offset);
      next = offset + 1;
    }
  }

  void report_skipped(std::size_t i, const std::string& key, const Log::value_type& skipped, Offset after) {
    const auto& [offset, message] = skipped;
    const Operation& source = history_[message.source];
    if (!message.polled && !lost_.insert({key, offset}).second) return;
    const std::string known = ", though " + shortened(message.text) + " has offset " + std::to_string(offset) +
                              ", as " + found_.node(source) + " answered at " + found_.time_text(source.end);
    found_.add(message.polled ? "skipped-offset" : "lost-write",
               poll_text(i, key) + " with offset " + std::to_string(after) + " and skipped " + std::to_string(offset) +
                   known + (message.polled ? "" : "; no poll ever returned it"),
               {message.source, i});
  }

  void check_end(std::size_t i, const std::string& key, Offset from) {
    const Log& log = logs_[key];
    for (auto missing = log.lower_bound(from); missing != log.end(); ++missing) {
      const auto& [offset, message] = *missing;
      if (!message.acknowledged || message.polled || history_[message.source].end > history_[i].begin) continue;
      if (!lost_.insert({key, offset}).second) continue;
      found_.add("lost-write",
                 "the final poll of key " + key + " at " + found_.node(history_[i]) + " had nothing from offset " +
                     std::to_string(from) + " on, though " + found_.node(history_[message.source]) + " acknowledged " +
                     shortened(message.text) + " with offset " + std::to_string(offset) + " at " +
                     found_.time_text(history_[message.source].end),
                 {message.source, i});
    }
  }

  const History& history_;
  Contradictions& found_;
  std::map<std::string, Log> logs_;                                 // by key
  std::map<std::string, std::map<std::string, std::size_t>> sent_;  // by key: how often each message was sent
  std::map<std::pair<std::uint32_t, std::string>, std::size_t> newest_sends_;  // answered, by client and key
  std::set<std::pair<std::string, Offset>> lost_;                              // reported
};

}  // namespace

void check_kafka(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  LogChecker{history, found}.check();
  check_committed_offsets(history, found);
}

}  // namespace tools
