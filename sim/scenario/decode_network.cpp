// network: how messages travel.
#include <algorithm>
#include <utility>

#include "sim/scenario/format_network.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

constexpr Duration kLongestLatency = Duration::s(3600);

std::optional<Latency> checked(const yaml::Node& node, const Latency& latency, Context& context) {
  if (latency.a > kLongestLatency || latency.b > kLongestLatency) {
    context.problems.add(node, "latency: longer than 1h");
    return std::nullopt;
  }
  return latency;
}

// What to write for 10, 10..50ms, 1ms..10 or 10-50ms; "": it is none of these.
std::string likely_latency(std::string_view text) {
  const std::size_t dots = text.find(".."), between = std::min(dots, text.find('-'));
  std::string least{text.substr(0, between)};
  std::string most{between == std::string_view::npos ? text : text.substr(between + (between == dots ? 2 : 1))};
  if (least.empty() || most.empty()) return "";
  const std::string& named = is_digit(most.back()) ? least : most;
  const std::string unit = is_digit(named.back()) ? "ms" : named.substr(named.find_last_of("0123456789") + 1);
  for (std::string* end : {&least, &most}) {
    if (is_digit(end->back())) *end += unit;
    if (!parse_duration(*end).value) return "";
  }
  return between == std::string_view::npos ? least : least + ".." + most;
}

// 5ms, or 1ms..10ms
std::optional<Latency> latency_text(const yaml::Node& node, Context& context) {
  const std::string_view text = node.text;
  const std::size_t dots = text.find("..");
  const auto least = parse_duration(text.substr(0, dots));
  const auto most = dots == std::string_view::npos ? least : parse_duration(text.substr(dots + 2));
  if (!least.value || !most.value) {
    const std::string likely = likely_latency(text);
    const std::string advice = quoted(text) + " is no duration or range with units; write " + likely;
    context.problems.add(node, "latency: " + (likely.empty() ? (least.value ? most : least).problem : advice));
    return std::nullopt;
  }
  if (*least.value > *most.value) {
    context.problems.add(node, "latency: the range " + quoted(text) + " runs backwards; write the smaller value first");
    return std::nullopt;
  }
  const bool fixed = dots == std::string_view::npos;
  return checked(
      node, {fixed ? Latency::Shape::fixed : Latency::Shape::uniform, *least.value, fixed ? Duration{} : *most.value},
      context);
}

// [a, b] of {normal: [mean, stddev]} and {lognormal: [median, p99]}
std::optional<Latency> latency_pair(const yaml::Node& node, std::string_view name, Latency::Shape shape,
                                    Context& context) {
  if (!node.list() || node.items.size() != 2) {
    const bool normal = shape == Latency::Shape::normal;
    context.problems.add(
        node, std::string{name} + ": expected two durations, [" + (normal ? "mean, stddev]" : "median, p99]"));
    return std::nullopt;
  }
  const auto a = read(node.items[0], name, parse_duration, context.problems);
  const auto b = read(node.items[1], name, parse_duration, context.problems);
  if (!a || !b) return std::nullopt;
  if (shape == Latency::Shape::lognormal && (*a == Duration{} || *b < *a)) {
    context.problems.add(node, "lognormal: the median must be above 0 and the 99th percentile not below it");
    return std::nullopt;
  }
  return checked(node, {shape, *a, *b}, context);
}

void decode_override(const yaml::Node& item, Context& context) {
  Fields fields(item, "network.links", context.problems);
  LinkOverride link;
  format::changed_link_keys(link, KeyReader{fields, context, Allowed::fixed});
  check_ends(fields, link.from, link.to, context.problems);
  complete_link(fields, std::exchange(link.round_trip, std::nullopt), link.patch, link.both, context);
  fields.finish();
  context.scenario.links.push_back(std::move(link));
}

void check_types(const Fields& fields, const LinkPatch& patch, Context& context) {
  const auto report = [&](const std::string& text) { context.problems.add(fields.value("type"), "type: " + text); };
  if (patch.types.empty()) return;
  if (context.servers) return report("servers send packets, which have no type; leave it out");
  if (context.scenario.transport == TransportModel::tcp)
    return report("with `transport: tcp`, links act on packets, which have no type; leave out one of the two");
  const Words known = built_in_message_types();
  for (const std::string& type : patch.types)
    if (!context.programs && std::ranges::count(known, type) == 0)
      report("unknown type of message " + sim::quoted(type) + hint(type, known));
}

void check_tcp(const yaml::Node& transport, Context& context) {
  constexpr std::size_t kMostNodes = 200;  // as in a live group
  if (context.programs)
    context.problems.add(transport,
                         "transport: tcp is for the built-in nodes; leave it out. A `server` has TCP on its own "
                         "sockets anyway, and a `program` exchanges single messages");
  else if (context.scenario.group.size() > kMostNodes)
    context.problems.add(transport, "transport: tcp connects at most " + std::to_string(kMostNodes) +
                                        " nodes; use fewer, or leave it out");
}

}  // namespace

std::optional<Latency> decode_latency(const yaml::Node& node, Context& context) {
  if (node.scalar()) return latency_text(node, context);
  Fields fields(node, "latency", context.problems);
  const yaml::Node* normal = fields.find("normal");
  const yaml::Node* lognormal = fields.find("lognormal");
  const yaml::Node* exponential = fields.find("exponential");
  fields.finish();
  if ((normal != nullptr) + (lognormal != nullptr) + (exponential != nullptr) != 1) {
    if (node.map()) context.problems.add(node, "latency: expected exactly one of normal, lognormal and exponential");
    return std::nullopt;
  }
  if (normal != nullptr) return latency_pair(*normal, "normal", Latency::Shape::normal, context);
  if (lognormal != nullptr) return latency_pair(*lognormal, "lognormal", Latency::Shape::lognormal, context);
  const auto mean = read(*exponential, "exponential", parse_duration, context.problems);
  return mean ? checked(node, {Latency::Shape::exponential, *mean, {}}, context) : std::nullopt;
}

void need_link_keys(const Fields& fields) {
  const auto is_given = [&](const char* key) { return fields.has(key); };
  if (std::ranges::none_of(format::names_in(format::link_keys, LinkPatch{}), is_given))
    fields.report("changes nothing; give latency, loss, duplicate, reorder or bandwidth");
}

Words built_in_message_types() {
  Words types(core::kMessageNames.begin(), core::kMessageNames.end());
  std::erase(types, name_of(core::MessageType::program));
  return types;
}

void complete_link(const Fields& fields, std::optional<Latency> round_trip, LinkPatch& patch, bool& both,
                   Context& context) {
  check_types(fields, patch, context);
  if (!fields.has("round_trip")) return need_link_keys(fields);
  for (const std::string key : {"latency", "both"})
    if (fields.has(key))
      context.problems.add(fields.key(key), key + ": `round_trip` sets the latency of both directions; keep one");
  if (!round_trip) return;
  patch.latency = {round_trip->shape, round_trip->a / 2, round_trip->b / 2};
  both = true;
}

void decode_network(const yaml::Node& node, Context& context) {
  Fields fields(node, "network", context.problems);
  format::network_keys(context.scenario, KeyReader{fields, context});
  if (context.scenario.transport == TransportModel::tcp) check_tcp(fields.value("transport"), context);
  if (const yaml::Node* regions = fields.find("regions")) decode_regions(*regions, context);
  if (const yaml::Node* standard = fields.find("default")) {
    Fields keys(*standard, "network.default", context.problems);
    format::link_keys(context.scenario.network, KeyReader{keys, context});
    need_link_keys(keys);
    keys.finish();
  }
  if (const yaml::Node* links = fields.list("links")) {
    for (const yaml::Node& item : links->items) decode_override(item, context);
  }
  fields.finish();
}

void need_durable_storage(const Fields& disk, Context& context) {
  if (context.scenario.group.storage != core::Storage::durable)
    disk.report("nodes with 'storage: volatile' use no disk; leave it out");
}

void decode_disk(const yaml::Node& node, Context& context) {
  Fields fields(node, "disk", context.problems);
  if (!fields.has("model")) fields.need("latency");
  format::disk_keys(context.scenario, KeyReader{fields, context});
  fields.finish();
  need_durable_storage(fields, context);
  std::optional<Latency>& latency = context.scenario.disk_latency;
  if (latency == Latency{Latency::Shape::fixed, {}, {}}) latency.reset();
}

}  // namespace sim
