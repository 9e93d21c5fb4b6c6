// Deliveries in a test without events, as of the values that a consensus has chosen. Nodes that deliver the same number
// must deliver the same value. Each may leave numbers out, repeat them, and deliver them in any order.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/programs/clients/delivery.hpp"
#include "sim/run/world/outside.hpp"

namespace tools {

constexpr const char* kAgreement = "agreement";

// The text of the `log` record for such a delivery.
std::string logged_text(const Delivery& delivery);

class AgreedValues {
 public:
  explicit AgreedValues(std::vector<std::string> node_names) : names_{std::move(node_names)} {}

  // Adds a `log` record, and for the first disagreement a violation.
  void on_delivery(core::Instant now, core::Member node, const Delivery& delivery,
                   std::vector<sim::Outside::Fact>& out);

  [[nodiscard]] std::uint64_t judged() const { return judged_; }

 private:
  struct First {
    std::string value;
    core::Member node;
    core::Instant at;
  };

  std::vector<std::string> names_;
  std::map<core::Seq, First> first_;
  std::uint64_t judged_ = 0;  // deliveries
  bool violated_ = false;
};

}  // namespace tools
