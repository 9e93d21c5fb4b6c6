// The fields of a record as the words that its sentence may have.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/json/json.hpp"
#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

class RecordWords {
 public:
  struct Field {
    std::string name, text;
    bool has_value = false;   // it is not null, false, 0 or empty
    bool is_several = false;  // a list of more than one
  };

  // An event that has a name goes by it. So do the other events that the record mentions.
  RecordWords(const core::Record& record, const sim::Scenario& scenario);
  // Of a record as it stands in a trace. Its kind may be one that this program does not know.
  explicit RecordWords(const Json& record);

  [[nodiscard]] std::optional<core::Kind> kind() const { return kind_; }  // none: it is only in the field `kind`
  [[nodiscard]] const Field* find(std::string_view name) const;           // null: there is none

  // Each adds a field, or replaces one.
  void number(std::string_view name, std::integral auto value) {
    value < 0 ? text(name, std::to_string(value)) : count(name, static_cast<std::uint64_t>(value));
  }
  void text(std::string_view name, std::string_view value);
  void texts(std::string_view name, const std::vector<std::string>& values);
  void raw(std::string_view name, std::string_view json);

 private:
  void count(std::string_view name, std::uint64_t value);
  void add(std::string_view name, const Json& value);
  void add_packet(const Json& body);
  void call_event_by_name();

  std::optional<core::Kind> kind_;
  std::vector<Field> fields_;  // the last one of a name counts
};

}  // namespace tools
