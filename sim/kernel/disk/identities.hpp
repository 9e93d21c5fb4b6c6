// The inode numbers and times of birth that servers see. The real ones differ from run to run, and some programs store
// them to notice a copied directory.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>

#include "core/base/time.hpp"

namespace tools::program {

class FileIdentities {
 public:
  struct Identity {
    std::uint32_t number = 0;
    core::Duration born;  // since 1970
  };

  // Of a path outside `directory`, only the last name counts: the rest may tell where the scenario lies.
  explicit FileIdentities(std::string directory) : directory_{std::move(directory)} {}

  void on_created(const std::string& path, core::Duration date) {
    set(path, make(path, date));
    ++made_;
  }
  [[nodiscard]] Identity of(const std::string& path) const;
  [[nodiscard]] Identity of(const std::string& path, ino_t inode, mode_t mode) const;
  // For a file that the host has made in place of another.
  void set(const std::string& path, Identity identity);
  void continue_from(const FileIdentities& other) { made_ = other.made_; }

 private:
  [[nodiscard]] Identity make(const std::string& path, core::Duration date) const;

  std::string directory_;
  std::map<ino_t, Identity> known_;
  std::uint64_t made_ = 0;
};

}  // namespace tools::program
