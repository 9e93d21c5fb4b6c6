#include "sim/judge/facts/terms.hpp"

#include <algorithm>
#include <utility>

namespace sim {

void Terms::on(const core::Record& record) {
  begun_ = ended_ = std::nullopt;
  if (record.kind == core::Kind::leader) {
    nodes_[record.node].follows = record.peer;
    if (record.peer != core::kNobody && record.peer != record.node) followers_.insert(record.node);
  } else if (record.kind != core::Kind::role) {
    nodes_[record.node].follows = core::kNobody;
    end(record, Term::End::crashed);
  } else if (record.role != core::Role::leader) {
    end(record, Term::End::stepped_down);
  } else if (!leads(record.node) || epoch_of(record.node) != record.epoch) {
    begin(record);
  }
}

void Terms::begin(const core::Record& record) {
  if (!leads(record.node)) leaders_.push_back(record.node);
  end(record, Term::End::next_term);
  begun_ = nodes_[record.node].term = all_.size();
  all_.push_back({{record.at, core::Instant::never()}, record.node, record.epoch, record.epoch > highest_epoch_});
  highest_epoch_ = std::max(highest_epoch_, record.epoch);
}

void Terms::end(const core::Record& record, Term::End by) {
  ended_ = std::exchange(nodes_[record.node].term, std::nullopt);
  if (!ended_) return;
  all_[*ended_].to = record.at;
  all_[*ended_].ended_by = by;
  if (by != Term::End::next_term) std::erase(leaders_, record.node);
}

}  // namespace sim
