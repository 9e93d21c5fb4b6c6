// The file system as the programs of one node see it. Of what they change outside their directory, they get a private
// copy. ProgramView and ServerView say what else differs from the real machine.
//
// A shown path here is whole, and has no ".", ".." or link before its last name.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "sim/kernel/disk/node_directory.hpp"
#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/files/paths.hpp"

namespace tools::program {

class FileView {
 public:
  struct Entry {
    std::string real;
    mode_t mode = 0;         // 0: there is no such file
    std::string text{};      // of a link, or of a generated file
    std::string nameless{};  // see GeneratedFile
  };
  using Names = std::set<std::string>;

  virtual ~FileView() = default;
  FileView(const FileView&) = delete;
  FileView& operator=(const FileView&) = delete;

  virtual Entry find(const Call& call, const std::string& shown) = 0;
  // The real kernel surely finds the right file by this path, as a program has given it. That saves a walk.
  [[nodiscard]] virtual bool is_found_by_kernel(const std::string& /*given*/) const { return false; }
  // A call is about to use this file.
  virtual void use(const Call& /*call*/, const std::string& /*shown*/, const Entry& /*entry*/) {}
  // A call has not found this path, as the program has given it. `creates`: it has not found the directory.
  virtual void advise_on_missing(const Call& /*call*/, const std::string& /*given*/, bool /*creates*/) const {}
  // A call is about to change it. Returns 0 or -errno.
  long make_private(const Call& call, const std::string& shown, Entry& entry);
  // They may include names that find() does not have. No value: the real kernel lists it rightly.
  virtual std::optional<Names> names_in(const Call& call, const std::string& real) = 0;

  // What programs call a real file, or "pipe:[12]" and the like.
  [[nodiscard]] virtual std::string shown(const std::string& real) = 0;
  // What records call it: the same in each run.
  [[nodiscard]] std::string name_of(const std::string& real);
  // The inode number that servers see of a pipe, a socket or another file without a name.
  std::uint32_t number_of(ino_t real);
  // Where the private copies of the files in a real directory are.
  std::string copies_in(const std::string& real);

  [[nodiscard]] bool has_copies() const { return !node_.copies().empty(); }
  [[nodiscard]] bool is_in_directory(const std::string& real) const { return is_within(real, directory()); }
  [[nodiscard]] bool is_on_disk(const std::string& real) const { return node_.is_on_disk(real); }
  [[nodiscard]] bool is_own(const std::string& real) const { return is_within(real, run_); }
  // It has a name, and all nodes see it.
  [[nodiscard]] bool is_shared(const std::string& real) const;
  [[nodiscard]] std::uint64_t unique() const;  // among all nodes on the real machine

 protected:
  explicit FileView(NodeDirectory& node);  // REQUIRES: it outlives this

  // The path that the file would have on the real machine.
  [[nodiscard]] virtual std::string real_name(const std::string& shown) const { return shown; }
  // What make_private() returns for a file that gets no copy, such as one of the kernel. No value: it is none of them.
  [[nodiscard]] virtual std::optional<long> change_special(const Call& call, const std::string& shown,
                                                           const Entry& entry) const = 0;
  // The user may look on the real machine for what the node writes at this path.
  [[nodiscard]] virtual bool is_expected_for_real(const std::string& /*path*/) const { return true; }

  static Entry entry_at(const std::string& real);
  static void add_names(const std::string& real, Names& names);  // none if that is no directory
  void hide_other_runs(const std::string& real, Names& names) const;
  const Entry& shared_entry(const std::string& path);
  [[nodiscard]] bool has_used_file_in(const std::string& real) const;

  [[nodiscard]] NodeDirectory& node() const { return node_; }
  [[nodiscard]] const std::string& directory() const { return node_.path(); }
  [[nodiscard]] const std::string& run_directory() const { return run_; }  // has those of all nodes
  [[nodiscard]] const std::string& copies() const { return node_.copies().root(); }

 private:
  using Tree = std::map<std::string, Entry>;  // by real name

  long make_directory_private(const Call& call, const std::string& shown, const Entry& entry);
  bool collect(const Call& call, const std::string& shown, const Entry& entry, Tree& tree);
  void copy(const Call& call, const std::string& path, const Entry& entry);
  void tell_of_copy(const Call& call, const std::string& path, const Entry& original);

  NodeDirectory& node_;
  std::string run_;
  std::map<std::string, Entry> shared_;  // by their real paths; they are taken not to change
  std::map<ino_t, std::uint32_t> numbers_;
  bool has_told_of_tmp_ = false, has_told_of_others_ = false;
  int told_originals_ = 0;
};

}  // namespace tools::program
