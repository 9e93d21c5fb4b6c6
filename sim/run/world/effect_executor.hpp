// Carries out the effects of a node's step in virtual time: disk writes, messages, facts and commands for devices. Each
// waits until all writes before it are safe, unless it rests on none of them.
#pragma once

#include "sim/run/record/recorder.hpp"
#include "sim/run/world/devices.hpp"
#include "sim/run/world/effect_batch.hpp"
#include "sim/run/world/simulated_host.hpp"
#include "sim/run/world/transport.hpp"

namespace sim {

class EffectExecutor {
 public:
  // REQUIRES: all three outlive the executor.
  EffectExecutor(Transport& transport, Recorder& recorder, Devices& devices);

  // How the step goes on after an effect.
  enum class Next : std::uint8_t {
    effect,  // at once
    wait,    // when it is the node's first step that waits, and EffectBatch::needs writes are safe
    stop     // not at all: the node stops itself, or its disk is full
  };

  // Carries out one effect. REQUIRES: the batch is not done, and it belongs to the host's live process.
  Next execute_next(EffectBatch& batch, SimulatedHost& host);

  // Writes what can be written before its turn. False: not all of it.
  static bool write_ahead(EffectBatch& batch, Disk& disk);

  // The step is over or will never go on: frees its messages and clears the batch.
  void release(EffectBatch& batch);

 private:
  Next execute_early(EffectBatch& batch, SimulatedHost& host);
  Next execute(EffectBatch& batch, const core::Effect& effect, SimulatedHost& host);
  Next persist(EffectBatch& batch, Disk& disk);
  Next on_safe(EffectBatch& batch);
  Next on_fact(SimulatedHost& host, core::Record fact);
  void send(EffectBatch& batch, const core::Effect& effect, SimulatedHost& host);

  Transport& transport_;
  Recorder& recorder_;
  Devices& devices_;
};

}  // namespace sim
