// The lines that the group has had under the name of `submit --client`. No new line is sent before all of those have
// turned out to be the beginning of the present input: else another input would use up the numbers of a begun import.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/order/client_table.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

class EarlierInput {
 public:
  // A node's answer to STATUS with the name. The node that gets the first line counts.
  void on_status(const net::Json& status) {
    if (is_known_) return;
    const net::Json last = status.value("last_number", net::Json()), sum = status.value("sum", net::Json());
    lines_ = last.is_number_unsigned() ? last.get<std::uint64_t>() : 0;
    sum_ = sum.is_number_unsigned() ? std::optional{sum.get<std::uint64_t>()} : std::nullopt;
  }
  void on_line_sent() { is_known_ = true; }
  // It is ordered, or was submitted before.
  void add(std::uint64_t number, const std::string& type, const std::string& payload) {
    if (number <= lines_) present_.add(number, type, payload);
  }
  // The line's first reply is gone, so only the sums can tell whether it is the same. False: they cannot.
  bool compare_by_sum(std::uint64_t number) {
    const bool can_tell = sum_ && number <= lines_;
    needs_sums_ = needs_sums_ || can_tell;
    return can_tell;
  }
  void on_other_line() { differs_ = true; }
  // REQUIRES: all lines of the present input up to lines() are answered.
  void compare() { differs_ = differs_ || (needs_sums_ && present_.sum != sum_); }

  // The line has to wait for the answers to all before it.
  [[nodiscard]] bool holds_back(std::uint64_t number) const { return !is_known_ || number == lines_ + 1; }
  [[nodiscard]] bool differs() const { return differs_; }
  [[nodiscard]] bool needs_sums() const { return needs_sums_; }
  [[nodiscard]] std::uint64_t lines() const { return lines_; }

 private:
  std::uint64_t lines_ = 0;
  std::optional<std::uint64_t> sum_;  // no value: an older release has ordered some of the lines
  core::InputSum present_;
  bool is_known_ = false, needs_sums_ = false, differs_ = false;
};

}  // namespace tools
