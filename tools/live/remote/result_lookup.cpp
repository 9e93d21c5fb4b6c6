#include "tools/live/remote/result_lookup.hpp"

#include "core/json/json.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {

net::Json ResultLookup::find(const net::Json& request, const NodeList::Endpoint& lacking) {
  tried_.insert(lacking);
  return ask_in_turn(request);
}

net::Json ResultLookup::read_again(const net::Json& request) {
  if (socket_.open()) tried_.clear();  // that node has answered, though it may have closed the connection since
  return ask_in_turn(request);
}

net::Json ResultLookup::ask_in_turn(const net::Json& request) {
  while (!interrupted() && (socket_.open() || connect_to_next())) {
    net::Json answer = socket_.ask(request, timeout_);
    if (!answer.value("result", net::Json()).is_null()) return answer;
    socket_.close();
  }
  return nullptr;
}

void ResultLookup::reset() {
  tried_.clear();
  if (socket_.open()) socket_.close();
}

// Any other group would take the repetition for a new event.
bool ResultLookup::connect_to_next() {
  for (const NodeList::Endpoint& node : nodes_.all()) {
    const bool is_new = tried_.insert(node).second;
    if (!is_new || !socket_.connect(node)) continue;
    const net::Json status = socket_.ask({{"type", "STATUS"}});
    if (nodes_.is_of_same_group(status)) return true;
    socket_.close();
  }
  return false;
}

}  // namespace tools
