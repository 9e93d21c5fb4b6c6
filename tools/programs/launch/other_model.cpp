#include "tools/programs/launch/other_model.hpp"

#include "sim/scenario/node_traits.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {

std::optional<std::string> advice_on_model(const sim::Scenario& scenario, std::uint64_t seed) {
  if (!node_traits(scenario).make_calls || scenario.disk_model != sim::DiskModel::posix || !can_lose_writes(scenario))
    return std::nullopt;
  sim::Scenario other = without_options(scenario);
  other.disk_model = sim::DiskModel::ext4;
  if (sim::try_out(other, seed)) return std::nullopt;
  return "only under the disk model posix: this failure goes away with what ext4 and XFS keep. If you use these, add " +
         std::string{scenario.disk_latency ? "the model, as in" : "the line"} + " `disk: {model: ext4}`";
}

}  // namespace tools
