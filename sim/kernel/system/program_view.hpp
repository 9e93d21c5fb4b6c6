// The files of a program without servers. They have their real names, and /proc, /sys and the devices are the real
// ones. The directories of the other nodes are missing.
#pragma once

#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

class ProgramView final : public FileView {
 public:
  explicit ProgramView(NodeDirectory& node) : FileView{node} {}  // REQUIRES: it outlives this

  Entry find(const Call& call, const std::string& shown) override;
  [[nodiscard]] bool is_found_by_kernel(const std::string& given) const override;
  std::optional<Names> names_in(const Call& call, const std::string& real) override;
  [[nodiscard]] std::string shown(const std::string& real) override;

 private:
  [[nodiscard]] std::optional<long> change_special(const Call& call, const std::string& shown,
                                                   const Entry& entry) const override;

  Entry find_in_proc(const Call& call, const std::string& path);
};

}  // namespace tools::program
