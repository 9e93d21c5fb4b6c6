#include "sim/judge/facts/known_losses.hpp"

#include <algorithm>

namespace sim {

void KnownLosses::on_start(core::Member node) {
  nodes_[node].suspected.clear();
  nodes_[node].asked_by.clear();
}

void KnownLosses::on_loss(core::Member node) {
  nodes_[node].first_question = kNoMessage;
}

void KnownLosses::on_detector(const core::Record& record) {
  if (record.peer >= nodes_.size()) return;
  BitSet& suspected = nodes_[record.node].suspected;
  if (record.kind == core::Kind::suspect)
    suspected.insert(record.peer);
  else
    suspected.erase(record.peer);
}

void KnownLosses::on_message(const core::Record& record) {
  if (record.type != core::MessageType::recover || record.node >= nodes_.size()) return;
  Node& node = nodes_[record.node];
  if (record.kind == core::Kind::send) node.first_question = std::min(node.first_question, record.number);
  if (record.kind == core::Kind::recv) node.asked_by[record.peer] = std::max(node.asked_by[record.peer], record.number);
}

BitSet KnownLosses::known_to(core::Member node, const BitSet& forgetful) const {
  const Node& own = nodes_[node];
  BitSet known;
  forgetful.each([&](std::size_t member) {
    const auto question = own.asked_by.find(static_cast<core::Member>(member));
    const bool has_told = question != own.asked_by.end() && question->second >= nodes_[member].first_question;
    if (has_told || own.suspected.has(member)) known.insert(member);
  });
  return known;
}

}  // namespace sim
