// workload: events at a steady rate, and the other kinds of items.
#include "sim/scenario/default_clients.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

void decode_submit(Fields& fields, Context& context) {
  SubmitLoad load;
  load.stop = kNoStop;
  format::submit_keys(load, KeyReader{fields, context});
  decode_stop(fields, load, context);
  if (!fields.has("clients") && context.clients_by_default) load.clients = default_clients(load, context.scenario);
  if (fields.has("patience") && load.clients == 0)
    context.problems.add(fields.key("patience"), "patience: this load has no clients; give `clients`, or leave it out");
  context.scenario.workload.push_back(std::move(load));
}

void decode_item(const yaml::Node& item, Context& context) {
  Fields fields(item, "workload", context.problems);
  if (fields.has("test")) return decode_test(fields, context);
  if (fields.has("join") || fields.has("leave")) return decode_membership(fields, context);
  if (fields.has("event")) return decode_event(fields, context);
  if (fields.has("request")) return decode_request(fields, context);
  if (fields.has("lights") || fields.has("dispatch")) {
    if (const yaml::Node* lights = fields.find("lights")) decode_lights(*lights, context);
    if (const yaml::Node* dispatch = fields.find("dispatch")) decode_dispatch(*dispatch, context);
    return fields.finish();
  }
  if (!fields.has("submit")) {
    fields.report("what to do is missing; give submit, event, dispatch, lights, join, leave, test or request");
    // The keys of all kinds of items are known, so that only keys that no item has are reported as well.
    const auto know = [&](const char* key, const auto&, const auto&, const format::About&) { fields.find(key); };
    format::event_keys(PlannedEvent{}, know);
    format::test_keys(TestLoad{}, know);
    format::request_keys(PlannedEvent{}, know);
    for (const char* key : {"after", "dispatch", "lights", "join", "leave"}) fields.find(key);
  }
  decode_submit(fields, context);
  fields.finish();
}

}  // namespace

void decode_workload(const yaml::Node& list, Context& context) {
  for (const yaml::Node& item : list.items) {
    decode_item(item, context);
    context.items.note(item, context.scenario);
  }
}

}  // namespace sim
