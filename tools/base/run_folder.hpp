// A new folder for the files of a run. It ends with this object, unless it is to be kept.
#pragma once

#include <filesystem>
#include <string>

namespace tools {

class RunFolder {
 public:
  // `kind`: what is in it, for the name of a temporary folder. `keep`: the folder that the user has named in its place,
  // which stays; "": none. Throws BadInput.
  explicit RunFolder(const std::string& kind, const std::string& keep = "");
  ~RunFolder();
  RunFolder(const RunFolder&) = delete;
  RunFolder& operator=(const RunFolder&) = delete;

  void keep() { kept_ = true; }
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
  bool kept_;
};

}  // namespace tools
