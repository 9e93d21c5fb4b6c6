#include "sim/kernel/disk/disk_records.hpp"

#include <deque>

#include "sim/hardware/machine/disk.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools::program {
namespace {

// "12 bytes of log at offset 0"
std::string bytes_text(const ByteRanges& bytes, const std::string& file) {
  const ByteRange span = bytes.span();
  return sim::counted(static_cast<std::uint64_t>(bytes.size()), "byte") + " of " + file +
         (bytes.size() == span.size()
              ? " at offset " + std::to_string(span.from)
              : " between offsets " + std::to_string(span.from) + " and " + std::to_string(span.to));
}

std::string times_text(const Loss& loss) {
  const std::string first = sim::in_seconds(loss.first.at), last = sim::in_seconds(loss.last.at);
  if (loss.last.kind == Change::Kind::mapped_write) return "through a mapping since " + first;
  return first == last ? "at " + first : "from " + first + " to " + last;
}

std::string contents_text(const Loss& loss, const std::string& file) {
  // Of a mapping, only the first and the last changed byte of each block are known.
  std::string text = loss.last.kind == Change::Kind::mapped_write ? "loses up to " : "loses ";
  text += loss.bytes.size() > 0 ? bytes_text(loss.bytes, file) + ", written " : "the resize of " + file + " ";
  text += times_text(loss);
  if (loss.leaves_zeros) text += "; zeros are left in their place";
  if (loss.size_after != loss.size_before)
    text += "; its size goes from " + std::to_string(loss.size_before) + " to " + std::to_string(loss.size_after);
  return text;
}

std::string sync_of_directory(const std::string& file) {
  const std::size_t slash = file.rfind('/');
  return slash == std::string::npos ? "fsync of the working directory"
                                    : "fsync of the directory " + file.substr(0, std::max<std::size_t>(slash, 1));
}

// Reports show only the first few, so names, writes and mapped writes take turns. The oldest name is first, since the
// others may lie below it, and the newest write.
std::vector<const Loss*> by_interest(const std::vector<Loss>& losses) {
  std::deque<const Loss*> names, written, mapped;
  for (const Loss& one : losses)
    if (one.last.kind >= Change::Kind::create)
      names.push_front(&one);
    else
      (one.last.kind == Change::Kind::mapped_write ? mapped : written).push_back(&one);
  std::vector<const Loss*> all;
  for (std::size_t i = 0; all.size() < losses.size(); ++i)
    for (const auto* kind : {&names, &written, &mapped})
      if (i < kind->size()) all.push_back((*kind)[i]);
  return all;
}

}  // namespace

std::string DiskRecords::name_of(const std::string& real) const {
  return real.empty() ? "" : as_utf8(naming_(real));
}

core::Details DiskRecords::details_of(const Loss& loss) const {
  const std::string file = name_of(loss.path);
  core::Details details{.detail = sync_of_directory(file), .file = file, .written = loss.first.at};
  switch (loss.last.kind) {
    case Change::Kind::create:
      details.text = "loses the name " + file + ", created " + times_text(loss);
      break;
    case Change::Kind::rename:
      details.text = "loses the rename of " + name_of(loss.moved_from) + " to " + file + " " + times_text(loss);
      break;
    case Change::Kind::remove:
      details.text = "loses the removal of " + file + " " + times_text(loss);
      break;
    default:
      details.text = contents_text(loss, file);
      details.detail = (loss.last.kind == Change::Kind::mapped_write ? "msync of " : "fsync of ") + file;
      if (loss.sync_failed) details.detail = "a new write and sync, after the sync that failed";
  }
  return details;
}

void DiskRecords::on_crash(const std::vector<Loss>& losses) {
  held_.reset();
  failed_syncs_ = 0;
  std::vector<const Loss*> told = by_interest(losses);
  told.resize(std::min(told.size(), kMostLosses));
  for (const Loss* const loss : told) record_loss(details_of(*loss), loss->bytes);
  if (losses.size() > kMostLosses)
    record_loss({.text = "loses " + sim::counted(losses.size() - kMostLosses, "more change") + " of files and names",
                 .written = losses.back().first.at},
                {});
}

void DiskRecords::on_failed_sync(const std::string& real, const std::optional<Loss>& loss) {
  if (++failed_syncs_ > kMostLosses) return;
  const std::string file = name_of(real);
  const std::string fails{sim::kFailsToSync};
  if (!loss || loss->bytes.size() == 0)
    return record_loss({.text = fails + (file.empty() ? "its disk" : file), .file = file, .written = now()}, {});
  record_loss(
      {.text = fails + bytes_text(loss->bytes, file) + ", written " + times_text(*loss) + "; they stay only in memory",
       .file = file,
       .written = loss->first.at},
      loss->bytes);
}

void DiskRecords::on_damage(const std::string& real, ByteRange range, const std::string& text) {
  ByteRanges bytes;
  bytes.add(range);
  record_loss({.text = text, .file = name_of(real), .written = now()}, bytes);
}

void DiskRecords::record_loss(const core::Details& details, const ByteRanges& bytes) {
  const auto count = static_cast<std::uint64_t>(bytes.size());
  const auto offset = static_cast<core::Seq>(count > 0 ? bytes.span().from : 0);
  recorder_.on({.kind = core::Kind::loss, .node = node_, .seq = offset, .number = count, .more = &details});
}

void DiskRecords::on_call(std::string_view type, const std::string& real) {
  if (held_) return;  // one io_submit can do several things
  core::Details details{.detail = std::string{type}, .file = name_of(real)};
  const core::Record record{.at = now(), .kind = core::Kind::call, .node = node_, .more = &details};
  const std::uint64_t left = recorder_.left_until_trigger(record);
  if (left > 1) recorder_.on(record);
  if (left == 1)
    held_ = {std::move(details), timeline_.push({now() + core::Duration{1}, sim::Due::Kind::kernel, node_})};
}

void DiskRecords::on_due(const sim::Due& due) {
  if (!held_ || held_->event != due.insertion_number()) return;
  recorder_.on({.kind = core::Kind::call, .node = node_, .more = &held_->details});
  held_.reset();
}

}  // namespace tools::program
