// What a loss of power leaves of an UnsyncedFile.
//
// If it is torn, the disk has got the file's changes up to a drawn sector of a drawn one. That gives the size. Mostly
// the blocks were written in another order, and each has one of the contents that it had since it was synced.
#include "sim/kernel/disk/unsynced_file.hpp"

namespace tools::program {

class UnsyncedFile::Undo {
 public:
  Undo(UnsyncedFile& unsynced, const std::optional<Survivors>& survivors)
      : unsynced_{unsynced}, file_{unsynced.file_.reopened(O_RDWR)}, size_before_{file_.size()}, size_{size_before_} {
    if (survivors) draw(*survivors);
  }

  std::optional<Loss> apply() {
    undo_sizes();
    for (const auto& [begin, block] : unsynced_.blocks_) undo_block(begin, block);
    if (size_ != size_before_) file_.resize(size_);
    if (!loss_) return std::nullopt;
    loss_->path = file_.path();
    loss_->bytes.remove({size_before_});
    loss_->size_before = size_before_;
    loss_->size_after = size_;
    return loss_;
  }

 private:
  static constexpr off_t kInOrderOneIn = 3, kTornBlockOneIn = 4;

  void draw(const Survivors& survivors) {
    std::map<Mark, ByteRanges> writes;
    for (const SizeChange& one : unsynced_.sizes_) writes.try_emplace(one.change.mark);
    for (const auto& [begin, block] : unsynced_.blocks_)
      for (const Piece& piece : block.pieces)
        if (piece.change.kind != Change::Kind::resize) writes[piece.change.mark].add(piece.range);
    std::vector<Mark> marks;
    marks.reserve(writes.size());
    for (const auto& [mark, bytes] : writes) marks.push_back(mark);
    first_lost_ = std::min(survivors.tear.first_lost(std::move(marks)), survivors.sizes_before);
    if (const ByteRanges& torn = writes[first_lost_]; torn.size() > 0) {
      const off_t some = torn.span().from + survivors.tear.of(0).below(torn.span().size());
      if (some - (some % kSectorSize) > torn.span().from) torn_at_ = some - (some % kSectorSize);
    }
    unsynced_.sync_resizes(first_lost_ - 1);
    if (survivors.tear.below(kInOrderOneIn) != 0) reordered_ = survivors;
  }

  void undo_sizes() {
    for (auto one = unsynced_.sizes_.rbegin(); one != unsynced_.sizes_.rend() && one->change.mark >= first_lost_;
         ++one) {
      size_ = one->change.mark == first_lost_ ? std::max(one->before, std::min(size_, torn_at_)) : one->before;
      if (one->change.kind == Change::Kind::resize && !one->range.empty()) lost_cut_ = one->change.mark;
    }
    for (const SizeChange& one : unsynced_.sizes_)
      if (size_ != size_before_ && one.change.mark >= first_lost_) add_to(loss_, one.change, {0, 0});
  }

  [[nodiscard]] Mark first_lost_in(const Block& block, ByteRange sector) const {
    if (block.failed || sector.from >= size_) return 0;
    const Mark in_order = sector.to <= torn_at_ ? first_lost_ + 1 : first_lost_;
    if (!reordered_) return in_order;
    std::vector<Mark> marks;
    Mark least = 0;
    for (const Piece& piece : block.pieces) {
      marks.push_back(piece.change.mark);
      if (reordered_->data_first && piece.appends && piece.change.mark < in_order) least = piece.change.mark + 1;
    }
    Tear tear = reordered_->tear.of(0).of(sector.from / kBlockSize);
    if (tear.below(kTornBlockOneIn) == 0) tear = tear.of(sector.from);
    return std::min(std::max(tear.first_lost(std::move(marks)), least), lost_cut_);
  }

  void undo_block(off_t begin, const Block& block) {
    for (off_t from = begin; from < begin + kBlockSize; from += kSectorSize) {
      const ByteRange sector{from, from + kSectorSize}, stays = sector.within({0, size_});
      const Mark first_lost = first_lost_in(block, sector);
      const bool changed = !stays.empty() && restore(block, stays, first_lost);
      for (const Piece& piece : block.pieces) {
        const bool undone = changed && piece.change.mark >= first_lost;
        const ByteRange lost = piece.range.within(sector).within(undone ? sector : ByteRange{size_, size_before_});
        if (lost.empty()) continue;
        add_to(loss_, piece.change, lost);
        loss_->sync_failed |= block.failed;
        loss_->leaves_zeros |= piece.appends && lost.from < size_ && piece.change.mark < lost_cut_;
      }
    }
  }

  // False: the bytes are the same.
  [[nodiscard]] bool restore(const Block& block, ByteRange range, Mark first_lost) const {
    const std::string newest = file_.read(range);
    std::string bytes = newest;
    for (auto piece = block.pieces.rbegin(); piece != block.pieces.rend() && piece->change.mark >= first_lost;
         ++piece) {
      const ByteRange part = piece->range.within(range);
      for (off_t at = part.from; at < part.to; ++at) {
        const auto index = static_cast<std::size_t>(at - piece->range.from);
        bytes[static_cast<std::size_t>(at - range.from)] = index < piece->old.size() ? piece->old[index] : '\0';
      }
    }
    if (bytes != newest) file_.write(range.from, bytes);
    return bytes != newest;
  }

  UnsyncedFile& unsynced_;
  RealFile file_;
  off_t size_before_, size_;
  Mark first_lost_ = 0;
  off_t torn_at_ = 0;        // of that change, the bytes before this offset are kept
  Mark lost_cut_ = kNoMark;  // a truncation that is lost: what was written after it went to other blocks
  std::optional<Survivors> reordered_;
  std::optional<Loss> loss_;
};

std::optional<Loss> UnsyncedFile::lose(const std::optional<Survivors>& survivors) {
  return Undo{*this, survivors}.apply();
}

}  // namespace tools::program
