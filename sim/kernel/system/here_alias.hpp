// Servers see the scenario's directory under a fixed name, since the length of a path moves their memory and so changes
// a run. Its parents have fixed names too, for programs that go up from their own file.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace tools::program {

class HereAlias {
 public:
  static constexpr std::string_view kName = "/up4/up3/up2/up1/here";

  explicit HereAlias(std::filesystem::path here);

  [[nodiscard]] static bool covers(std::string_view shown);
  // Any other path stays as it is.
  [[nodiscard]] std::string real(const std::string& shown) const;
  // A file is shown by the name under which it was last opened.
  void use(const std::string& shown);
  [[nodiscard]] const std::string& shown(const std::string& real) const;

 private:
  std::vector<std::pair<std::string, std::string>> levels_;  // shown and real, upwards
  std::map<std::string, std::string> used_;                  // by real path
};

}  // namespace tools::program
