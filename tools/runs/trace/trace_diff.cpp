#include "tools/runs/trace/trace_diff.hpp"

#include <algorithm>
#include <array>

#include "core/trace/kind.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

constexpr std::size_t kBefore = 4, kAfter = 3;

bool is_for_display(const std::string& field) {
  return std::ranges::count(kFieldsForDisplay, field) > 0;
}

// In the order of `a`, then the fields that only `b` has.
std::vector<std::string> names_that_differ(const Json& a, const Json& b) {
  std::vector<std::string> out;
  for (const auto& [name, value] : a.items())
    if (!b.contains(name) || !same_json(value, b[name])) out.push_back(name);
  for (const auto& [name, value] : b.items())
    if (!a.contains(name)) out.push_back(name);
  return out;
}

bool is_same_record(const TraceReader& a, const TraceReader& b) {
  if (a.text() == b.text()) return true;
  const std::optional<Json> one = a.record(), other = b.record();
  return one && other && differing_fields(*one, *other).empty();
}

bool is_derived(const TraceReader& trace) {
  const std::optional<Json> record = trace.record();
  const std::optional<core::Kind> kind = record ? core::kind_named((*record)["kind"].text()) : std::nullopt;
  return kind && is_derived(*kind);
}

Json without_derived(Json counts) {
  for (const core::KindInfo& kind : core::kKindInfos)
    if (counts.is_object() && (kind.flags & core::KindInfo::kDerived) != 0) counts.erase(kind.name);
  return counts;
}

constexpr std::string_view kRegions = "/config/network/regions/";

// Older traces lack the regions of their scenario. These are only names: the header has their nodes wherever they act.
bool has_regions(const Json& flat_header) {
  for (const auto& [name, value] : flat_header.items())
    if (name.starts_with(kRegions)) return true;
  return false;
}

std::vector<HeaderField> compare_headers(const TraceReader& a, const TraceReader& b) {
  if (a.text() == b.text()) return {};
  const Json one = a.header().flatten(), other = b.header().flatten();
  const bool compares_regions = has_regions(one) && has_regions(other);
  std::vector<HeaderField> out;
  for (const std::string& name : names_that_differ(one, other)) {
    if (name.starts_with(kRegions) && !compares_regions) continue;
    std::string path = name.substr(1);
    std::replace(path.begin(), path.end(), '/', '.');
    if (!is_for_display(path)) out.push_back({path, one.value(name, Json()), other.value(name, Json())});
  }
  return out;
}

// The last few lines that both traces share. They are kept as text, since few are ever parsed.
class Recent {
 public:
  void add(const std::string& text) { lines_[count_++ % kBefore] = text; }
  [[nodiscard]] std::size_t count() const { return count_; }
  [[nodiscard]] std::vector<Json> records(const TraceReader& trace) const {
    std::vector<Json> out;
    for (std::size_t i = count_ - std::min(count_, kBefore); i < count_; ++i)
      if (auto record = trace.record_in(lines_[i % kBefore], i + kFirstLine)) out.push_back(std::move(*record));
    return out;
  }

 private:
  static constexpr std::size_t kFirstLine = 2;  // the header is line 1

  std::array<std::string, kBefore> lines_;
  std::size_t count_ = 0;
};

// From the current line of `trace` on, or from the end of the file.
Divergence divergence(TraceReader& trace, bool has_line) {
  Divergence out;
  if (!has_line) return out;
  out.record = trace.record();
  out.torn = !out.record;
  while (out.after.size() < kAfter && trace.next()) {
    std::optional<Json> record = trace.record();
    if (!record) break;
    out.after.push_back(std::move(*record));
  }
  return out;
}

}  // namespace

std::vector<std::string> differing_fields(const Json& a, const Json& b) {
  std::vector<std::string> out = names_that_differ(a, b);
  std::erase_if(out, is_for_display);
  if (a.contains("counts") && b.contains("counts") &&
      same_json(without_derived(a["counts"]), without_derived(b["counts"])))
    std::erase(out, "counts");
  return out;
}

TraceDiff compare(TraceReader& a, TraceReader& b) {
  TraceDiff out;
  out.header = compare_headers(a, b);
  Recent same;
  bool in_a = a.next(), in_b = b.next();
  while (in_a && in_b) {
    const bool are_same = is_same_record(a, b);
    const bool skips_a = are_same || is_derived(a), skips_b = are_same || is_derived(b);
    if (!are_same && skips_a == skips_b) break;
    if (are_same) same.add(a.text());
    if (skips_a) in_a = a.next();
    if (skips_b) in_b = b.next();
  }
  out.records = same.count();
  if (in_a || in_b) {
    out.line = (in_a ? a : b).line();
    out.before = same.records(a);
    out.a = divergence(a, in_a);
    out.b = divergence(b, in_b);
    return out;
  }
  const std::optional<Json> last = a.record();
  const bool whole = last && (*last)["kind"] == "end";
  if (whole) out.digest = last->value("digest", "");
  if (whole || !last) --out.records;
  return out;
}

}  // namespace tools
