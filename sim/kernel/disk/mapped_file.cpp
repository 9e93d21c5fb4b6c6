#include "sim/kernel/disk/mapped_file.hpp"

#include <utility>

namespace tools::program {

bool MappedFile::compare(ByteRange range, std::size_t most, const OnWrite& on_write) {
  update(std::exchange(skipped_, {0, 0}), most, nullptr);
  update(range, most, on_write);
  return memory() <= most;
}

void MappedFile::update(ByteRange range, std::size_t most, const OnWrite& on_write) {
  constexpr off_t kAtOnce = 16 * kBlockSize;
  for (off_t from = range.whole_blocks().from; from < range.to && memory() <= most; from += kAtOnce) {
    if (const auto known = blocks_.lower_bound(from); known == blocks_.end() || known->first > from)
      from = std::min(file_.end_of_hole(from) / kBlockSize * kBlockSize,
                      known == blocks_.end() ? kLargestFile : known->first);
    const ByteRange chunk = range.within({from, from + kAtOnce});
    const std::string bytes = file_.read(chunk);
    std::string_view rest = bytes;
    for (off_t begin = from; !rest.empty(); begin += kBlockSize) {
      const ByteRange part = chunk.within({begin, begin + kBlockSize});
      update_block(part, rest.substr(0, static_cast<std::size_t>(part.size())), on_write);
      rest.remove_prefix(static_cast<std::size_t>(part.size()));
    }
  }
}

void MappedFile::update_block(ByteRange part, std::string_view bytes, const OnWrite& on_write) {
  static const std::string kZeros(kBlockSize, '\0');
  const off_t begin = part.whole_blocks().from;
  const auto place = static_cast<std::size_t>(part.from - begin);
  const auto known = blocks_.find(begin);
  const std::string_view old =
      std::string_view{known != blocks_.end() ? known->second : kZeros}.substr(place, bytes.size());
  if (old == bytes) return;
  const off_t first = std::ranges::mismatch(old, bytes).in1 - old.begin();
  const off_t after_last = old.rend() - std::mismatch(old.rbegin(), old.rend(), bytes.rbegin()).first;
  if (on_write) on_write({part.from + first, part.from + after_last}, old.substr(static_cast<std::size_t>(first)));
  blocks_.try_emplace(begin, kZeros).first->second.replace(place, bytes.size(), bytes);
}

}  // namespace tools::program
