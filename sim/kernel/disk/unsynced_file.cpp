#include "sim/kernel/disk/unsynced_file.hpp"

namespace tools::program {
namespace {

// `bytes` begin at the offset `from`, and may end early.
std::string part_of(std::string_view bytes, off_t from, ByteRange part) {
  bytes.remove_prefix(std::min(bytes.size(), static_cast<std::size_t>(part.from - from)));
  return std::string{bytes.substr(0, static_cast<std::size_t>(part.size()))};
}

}  // namespace

void UnsyncedFile::add(const Change& change, ByteRange range, std::string_view old, off_t old_size) {
  if (change.kind == Change::Kind::resize) ++resizes_;
  if (change.kind == Change::Kind::resize || range.to > old_size) sizes_.push_back({change, range, old_size});
  for (off_t begin = range.whole_blocks().from; begin < range.to; begin += kBlockSize) {
    const ByteRange part = range.within({begin, begin + kBlockSize});
    Block& block = blocks_[begin];
    block.failed = false;
    keep(block, block.pieces.end(), {change, part, part_of(old, range.from, part), part.to > old_size});
  }
}

void UnsyncedFile::keep(Block& block, std::list<Piece>::iterator before, Piece piece) {
  memory_ += piece.memory();
  block.pieces.insert(before, std::move(piece));
}

bool UnsyncedFile::sync(ByteRange range, Mark until) {
  const std::size_t pending = sizes_.size();
  sync_resizes(until);
  const off_t written = sync_bytes(range, until);
  if (range.to < kLargestFile) range.to = written;
  for (; !sizes_.empty() && sizes_.front().change.mark <= until; sizes_.pop_front()) {
    if (range.to <= sizes_.front().before) break;
    if (range.to >= sizes_.front().range.to || range.to >= (sizes_.size() > 1 ? sizes_[1].before : file_.size()))
      continue;
    sizes_.front().before = range.to;
    return true;
  }
  return sizes_.size() < pending;
}

void UnsyncedFile::sync_resizes(Mark until) {
  for (auto next = sizes_.begin(); resizes_ > 0 && next->change.mark <= until;) {
    const SizeChange one = *next++;
    if (one.change.kind != Change::Kind::resize) continue;
    sync_bytes(one.range, one.change.mark);
    next = sizes_.erase(sizes_.begin(), next);
    --resizes_;
  }
}

off_t UnsyncedFile::sync_bytes(ByteRange range, Mark until) {
  off_t end = 0;
  for (auto next = blocks_.lower_bound(range.whole_blocks().from); next != blocks_.end() && next->first < range.to;) {
    Block& block = next->second;
    for (auto piece = block.pieces.begin(); !block.failed && piece != block.pieces.end() && piece->change.mark <= until;
         piece = block.pieces.erase(piece)) {
      for (const ByteRange rest : {piece->range.within({0, range.from}), piece->range.within({range.to})})
        if (!rest.empty())
          keep(block, piece, {piece->change, rest, part_of(piece->old, piece->range.from, rest), piece->appends});
      if (const ByteRange synced = piece->range.within(range); !synced.empty()) end = std::max(end, synced.to);
      memory_ -= piece->memory();
    }
    next = block.pieces.empty() ? blocks_.erase(next) : std::next(next);
  }
  return end;
}

std::optional<Loss> UnsyncedFile::fail(ByteRange range, Mark until) {
  sync_resizes(until);
  std::optional<Loss> loss;
  for (auto next = blocks_.lower_bound(range.whole_blocks().from); next != blocks_.end() && next->first < range.to;
       ++next) {
    if (std::exchange(next->second.failed, true)) continue;
    for (const Piece& piece : next->second.pieces) add_to(loss, piece.change, piece.range);
  }
  if (loss) loss->path = file_.path();
  return loss;
}

void UnsyncedFile::add_to(std::optional<Loss>& loss, const Change& change, ByteRange bytes) {
  if (!loss) loss = {change, change};
  if (change.mark < loss->first.mark) loss->first = change;
  if (change.mark > loss->last.mark) loss->last = change;
  loss->bytes.add(bytes);
}

}  // namespace tools::program
