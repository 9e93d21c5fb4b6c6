// faults, `when`: the record that a fault waits for.
#include <algorithm>

#include "core/group/voters.hpp"
#include "core/order/client_table.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

using core::Kind;

// The types that records of this kind can have. Applications choose the types of their own events, which have a dot, as
// in `kv.put`; they are not listed.
Words types_of(Kind kind) {
  Words words;
  if (core::is_about_message(kind))
    for (std::size_t i = 0; i < core::kMessageTypes; ++i)
      words.emplace_back(name_of(static_cast<core::MessageType>(i)));
  if (kind == Kind::call) words.assign(format::kDiskCalls.begin(), format::kDiskCalls.end());
  if (kind == Kind::submit || kind == Kind::deliver) words.emplace_back("message");
  if (kind == Kind::deliver)
    words.insert(words.end(), {std::string{core::kEpochStarted}, std::string{core::kRejected}});
  if (kind == Kind::deliver || kind == Kind::order) words.emplace_back(core::kVotersChanged);
  return words;
}

bool takes_dots(Kind kind) {
  return kind == Kind::submit || kind == Kind::deliver;
}

void check_type(const Fields& record, const When& when, Problems& problems) {
  const Words known = types_of(when.kind);
  const std::string kind = "`" + std::string{name_of(when.kind)} + "` records";
  if (known.empty()) {
    problems.add(record.key("type"), "type: " + kind + " have no type; leave it out, or wait for submit or deliver");
  } else if (std::find(known.begin(), known.end(), when.type) == known.end() &&
             !(takes_dots(when.kind) && when.type.find('.') != std::string::npos)) {
    problems.add(record.value("type"),
                 "type: " + kind + " are never of the type " + quoted(when.type) + hint(when.type, known));
  }
}

void decode_call(Fields& record, When& when, Context& context) {
  format::call_keys(when.type, KeyReader{record, context});
  if (record.has("call")) {
    when.kind = Kind::call;
    for (const std::string key : {"kind", "type"})
      if (record.has(key))
        context.problems.add(record.key(key), "only one of call and " + key + " can be given; keep one");
    if (!context.programs)
      context.problems.add(record.key("call"),
                           "call: built-in nodes have no files; wait for a record, as in {kind: commit}");
  }
  if (when.kind == Kind::call && when.type == "any") when.type.clear();
  if (record.has("bytes") && !core::is_about_message(when.kind))
    context.problems.add(record.key("bytes"), "'bytes' goes with the kinds send, recv and drop; leave it out");
  if (when.kind != Kind::call && record.has("file"))
    context.problems.add(record.key("file"), "'file' goes with 'call', which is not given");
}

}  // namespace

bool belongs_to_node(Kind kind) {
  return kind != Kind::fault && kind != Kind::heal && kind != Kind::violation;
}

std::optional<When> decode_when(const yaml::Node& node, Context& context) {
  constexpr Kind unknown{core::kKinds};
  When when{.kind = unknown, .plus = {}};
  Fields record(node, "when", context.problems);
  if (!record.has("call") && !record.has("log")) record.need("kind");
  format::record_keys(when, KeyReader{record, context});
  decode_call(record, when, context);
  if (record.has("log")) {
    if (when.kind != unknown && when.kind != Kind::log)
      context.problems.add(record.key("log"), "only one of log, call and kind can be given; keep one");
    if (!context.programs)
      context.problems.add(record.key("log"),
                           "log: built-in nodes print nothing; wait for a record, as in {kind: commit}");
    when.kind = Kind::log;
  }
  record.finish();
  if (when.kind == unknown) return std::nullopt;
  if (record.has("node") && !belongs_to_node(when.kind))
    context.problems.add(record.key("node"),
                         "node: `" + std::string{name_of(when.kind)} + "` records belong to no node; leave it out");
  const bool has_body = core::is_about_message(when.kind) || when.kind == Kind::request || when.kind == Kind::answer;
  const bool of_program = context.programs && has_body;  // programs choose the types
  if (!when.type.empty() && !of_program) check_type(record, when, context.problems);
  return when;
}

}  // namespace sim
