#include "net/api/event_results.hpp"

#include <algorithm>

namespace net {

void EventResults::on(const core::Record& record) {
  if (record.kind == core::Kind::snapshot) known_from_ = record.seq + 1;
  if (record.kind == core::Kind::deliver) {
    if (delivered_ == 0) known_from_ = record.seq;
    delivered_ = record.seq;
    is_numbered_ = !record.event->client.empty();
  }
  if (record.kind != core::Kind::application) return;
  const Result& result = last_.emplace(Result{delivered_, record.more->detail, record.more->rest});
  if (!is_numbered_) return;
  bytes_ += numbered_.emplace_back(result).bytes();
  for (; numbered_.size() > 1 && (numbered_.size() > kMostResults || bytes_ > kMostBytes); numbered_.pop_front()) {
    bytes_ -= numbered_.front().bytes();
    known_from_ = std::max(known_from_, numbered_.front().seq + 1);
  }
}

std::optional<std::string> EventResults::of(core::Seq seq) const {
  const Result* const result = find(seq);
  return result == nullptr ? std::nullopt : std::optional{result->text()};
}

const EventResults::Result* EventResults::find(core::Seq seq) const {
  if (!last_ || seq > last_->seq) return nullptr;
  if (seq == last_->seq) return &*last_;
  const auto found = std::ranges::lower_bound(numbered_, seq, {}, &Result::seq);
  return found != numbered_.end() && found->seq == seq ? &*found : nullptr;
}

}  // namespace net
