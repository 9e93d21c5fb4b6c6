// observe: patterns for the output of programs and servers.
#include "sim/scenario/format_servers.hpp"
#include "sim/scenario/key_reader.hpp"
#include "sim/scenario/parts.hpp"

namespace sim {
namespace {

void decode_exclusive(const yaml::Node& map, Observe& observe, Context& context) {
  if (!map.map())
    context.problems.add(
        map, "exclusive: expected states, as in {green: {from: GREEN, until: RED}}, not " + kind_in_words(map));
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    Observe::Exclusive& state = observe.exclusive.emplace_back();
    state.name = map.keys[i].text;
    Fields fields(map.items[i], "observe.exclusive." + state.name, context.problems);
    format::kExclusiveKeys(state, KeyReader{fields, context});
    fields.finish();
  }
}

}  // namespace

void decode_observe(const yaml::Node& node, Context& context) {
  Observe& observe = context.scenario.observe;
  Fields fields(node, "observe", context.problems);
  format::kObserveKeys(observe, KeyReader{fields, context});
  if (const yaml::Node* exclusive = fields.find("exclusive")) decode_exclusive(*exclusive, observe, context);
  fields.finish();
  if (!observe.follower.empty() && observe.leader.empty())
    context.problems.add(fields.key("follower"), "follower: this ends a leadership; add a pattern for `leader`");
  if (!observe.trust.empty() && observe.suspect.empty())
    context.problems.add(fields.key("trust"), "trust: this ends a suspicion; add a pattern for `suspect`");
  if (!observe.deliver.empty() && context.scenario.test && judges_order(*context.scenario.test))
    context.problems.add(
        fields.key("deliver"),
        "deliver: in the test total-order, `program` reports the deliveries; leave one of the two out");
  if (!context.programs)
    return fields.report("this is for programs and servers; add `program` or `server`, or leave it out");
  for (const std::string key : {"ready", "files"})
    if (!context.scenario.servers && fields.has(key))
      context.problems.add(fields.key(key), key + ": this is for servers; add `server`, or leave it out");
}

}  // namespace sim
