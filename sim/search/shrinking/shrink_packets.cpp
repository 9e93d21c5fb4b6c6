// For programs and servers: replaces rates of loss and duplication by the few messages that the failure needs.
#include <map>
#include <set>

#include "sim/scenario/faults.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

// What the network has lost or duplicated. `at` is the time of a loss, too.
class DrawnFates final : public core::RecordSink {
 public:
  void on(const core::Record& record) override {
    if (!core::is_about_message(record.kind) || record.more == nullptr) return;
    if (record.kind == core::Kind::send) {
      const core::Link link{record.node, record.peer};
      const std::string type{type_of_message(record)};
      sent_[record.number] = {
          .link = link, .type = core::MessageType::program, .nth = ++counts_[{link, type}], .at = {}, .called = type};
      return;
    }
    const bool copy = record.kind == core::Kind::recv && !arrived_.insert(record.number).second;
    if ((!copy && record.more->text != "lost") || !sent_.contains(record.number)) return;
    MessageFate& fate = all.emplace_back(sent_.at(record.number));
    fate.what = copy ? MessageFate::What::copy : MessageFate::What::drop;
    fate.at = record.at - core::Instant{};
  }

  std::vector<MessageFate> all;

 private:
  std::map<std::pair<core::Link, std::string>, std::uint64_t> counts_;
  std::map<std::uint64_t, MessageFate> sent_;
  std::set<std::uint64_t> arrived_;
};

// False: it had none.
bool clear_rates(Scenario& scenario) {
  bool any = scenario.network.loss_ppm > 0 || scenario.network.duplicate_ppm > 0;
  scenario.network.loss_ppm = scenario.network.duplicate_ppm = 0;
  const auto clear = [&](LinkPatch& patch) {
    for (std::optional<std::uint32_t>* rate : {&patch.loss_ppm, &patch.duplicate_ppm}) {
      any = any || *rate > 0U;
      if (*rate) *rate = 0;
    }
  };
  for (LinkOverride& link : scenario.links) clear(link.patch);
  for (Fault& fault : scenario.faults)
    if (LinkPatch* patch = patch_of(fault.action)) clear(*patch);
  return any;
}

}  // namespace

bool name_messages(ShrinkSearch& search) {
  constexpr std::size_t kTriedAlone = 8, kMost = 200;
  Scenario exact = search.best();
  if (!clear_rates(exact) || search.over()) return false;
  search.begin("single messages");
  DrawnFates fates;
  const std::array<core::RecordSink*, 1> sinks{&fates};
  const std::optional<Failure> failure = try_out(search.best(), search.best().seed, nullptr, sinks);
  std::erase_if(fates.all, [&](const MessageFate& fate) { return !failure || fate.at.ns > failure->at.ns; });
  for (MessageFate& fate : fates.all)
    if (fate.what == MessageFate::What::drop) fate.at = {};
  for (std::size_t i = 1; i <= std::min(kTriedAlone, fates.all.size()); ++i) {
    exact.messages = {fates.all[fates.all.size() - i]};
    if (search.adopt_equal(exact)) return true;
  }
  exact.messages = fates.all;
  return fates.all.size() <= kMost && search.adopt_equal(exact);
}

}  // namespace sim
