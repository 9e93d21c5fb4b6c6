#include "sim/run/record/record_digest.hpp"

#include "core/app/payload.hpp"
#include "core/apps/city/facts.hpp"

namespace sim {
namespace {

void absorb(core::Hasher& hasher, const core::EventId& id) {
  hasher.word(id.origin);
  hasher.word(id.number);
}

void absorb(core::Hasher& hasher, const core::Event& event) {
  absorb(hasher, event.id);
  hasher.word(event.depends_on.size());
  for (const core::EventId& cause : event.depends_on) absorb(hasher, cause);
  hasher.text(event.type);
  absorb(hasher, rejected_by(event));
}

void absorb(core::Hasher& hasher, const core::Details& more) {
  hasher.text(more.text);
  hasher.text(more.detail);
  if (!more.file.empty()) hasher.text(more.file);
  hasher.word(more.nodes.size());
  for (const core::Member member : more.nodes) hasher.word(member);
  hasher.word(more.closed.size());
  for (const core::Link link : more.closed) hasher.word(std::uint64_t{link.from} << 16 | link.to);
}

void absorb(core::Hasher& hasher, const core::DispatchFact& fact) {
  hasher.text(fact.crash);
  hasher.word(static_cast<std::uint64_t>(fact.step));
  hasher.text(fact.ambulance);
  hasher.text(fact.hospital);
  hasher.word(static_cast<std::uint64_t>(fact.beds_free));
}

void absorb(core::Hasher& hasher, const core::LightFact& fact) {
  hasher.word(std::uint64_t{fact.lamp.intersection} << 32 | fact.lamp.approach);
  hasher.word(static_cast<std::uint64_t>(fact.colour));
  hasher.word(static_cast<std::uint64_t>(fact.until.ns));
}

void absorb_fields(core::Hasher& hasher, const core::Record& record) {
  absorb_head(hasher, record);
  if (record.kind == core::Kind::recv) return;
  const bool has_body = record.type == core::MessageType::program && record.more != nullptr;
  if (record.kind == core::Kind::send) return has_body ? hasher.text(record.more->fact) : void();
  hasher.word(record.seq);
  absorb(hasher, record.id);
  if (record.event != nullptr) absorb(hasher, *record.event);
  if (record.kind == core::Kind::dispatch) return absorb(hasher, core::fact_in<core::DispatchFact>(*record.more));
  if (record.kind == core::Kind::light) return absorb(hasher, core::fact_in<core::LightFact>(*record.more));
  if (record.more != nullptr) absorb(hasher, *record.more);
  if (record.kind == core::Kind::request || record.kind == core::Kind::answer) hasher.text(record.more->fact);
}

}  // namespace

// On a copy, with all calls inlined: so its state stays in registers.
[[gnu::flatten]] void absorb(core::Hasher& hasher, const core::Record& record) {
  core::Hasher copy = hasher;
  absorb_fields(copy, record);
  hasher = copy;
}

}  // namespace sim
