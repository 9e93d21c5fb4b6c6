#include "sim/run/world/effect_executor.hpp"

#include <algorithm>
#include <utility>

namespace sim {

EffectExecutor::EffectExecutor(Transport& transport, Recorder& recorder, Devices& devices)
    : transport_{transport}, recorder_{recorder}, devices_{devices} {}

EffectExecutor::Next EffectExecutor::execute_next(EffectBatch& batch, SimulatedHost& host) {
  if (batch.waits) return execute_early(batch, host);
  const core::Effect& effect = batch.effects.list()[batch.next];
  if (effect.kind == core::Effect::Kind::persist) return persist(batch, host.disk);
  const bool early = batch.next++ < batch.early && effect.after == core::After::nothing;
  return early ? Next::effect : execute(batch, effect, host);
}

// The next effect that need not wait.
EffectExecutor::Next EffectExecutor::execute_early(EffectBatch& batch, SimulatedHost& host) {
  const std::vector<core::Effect>& effects = batch.effects.list();
  for (batch.early = std::max(batch.early, batch.next); batch.early < effects.size();)
    if (const core::Effect& effect = effects[batch.early++]; effect.after == core::After::nothing)
      return execute(batch, effect, host);
  return Next::wait;
}

EffectExecutor::Next EffectExecutor::execute(EffectBatch& batch, const core::Effect& effect, SimulatedHost& host) {
  switch (effect.kind) {
    case core::Effect::Kind::send:
      send(batch, effect, host);
      break;
    case core::Effect::Kind::fact:
      return on_fact(host, batch.effects.facts()[effect.index]);
    case core::Effect::Kind::command:
      devices_.apply(batch.node, batch.effects.commands()[effect.index]);
      break;
    case core::Effect::Kind::persist:
      core::check(false, "a write has its turn");
  }
  return Next::effect;
}

EffectExecutor::Next EffectExecutor::persist(EffectBatch& batch, Disk& disk) {
  if (batch.write_through || batch.next >= batch.written) {
    if (disk.full()) return Next::stop;
    if (batch.write_through) {
      disk.write_through(batch.effects.persists()[batch.effects.list()[batch.next].index]);
      return on_safe(batch);
    }
    write_ahead(batch, disk);
  }
  if (batch.last_write <= disk.safe()) return on_safe(batch);
  batch.waits = true;
  batch.needs = batch.last_write;
  return Next::effect;
}

// The write whose turn it is has reached the disk.
EffectExecutor::Next EffectExecutor::on_safe(EffectBatch& batch) {
  const core::WriteAheadRecord& write = batch.effects.persists()[batch.effects.list()[batch.next].index];
  ++batch.next;
  if (const auto* log = std::get_if<core::LogWritten>(&write)) recorder_.on_stored(batch.node, log->entries);
  return Next::effect;
}

// All writes of a step share one sync. Only a snapshot waits for its turn: it contains deliveries that come before it
// and are not recorded yet. A killed process would leave it on the disk, and they would never be recorded.
bool EffectExecutor::write_ahead(EffectBatch& batch, Disk& disk) {
  if (batch.write_through) return true;  // paused in the middle: nothing comes after it
  const std::vector<core::Effect>& effects = batch.effects.list();
  for (; batch.written < effects.size(); ++batch.written) {
    if (effects[batch.written].kind != core::Effect::Kind::persist) continue;
    const core::WriteAheadRecord& record = batch.effects.persists()[effects[batch.written].index];
    const bool in_turn = !batch.waits && batch.written == batch.next;
    if (disk.full() || (!in_turn && std::holds_alternative<core::SnapshotTaken>(record))) return false;
    disk.write(record);
    batch.last_write = disk.written();
  }
  return true;
}

// Records the fact, and keeps what it says about the host. A `crash` is recorded by the cluster, which stops the node.
EffectExecutor::Next EffectExecutor::on_fact(SimulatedHost& host, core::Record fact) {
  if (fact.kind == core::Kind::crash) {
    host.left = fact.left;
    return Next::stop;
  }
  if (fact.kind == core::Kind::role)
    host.status.leads = fact.role == core::Role::leader ? std::max<core::Epoch>(fact.epoch, 1) : 0;
  if (fact.kind == core::Kind::submit) host.last_submitted = fact.id;
  if (fact.kind == core::Kind::deliver) host.disk.note_delivered({fact.epoch, fact.seq});
  recorder_.on(fact);
  return Next::effect;
}

// The first send of a message moves it into the transport, where all its receivers share it.
void EffectExecutor::send(EffectBatch& batch, const core::Effect& effect, SimulatedHost& host) {
  std::vector<core::Message>& messages = batch.effects.messages();
  if (effect.to == batch.node) {
    if (!batch.write_through) host.backlog.own_messages.push_back(std::move(messages[effect.index]));
    return;
  }
  while (batch.slots.size() <= effect.index) batch.slots.push_back(MessagePool::kNone);
  MessagePool::Slot& slot = batch.slots[effect.index];
  if (slot == MessagePool::kNone) slot = transport_.add(std::move(messages[effect.index]));
  transport_.send({batch.node, effect.to}, slot, host.node->epoch());
}

void EffectExecutor::release(EffectBatch& batch) {
  for (const MessagePool::Slot slot : batch.slots)
    if (slot != MessagePool::kNone) transport_.release(slot);
  batch.clear();
}

}  // namespace sim
