#include "sim/kernel/system/here_alias.hpp"

#include "sim/kernel/disk/node_directory.hpp"

namespace tools::program {

HereAlias::HereAlias(std::filesystem::path here) {
  for (std::filesystem::path shown = kName; shown != "/"; shown = shown.parent_path()) {
    std::error_code unreadable;
    const std::filesystem::path real = std::filesystem::canonical(here, unreadable);
    levels_.emplace_back(shown, unreadable ? here : real);
    here = here.parent_path();
  }
}

bool HereAlias::covers(std::string_view shown) {
  return is_within(shown, kName.substr(0, kName.find('/', 1)));
}

std::string HereAlias::real(const std::string& shown) const {
  for (const auto& [name, directory] : levels_)
    if (is_within(shown, name)) return (directory == "/" && shown != name ? "" : directory) + shown.substr(name.size());
  return shown;
}

void HereAlias::use(const std::string& shown) {
  if (!covers(shown))
    used_.erase(shown);
  else if (real(shown) != "/")
    used_[real(shown)] = shown;
}

const std::string& HereAlias::shown(const std::string& real) const {
  const auto found = used_.find(real);
  return found != used_.end() ? found->second : real;
}

}  // namespace tools::program
