#include "core/apps/key_value/key_value.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/app/applications.hpp"
#include "core/app/payload.hpp"
#include "core/event/hash.hpp"

namespace core {
namespace {

std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    if (end > 0) words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

// How many words the payload of such an event has; 0: it is not an event of this application.
std::size_t words_in(std::string_view type) {
  return type == "kv.put" ? 2 : type == "kv.get" ? 1 : type == "kv.cas" ? 3 : 0;
}

}  // namespace

// This must be a pure function of the state and the event: no clock, no random number, nothing of this node alone.
// Otherwise the nodes come to hold different values.
void KeyValueStore::apply(const Event& event, AppOutput& out) {
  const std::size_t expected = words_in(event.type);
  if (expected == 0) return;
  const std::vector<std::string> words = words_of(event.payload);
  if (words.size() != expected) return;  // clients can submit anything: what is not valid changes nothing, at any node
  const std::string& key = words[0];
  std::string result;
  if (event.type == "kv.put") {
    values_[key] = words[1];
  } else if (event.type == "kv.cas") {
    if (value_of(key) == words[1])
      values_[key] = words[2];
    else
      result = ", not " + words[1];
  }
  // The result, for the trace: "kv.cas x 1 2" gives "x = 2"; or "x = 7, not 1", and x is still 7.
  result = key + " = " + value_of(key) + result;
  out.facts.push_back({Kind::application, Details{.text = event.type + " " + event.payload, .detail = result}});
}

// A snapshot replaces the beginning of the log. A node that restarts or has fallen far behind gets the state from these
// bytes, and then only the events that came after them.
std::string KeyValueStore::save() const {
  return bytes_of(values_);
}

bool KeyValueStore::restore(std::string_view bytes) {
  auto values = value_in<std::map<std::string, std::string>>(bytes);
  if (values) values_ = std::move(*values);
  return values.has_value();
}

void KeyValueStore::hash(Hasher& out) const {
  core::hash(out, values_);
}

std::string KeyValueStore::value_of(const std::string& key) const {
  const auto found = values_.find(key);
  return found == values_.end() ? "none" : found->second;
}

std::optional<Submission> key_value_event(std::string_view operation) {
  const std::size_t end = std::min(operation.find(' '), operation.size());
  Submission event{.depends_on = {},
                   .type = "kv." + std::string(operation.substr(0, end)),
                   .payload = std::string(operation.substr(end))};
  const std::size_t words = words_of(event.payload).size();
  if (words == 0 || words != words_in(event.type)) return std::nullopt;
  event.payload.erase(0, 1);  // the space
  return event;
}

void KeyValuePlan::add_to(Applications& apps, const Config& /*config*/, Member /*self*/) const {
  if (on) apps.add(std::make_unique<KeyValueStore>());
}

}  // namespace core
