// The file system as the programs of one computer see it: their directory is /node, /proc and /sys have fixed texts,
// and the rest is that of the real machine. Of what they change there, they get a private copy.
#pragma once

#include <map>
#include <set>
#include <string>
#include <variant>

#include "sim/process/disk/node_directory.hpp"
#include "sim/process/files/descriptors.hpp"
#include "sim/process/files/paths.hpp"
#include "sim/process/system/fixed_files.hpp"

namespace tools::program {

class FileView {
 public:
  // REQUIRES: directory and subnet outlive this.
  FileView(const NodeDirectory& directory, const sim::sockets::Subnet& subnet, core::Member self);

  // Where a file really is, or why the call fails. `path`: from whole_path().
  std::variant<std::string, Answer> locate(const Call& call, const std::string& path, bool changes);
  // What programs call a real file.
  [[nodiscard]] std::string shown(const std::string& path) const;

  [[nodiscard]] bool is_in_directory(const std::string& path) const { return is_within(path, directory_); }
  [[nodiscard]] bool is_copy(const std::string& path) const { return is_within(path, copies_); }

 private:
  std::variant<std::string, Answer> locate_in_kernel(const Call& call, const std::string& path, bool changes);
  std::variant<std::string, Answer> make_copy(const Call& call, const std::string& path);
  std::optional<std::string> write_fixed(const Call& call, const std::string& path);
  [[nodiscard]] bool has_copy(std::string_view path) const;

  std::string directory_, run_, copies_;
  const sim::sockets::Subnet& subnet_;
  core::Member self_;
  std::set<std::string, std::less<>> copied_;   // as shown
  std::map<std::string, std::string> written_;  // the texts of fixed files, by their real paths
};

}  // namespace tools::program
