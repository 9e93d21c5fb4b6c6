// Rules about all nodes of a run. Nodes report facts, and one object of your class judges them.
//
// A monitor runs in a shared object. In a program, reports do nothing. The manual's page is monitors.md.
#pragma once

#include <bellwether/node.hpp>

// Once, outside any namespace: your class, and each type of fact.
#define BELLWETHER_MONITOR(...)                                                                             \
  extern "C" [[gnu::visibility("default")]] const ::bellwether::abi::MonitorEntry* bellwether_monitor_1() { \
    asm volatile("" : : "r"("bellwether::Monitor is defined"));                                             \
    return &::bellwether::detail::MonitorDriver<__VA_ARGS__>::kEntry;                                       \
  }

namespace bellwether {
namespace abi {

struct MonitorEntry {
  Entry entry;  // it has no timers
  bool judges_end;
};

}  // namespace abi

namespace detail {

struct Reporter {
  static void emit(Node& node, const abi::Item& item) { node.emit(item); }
};

template <class Own, class... Facts>
struct MonitorDriver;

}  // namespace detail

// In a handler of a node, as in report(*this, Leads{term}). No fault can lose or delay a fact.
template <class Fact>
void report(Node& node, const Fact& fact) {
  static_assert(detail::Struct<Fact>, "a fact needs BELLWETHER_FIELDS");
  detail::Reporter::emit(node, {abi::Kind::fact, detail::encoded(fact), Fact::kBellwetherType});
}

// There is one for each run. It outlives the crashes of the nodes, and cannot act on them.
class Monitor {
 public:
  using Time = Node::Time;
  virtual ~Monitor() = default;

  // The handlers. Add one for each type of fact, too: void on_fact(NodeId from, const Leads& fact).
  virtual void on_start(NodeId /*node*/) {}  // also after a crash
  virtual void on_crash(NodeId /*node*/) {}
  // `calm`: for so long, no fault has been in force and all nodes have been up.
  virtual void on_end(Time /*calm*/) {}

  // All that follows is for handlers, not for the constructor.
  [[nodiscard]] int size() const { return static_cast<int>(running().names.size()); }
  [[nodiscard]] const std::string& name_of(NodeId id) const { return running().names.at(static_cast<std::size_t>(id)); }
  [[nodiscard]] const std::vector<std::string>& arguments() const { return running().arguments; }
  [[nodiscard]] Time now() const { return running().now; }  // since the run began; no fault of a clock changes it

  // If the condition is false, this handler ends and the run fails. The details are texts and values, as for log().
  void require(bool holds, std::string_view rule, const auto&... details) {
    count(rule);
    if (holds) return;
    Breach breach{std::string{rule}, ""};
    (breach.details.append(detail::shown(details)), ...);
    throw breach;
  }

 private:
  template <class, class...>
  friend struct detail::MonitorDriver;

  struct Breach {
    std::string rule, details;
  };
  struct Running {
    Time now{};
    std::vector<std::string> names, arguments;
    std::map<std::string, std::uint64_t, std::less<>> required;  // how often, by rule
  };

  [[nodiscard]] Running& running() const {
    Node::require(running_ != nullptr, "a monitor begins its work in on_start(), not in its constructor");
    return *running_;
  }
  void count(std::string_view rule) {
    auto& required = running().required;
    const auto known = required.find(rule);
    ++(known != required.end() ? known->second : required[std::string{rule}]);
  }

  Running* running_ = nullptr;
};

namespace detail {

// Turns the inputs of the simulator into calls of the handlers.
template <class Own, class... Facts>
struct MonitorDriver {
  abi::Emit* emit;
  void* host;
  Monitor::Running state{};
  std::optional<Own> own{};

  void step(std::int64_t now, const abi::Item& input) {
    state.now = Monitor::Time{now};
    if (input.kind == abi::Kind::end) tell_rules();
    try {
      take(input);
    } catch (const Monitor::Breach& breach) {
      tell({abi::Kind::breach, breach.details, breach.rule});
    } catch (const std::exception& error) {
      tell({abi::Kind::failure, std::string_view{error.what()}});
    } catch (...) {
      tell({abi::Kind::failure, std::string_view{"it has thrown something that is no std::exception"}});
    }
    if (input.kind == abi::Kind::end) tell_rules(/*at_end=*/true);
  }

  void take(const abi::Item& input) {
    if (input.kind == abi::Kind::argument) state.arguments.push_back(input.text.copy());
    if (input.kind == abi::Kind::node) state.names.push_back(input.text.copy());
    if (input.kind == abi::Kind::start) monitor().on_start(input.peer);
    if (input.kind == abi::Kind::crash) monitor().on_crash(input.peer);
    if (input.kind == abi::Kind::end) monitor().on_end(Reader{input.text.view()}.value<Monitor::Time>());
    if (input.kind == abi::Kind::fact && !(on_fact<Facts>(input) || ...))
      throw std::invalid_argument(input.name.copy() + " has no handler; add this type to BELLWETHER_MONITOR");
  }

  template <class Fact>
  bool on_fact(const abi::Item& input) {
    if (input.name.view() != Fact::kBellwetherType) return false;
    static_cast<Own&>(monitor()).on_fact(input.peer, Reader{input.text.view()}.value<Fact>());
    return true;
  }

  Monitor& monitor() {
    if (!own) static_cast<Monitor&>(own.emplace()).running_ = &state;
    return *own;
  }

  void tell_rules(bool at_end = false) {
    for (const auto& [rule, count] : std::exchange(state.required, {}))
      tell({abi::Kind::rule, encoded(count), rule, at_end ? 1 : 0});
  }
  void tell(const abi::Item& output) const { emit(host, &output); }

  static constexpr abi::MonitorEntry kEntry{{[](std::uint64_t /*seed*/, abi::Emit* to_host, void* its_host) -> void* {
                                               return new MonitorDriver{to_host, its_host};
                                             },
                                             [](void* self, std::int64_t now, const abi::Item* input) {
                                               static_cast<MonitorDriver*>(self)->step(now, *input);
                                               return abi::kNever;
                                             },
                                             [](void* self) { delete static_cast<MonitorDriver*>(self); }},
                                            !std::is_same_v<decltype(&Own::on_end), decltype(&Monitor::on_end)>};
};

}  // namespace detail
}  // namespace bellwether
