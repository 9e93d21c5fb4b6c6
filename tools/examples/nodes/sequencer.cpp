// Total order by a fixed sequencer, the highest node. A node acknowledges an event once it is on its own disk, so an
// effect can reach the sequencer before its cause. The causal buffer then holds it back. While the sequencer is down or
// cut off, nothing is ordered.
#include <bellwether/node.hpp>
#include <set>

using namespace bellwether;
using Events = std::vector<std::string>;
using Causes = std::map<std::string, Events>;  // by event

// Each node repeats this, which makes up for all losses.
struct Submit {
  std::size_t delivered;
  Causes events;
  BELLWETHER_FIELDS(Submit, delivered, events)
};
struct Order {
  std::size_t after;
  Events events;
  BELLWETHER_FIELDS(Order, after, events)
};

class Sequencer : public Node {
 public:
  void on_start() override {
    load("waiting", waiting_);
    for (std::string event; load(std::to_string(order_.size() + 1), event);) append(event);
    submit();
  }

  void on_timer(int /*timer*/) override { submit(); }

  // The node's previous event is a cause too, so that each client's events keep their order.
  void on_request(const Request& request) override {
    const auto event = request.get<std::string>("event");
    waiting_[event] = request.get<Events>("depends_on");
    if (std::string previous; load("previous", previous)) waiting_[event].push_back(previous);
    save("previous", event);
    save("waiting", waiting_);
    reply(request);
  }

  // At the sequencer.
  void on_message(NodeId from, const Submit& m) {
    for (const auto& [event, causes] : m.events)
      if (!delivered_.contains(event)) held_[event] = causes;
    while (const std::optional<std::string> event = next_ready()) {
      held_.erase(*event);
      append(*event);
      save(std::to_string(order_.size()), *event);
    }
    if (m.delivered < order_.size()) send(from, Order{m.delivered, {order_.begin() + m.delivered, order_.end()}});
  }

  void on_message(NodeId /*from*/, const Order& m) {
    if (m.after != order_.size()) return;
    for (const std::string& event : m.events) append(event);
  }

 private:
  void submit() {
    send(size() - 1, Submit{order_.size(), waiting_});
    set_timer(0, 200ms);
  }

  [[nodiscard]] std::optional<std::string> next_ready() const {
    const auto is_delivered = [&](const std::string& cause) { return delivered_.contains(cause); };
    for (const auto& [event, causes] : held_)
      if (std::ranges::all_of(causes, is_delivered)) return event;
    return std::nullopt;
  }

  void append(const std::string& event) {
    order_.push_back(event);
    delivered_.insert(event);
    waiting_.erase(event);
    deliver(order_.size(), event);
  }

  Causes waiting_;  // this node's events, until it delivers them
  Causes held_;     // the causal buffer
  Events order_;
  std::set<std::string> delivered_;
};

BELLWETHER_NODE(Sequencer, Submit, Order)
