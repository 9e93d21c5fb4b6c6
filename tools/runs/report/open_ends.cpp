#include "tools/runs/report/open_ends.hpp"

#include "sim/judge/verdict/names.hpp"

namespace tools {

std::string to_the_end(core::Instant from) {
  return "from " + sim::in_seconds(from) + " to the end";
}

std::optional<sim::Span> open_gap(const sim::Judgement& judgement) {
  if (judgement.leaderless.empty() || judgement.leaderless.back().to != judgement.ended) return std::nullopt;
  const sim::Span& gap = judgement.leaderless.back();
  const bool is_brief = gap.length() <= core::Duration::s(1) && gap.length() < judgement.longest_later;
  return is_brief ? std::nullopt : std::optional{gap};
}

}  // namespace tools
