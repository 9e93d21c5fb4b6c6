// What a node stores about its group, beside its log: its identity, the list that it has signed, and the members. A
// small JSON file that is replaced atomically. It has a copy beside it, which is used if the file is damaged or
// missing.
#pragma once

#include <filesystem>

#include "net/discovery/bootstrap.hpp"
#include "net/store/store_error.hpp"

namespace net {

struct GroupFile {
  std::string group;
  Identity self;
  std::uint64_t boots = 0;        // of the last start; see Address::boot
  std::uint64_t incarnation = 0;  // of the last start as a member; 0: never a member
  BootstrapState bootstrap;
  std::optional<Membership> membership;  // set once the group is founded
  GroupId acquired_id = 0;               // of a group that was founded without one
  std::vector<std::uint64_t> starts{};   // `boots` of the last starts as a member, ascending

  static constexpr std::size_t kMostStarts = 100;
  [[nodiscard]] GroupId founding_id() const { return bootstrap.founded ? bootstrap.config->id : 0; }
  [[nodiscard]] GroupId group_id() const { return acquired_id != 0 ? acquired_id : founding_id(); }
};

// what() tells what is wrong with the file, and what to do.
struct GroupFileError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Nothing: there is no file. `damage` tells why the copy was used; it is not changed if it was not. Throws
// GroupFileError.
std::optional<GroupFile> read_group_file(const std::filesystem::path& file, std::string& damage);
// The file is on disk when it returns. Throws StoreError.
void write_group_file(const std::filesystem::path& file, const GroupFile& content);

}  // namespace net
