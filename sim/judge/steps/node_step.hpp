// One input of a built-in node with all that followed from it, and the rules that need nothing else. Both the simulator
// and the model checker apply these.
#pragma once

#include <span>

#include "core/node/node.hpp"

namespace sim {

struct NodeStep {
  core::Member self;
  const core::Node& node;      // after the step
  const core::Message* input;  // null: it was no message
  core::Effects& all;
  std::size_t first = 0;  // the effects before this index are those of earlier steps

  [[nodiscard]] std::span<const core::Effect> effects() const { return std::span{all.list()}.subspan(first); }

  // Each of these is null for an effect or input of another kind.
  template <class Body>
  [[nodiscard]] const Body* received() const {
    return input == nullptr || input->from == self ? nullptr : std::get_if<Body>(&input->body);
  }
  template <class Body>
  [[nodiscard]] const Body* sent(const core::Effect& effect) const {
    if (effect.kind != core::Effect::Kind::send || effect.to == self) return nullptr;
    return std::get_if<Body>(&all.messages()[effect.index].body);
  }
  template <class Record>
  [[nodiscard]] const Record* written(const core::Effect& effect) const {
    return effect.kind == core::Effect::Kind::persist ? std::get_if<Record>(&all.persists()[effect.index]) : nullptr;
  }
  [[nodiscard]] const core::Record* fact(const core::Effect& effect, core::Kind kind) const {
    const bool fits = effect.kind == core::Effect::Kind::fact && all.facts()[effect.index].kind == kind;
    return fits ? &all.facts()[effect.index] : nullptr;
  }
};

// Null, or what the node did wrong, to go after its name. REQUIRES: quorums are majorities.
const char* broken_step_rule(const NodeStep& step);

}  // namespace sim
