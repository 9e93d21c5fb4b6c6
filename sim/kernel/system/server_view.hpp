// The files of a simulated computer: the node's directory is /node, the scenario's has a fixed name, /proc and /sys are
// generated, and the rest is that of the real machine.
#pragma once

#include "sim/kernel/system/file_view.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/here_alias.hpp"

namespace tools::program {

class ServerView final : public FileView {
 public:
  // `here`: the scenario's directory. REQUIRES: the directory and the parts of `host` outlive this.
  ServerView(NodeDirectory& node, const std::string& here, const HostFacts& host);

  Entry find(const Call& call, const std::string& shown) override;
  void use(const Call& call, const std::string& shown, const Entry& entry) override;
  void advise_on_missing(const Call& call, const std::string& given, bool creates) const override;
  std::optional<Names> names_in(const Call& call, const std::string& real) override;
  [[nodiscard]] std::string shown(const std::string& real) override;

  [[nodiscard]] const std::string& last_used() const { return last_used_; }
  [[nodiscard]] std::string executable(const std::string& shown);  // where it really is
  // Its contents on the real machine change all the time.
  [[nodiscard]] static bool is_temporary(std::string_view shown) {
    return shown == "/tmp" || shown == "/var/tmp" || shown == "/run";
  }

 private:
  [[nodiscard]] std::string real_name(const std::string& shown) const override { return here_.real(shown); }
  [[nodiscard]] std::optional<long> change_special(const Call& call, const std::string& shown,
                                                   const Entry& entry) const override;
  [[nodiscard]] bool is_expected_for_real(const std::string& path) const override;

  std::optional<GeneratedFile> generate(const Call& call, const std::string& shown);
  static void write(const Entry& entry);

  std::string generated_;
  HereAlias here_;
  HostFacts host_;
  std::map<std::string, std::string> written_;  // the texts of generated files, by their real paths
  std::string last_used_;
};

}  // namespace tools::program
