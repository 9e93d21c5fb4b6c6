#include "sim/programs/clients/agreed_values.hpp"

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

constexpr std::size_t kShown = 100;  // characters of a value

std::string delivers(const std::string& value, core::Seq seq) {
  return "delivers '" + value + "' at number " + std::to_string(seq);
}

}  // namespace

std::string logged_text(const Delivery& delivery) {
  return delivers(cut(delivery.event, kShown), delivery.seq);
}

void AgreedValues::on_delivery(core::Instant now, core::Member node, const Delivery& delivery,
                               std::vector<sim::Outside::Fact>& out) {
  ++judged_;
  out.push_back({.record = {.kind = core::Kind::log, .node = node, .seq = delivery.seq},
                 .more = {.text = logged_text(delivery)}});
  const First& first = first_.try_emplace(delivery.seq, First{delivery.event, node, now}).first->second;
  if (first.value == delivery.event || violated_) return;
  violated_ = true;
  const auto [own, other] = excerpts(delivery.event, first.value, kShown);
  out.push_back({.record = {.kind = core::Kind::violation, .node = node},
                 .more = {.text = kAgreement,
                          .detail = names_[node] + " " + delivers(own, delivery.seq) + ", where " + names_[first.node] +
                                    " delivered '" + other + "' at " + sim::in_seconds(first.at)}});
}

}  // namespace tools
