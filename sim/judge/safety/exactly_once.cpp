#include "sim/judge/safety/exactly_once.hpp"

#include <algorithm>

#include "sim/judge/facts/load_requests.hpp"

namespace sim {

// Nearly always at the end, or just before it.
ExactlyOnce::Numbers::iterator ExactlyOnce::place_of(Numbers& numbers, std::uint64_t number) {
  if (numbers.empty() || numbers.back().number < number) return numbers.end();
  if (numbers.back().number == number) return numbers.end() - 1;
  return std::ranges::lower_bound(numbers, number, {}, &Decided::number);
}

core::EventId ExactlyOnce::on_first_delivery(const core::Record& record) {
  const core::Event& event = *record.event;
  if (event.client.empty()) return {};
  const Decided decided{event.client_number, record.id.internal() ? core::EventId{} : record.id};
  Numbers& numbers = clients_[event.client];
  const auto first = place_of(numbers, decided.number);
  if (first == numbers.end() || first->number != decided.number) {
    numbers.insert(first, decided);
  } else if (first->event.number == 0) {
    if (decided.event.number == 0) return {};
    if (first->is_called_rejected) report_false_rejection(request_of(event), record.id, record.at);
    *first = decided;
  } else if (decided.event.number != 0) {
    findings_.violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + ", which its client " + event.client +
             " had submitted before as " + names_.of(first->event);
    });
    return first->event;
  }
  return {};
}

void ExactlyOnce::report_false_rejection(core::EventId request, core::EventId copy, core::Instant at) {
  findings_.violated(Invariant::integrity, at, [&] {
    return "the client of " + names_.of(request) + " is told that it is rejected, but its copy " + names_.of(copy) +
           " is in the order";
  });
}

core::EventId ExactlyOnce::on_answer(const core::Record& record) {
  const Told told = told_by(record);
  if (told == Told::uncertain || told == Told::nothing) return {};
  const std::uint32_t client = record.id.client();
  if (client >= of_loads_.size()) of_loads_.resize(client + std::size_t{1});
  if (of_loads_[client] == nullptr) of_loads_[client] = &clients_[load_client_name(client)];
  Numbers& numbers = *of_loads_[client];
  const auto found = place_of(numbers, record.id.number);
  const bool is_decided = found != numbers.end() && found->number == record.id.number;
  if (told == Told::rejected) {
    if (is_decided && found->event.number != 0) report_false_rejection(record.id, found->event, record.at);
    (is_decided ? found : numbers.insert(found, {record.id.number, {}}))->is_called_rejected = true;
    return {};
  }
  if (is_decided && told == Told::repeated) return {};
  if (is_decided && found->event.number != 0) return found->event;
  findings_.violated(Invariant::integrity, record.at, [&] {
    return names_.of(record.node) + " tells the client of " + names_.of(record.id) + " that it is " +
           (told == Told::ordered ? "ordered" : "a repetition") + ", but no copy of it is in the order";
  });
  return {};
}

}  // namespace sim
