// Decodes the YAML text of a scenario file.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/scenario/scenario.hpp"
#include "sim/scenario/units.hpp"

namespace sim {

// A mistake in a file; line and column count from 1.
struct Problem {
  int line = 1, column = 1;
  std::string message;  // with what to write instead, where that is known
  std::string source;   // the line of the file
  std::string file{};   // if that is not the scenario file: one that it includes, or "--set PATH"
  std::string help{};   // lines with the keys that are allowed there, and an example
};

// The scenario, or the first 20 problems of the file in its order. Never throws; size, depth and aliases are limited.
// `warnings`: gets what a scenario without mistakes asks for and cannot have (warnings.hpp); null: nobody wants to
// know.
std::variant<Scenario, std::vector<Problem>> decode(std::string_view text, const std::string& file,
                                                    std::vector<Problem>* warnings = nullptr);

// Reads the files that a scenario includes.
struct FileReader {
  virtual ~FileReader() = default;
  [[nodiscard]] virtual Parsed<std::string> read(const std::string& path) const = 0;
};

struct DecodeOptions {
  const FileReader* files = nullptr;     // null: `include` is a mistake
  std::vector<std::string> overrides{};  // "PATH=VALUE", as in "group.quorum=none"; they beat the file and its matrix
  bool first_only = false;               // of the variants of a matrix
  std::vector<Problem>* warnings = nullptr;
  bool clients_by_default = true;  // of the `submit` loads that do not say
};

// A scenario for each variant of the file's `matrix`, or the problems of the first one that has any. decode() gives
// only the first, and includes nothing.
std::variant<std::vector<Scenario>, std::vector<Problem>> decode_all(std::string_view text, const std::string& file,
                                                                     const DecodeOptions& options);

// "nodes=3 group.quorum=none"; "" if it has the values of its file.
std::string variant_of(const Scenario& scenario);

// "FILE:LINE:COLUMN: message", then the line of the file and a caret below the column.
std::string describe(const Problem& problem, const std::string& file);

}  // namespace sim
