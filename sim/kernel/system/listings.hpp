// Lists the directories that a FileView shows otherwise than the real kernel. Their order is the same in each run.
#pragma once

#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

// Of a name in its directory.
off_t place_of(std::string_view name);

class Listings {
 public:
  // REQUIRES: both outlive this.
  Listings(FileView& view, FileIdentities& identities) : view_{view}, identities_{identities} {}

  CallStep list;

 private:
  FileView& view_;
  FileIdentities& identities_;
  std::map<std::string, std::set<off_t>> places_;  // that programs have got, by real directory
};

CallStep list_directory;

}  // namespace tools::program
