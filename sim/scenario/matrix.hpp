// The variants of a scenario file: one for each combination of the values that its `matrix` lists.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/scenario/compose.hpp"

namespace sim {

class Matrix {
 public:
  // Reads the key `matrix` of a file, if it has one. What is wrong goes to `problems`, here and later.
  Matrix(const yaml::Node& root, Problems& problems);

  // "PATH=VALUE": the only value for this path. If that ends with `+`, each further call adds its value, too.
  void set(const std::string& assignment, Composer& composer);

  // With all listed values again where set() has chosen one of them.
  [[nodiscard]] Matrix whole(Problems& problems) const;

  [[nodiscard]] std::size_t size() const;  // 1 to 1000, if there is no problem
  // Writes the values of a variant into the tree, and returns them as "PATH=VALUE". The last path varies fastest.
  std::vector<std::string> apply(std::size_t variant, yaml::Node& root) const;

 private:
  struct Axis {
    yaml::Node path;  // keys, and indices of lists from 0, with dots between them: "faults.0.at"
    std::vector<yaml::Node> values;
    bool listed = true;                     // by the matrix, not only by set()
    std::vector<yaml::Node> chosen_from{};  // the listed values, if set() has chosen one of them
  };

  Matrix(std::vector<Axis> axes, Problems& problems) : problems_{problems}, axes_{std::move(axes)} {}

  [[nodiscard]] std::string mistake_in(const Axis& axis) const;  // "": none
  void assign(yaml::Node& parent, std::string_view rest, const Axis& axis, const yaml::Node& value) const;

  Problems& problems_;
  std::vector<Axis> axes_;
  std::set<std::string> set_paths_;
};

}  // namespace sim
