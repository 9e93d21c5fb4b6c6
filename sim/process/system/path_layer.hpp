// Translates each path that a server gives to the kernel or gets from it, by its FileView.
#pragma once

#include "sim/process/system/file_view.hpp"

namespace tools::program {

class PathLayer final : public CallLayer {
 public:
  explicit PathLayer(FileView& view) : view_{view} {}  // REQUIRES: it outlives this

  [[nodiscard]] std::vector<long> numbers() const override;
  std::optional<Outcome> on_call(const Call& call) override;

 private:
  std::optional<Outcome> translate(const Call& call, Named named, bool changes);
  [[nodiscard]] std::optional<Outcome> read_link(const Call& call, Named named) const;
  [[nodiscard]] Outcome working_directory(const Call& call) const;

  FileView& view_;
};

}  // namespace tools::program
