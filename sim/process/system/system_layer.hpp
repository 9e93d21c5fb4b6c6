// Who and where a server is: an ordinary user on a small machine with the node's name, whoever runs the simulation.
#pragma once

#include "sim/process/calls/calls.hpp"

namespace tools::program {

class SystemLayer final : public CallLayer {
 public:
  [[nodiscard]] std::vector<long> numbers() const override;
  std::optional<Outcome> on_call(const Call& call) override;
};

}  // namespace tools::program
