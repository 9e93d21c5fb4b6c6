// How to take back the changes of one file that are not durable yet. The file is real, and always shows the newest
// state, as the page cache does.
#pragma once

#include <deque>
#include <list>
#include <map>
#include <optional>

#include "sim/kernel/disk/change.hpp"
#include "sim/kernel/disk/real_file.hpp"

namespace tools::program {

class UnsyncedFile {
 public:
  // What reaches the disk as the power fails.
  struct Survivors {
    Tear tear;
    Mark sizes_before = kNoMark;  // no later change of the size
    bool data_first = false;      // the file grows only when its new bytes are on the disk
  };

  UnsyncedFile(RealFile file, Mark since) : file_{std::move(file)}, since_{since} {}

  // `old`: what the range had; it may lack final zeros. A resize has the range that it cuts off or makes a hole of.
  void add(const Change& change, ByteRange range, std::string_view old, off_t old_size);

  // These changes become durable: those within the range, and all resizes. True: that has changed the file's metadata.
  bool sync(ByteRange range, Mark until);
  void sync_resizes(Mark until);
  // The disk refuses these blocks. As in Linux, no later sync tries again, unless they are written anew. No value: none
  // of them had to be written.
  std::optional<Loss> fail(ByteRange range, Mark until);
  // The power fails. No value: the file is as it was. Nothing can be done with this object afterwards.
  std::optional<Loss> lose(const std::optional<Survivors>& survivors);

  [[nodiscard]] const RealFile& file() const { return file_; }
  [[nodiscard]] Mark since() const { return since_; }
  [[nodiscard]] bool empty() const { return blocks_.empty() && sizes_.empty(); }
  [[nodiscard]] std::size_t memory() const { return memory_; }  // bytes

 private:
  class Undo;

  struct Piece {  // of a change, within one block
    Change change;
    ByteRange range;
    std::string old;
    bool appends;

    [[nodiscard]] std::size_t memory() const { return sizeof(Piece) + old.size(); }
  };
  struct Block {
    std::list<Piece> pieces;  // the oldest first
    bool failed = false;
  };
  struct SizeChange {
    Change change;
    ByteRange range;
    off_t before;
  };

  void keep(Block& block, std::list<Piece>::iterator before, Piece piece);
  off_t sync_bytes(ByteRange range, Mark until);  // returns where the last of them ends
  static void add_to(std::optional<Loss>& loss, const Change& change, ByteRange bytes);

  RealFile file_;
  Mark since_;
  std::map<off_t, Block> blocks_;  // by where they begin
  std::deque<SizeChange> sizes_;
  std::size_t memory_ = 0, resizes_ = 0;  // the latter: in sizes_
};

}  // namespace tools::program
