// What could not be simulated or repeated in a run. Each is kept once, however many nodes meet it.
#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "sim/judge/verdict/names.hpp"

namespace tools::program {

struct Warning {
  std::string what;             // follows the name of a node: "connects to the network"
  bool grave = false;           // the run may not repeat
  std::set<std::string> nodes;  // at least one
  std::string process{};        // that met it first
  core::Instant first{};
  std::string first_node = *nodes.begin();

  [[nodiscard]] std::string text() const {
    std::string others;
    for (auto node = std::next(nodes.begin()); node != nodes.end(); ++node)
      others += (others.empty() ? "; also on " : ", ") + *node;
    return *nodes.begin() + " " + what + "; first at " + sim::in_seconds(first) +
           (process.empty() ? "" : " in " + process) + (first_node == *nodes.begin() ? "" : " on " + first_node) +
           others;
  }
};

class Warnings {
 public:
  std::function<void(const Warning&)> on_grave;  // if set: as soon as there is a new one

  void add(const Warning& warning) {
    constexpr std::ptrdiff_t kMost = 20;  // of the grave ones, and of the others
    const auto known = std::ranges::find(all_, warning.what, &Warning::what);
    if (known != all_.end()) return known->nodes.insert(warning.nodes.begin(), warning.nodes.end());
    if (std::ranges::count(all_, warning.grave, &Warning::grave) == kMost) return;
    all_.insert(warning.grave ? std::ranges::find(all_, false, &Warning::grave) : all_.end(), warning);
    if (warning.grave && on_grave) on_grave(warning);
  }

  void add_all(const Warnings& others) {
    for (const Warning& warning : others.all_) add(warning);
  }

  // The grave ones first.
  [[nodiscard]] std::vector<std::string> texts() const {
    std::vector<std::string> texts(all_.size());
    std::ranges::transform(all_, texts.begin(), &Warning::text);
    return texts;
  }

 private:
  std::vector<Warning> all_;
};

}  // namespace tools::program
