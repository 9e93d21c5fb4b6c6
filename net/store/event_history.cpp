#include "net/store/event_history.hpp"

#include <fstream>
#include <sstream>

#include "core/order/snapshot.hpp"
#include "net/wire/hex.hpp"

namespace net {

namespace fs = std::filesystem;

namespace {

// The first line of a file: format, version, and the checksum of the entries that follow.
std::string history_head(std::string_view entries) {
  return "bellwether-history 1 " + hex_of(core::checksum(entries)) + "\n";
}

const std::size_t kHeadBytes = history_head("").size();

// Leaves room for the head. So the entries are written once, and never moved.
core::Writer begin_file() {
  std::string content(kHeadBytes, ' ');
  content.reserve(EventHistory::kFileBytes);
  return core::Writer{std::move(content)};
}

}  // namespace

EventHistory::EventHistory(fs::path folder, std::uint64_t limit, HistoryFirst* store, OnFailedWrite on_failure)
    : folder_{std::move(folder)}, store_{store}, on_failure_{std::move(on_failure)}, limit_{limit} {
  std::error_code error, unreadable;
  for (fs::directory_iterator next(folder_, error), end; next != end; next.increment(error)) {
    File file{.bytes = next->file_size(unreadable)};
    char dash = 0;
    std::istringstream(next->path().filename().string()) >> file.first >> dash >> file.last;
    if (!unreadable && path_of(file) == next->path()) keep(file);
  }
  drop_beyond(limit_);
}

void EventHistory::remove_newest(core::Seq base, core::Seq end) {
  for (auto file = files_.upper_bound(base); file != files_.end() && file->second.last <= end;) {
    remove_path(path_of(file->second));
    bytes_ -= file->second.bytes;
    file = files_.erase(file);
  }
}

void EventHistory::clear() {
  if (files_.empty()) return;
  remove_newest(0, UINT64_MAX);
  sync_folder(folder_);
}

// Looks for the oldest file and for one other, in turn. Whoever has deleted one may have deleted more.
void EventHistory::find_deleted() {
  if (files_.empty()) return;
  const auto is_deleted = [this](const File& file) {
    std::error_code error;
    return file.unsaved.empty() && !fs::exists(path_of(file), error) && !error;
  };
  auto next = files_.upper_bound(looked_for_);
  if (next == files_.end()) next = files_.begin();
  looked_for_ = next->first;
  if (!is_deleted(files_.begin()->second) && !is_deleted(next->second)) return;
  for (const auto& [first, file] : files_)
    if (is_deleted(file)) damaged_.insert(first);
}

std::vector<fs::path> EventHistory::set_aside_damaged() {
  if (const core::Seq next = next_after(checked_); next != UINT64_MAX) {
    checked_ = next;
    std::ignore = read(next);
  }
  find_deleted();
  std::vector<fs::path> paths;
  for (const core::Seq first : std::exchange(damaged_, {})) {
    const auto file = files_.extract(first);
    if (!file) continue;
    bytes_ -= file.mapped().bytes;
    paths.push_back(path_of(file.mapped()));
    std::error_code ignored;
    fs::rename(paths.back(), paths.back().string() + ".damaged", ignored);
  }
  return paths;
}

fs::path EventHistory::path_of(const File& file) const {
  return folder_ / (std::to_string(file.first) + "-" + std::to_string(file.last));
}

bool EventHistory::has(core::Seq seq) const {
  if (files_.empty() || seq > files_.rbegin()->second.last) return false;
  const auto later = files_.upper_bound(seq);
  return later != files_.begin() && seq <= std::prev(later)->second.last;
}

void EventHistory::add(core::Seq seq, core::Epoch epoch, const core::Event& event) {
  if (unwritten_.first != 0 && seq != unwritten_.last + 1) flush();
  added_ = seq;
  if (limit_ == 0 || has(seq)) return;
  if (unwritten_.first == 0) {
    unwritten_.first = seq;
    entries_ = begin_file();
  }
  unwritten_.last = seq;
  unwritten_.bytes += size_of(event);
  entries_.put(seq), entries_.put(epoch), entries_.put(event);
  if (unwritten_.bytes > kFileBytes) flush();
}

void EventHistory::flush(Sync sync) {
  if (unwritten_.first != 0) write(std::exchange(unwritten_, {}), entries_.take(), sync);
  if (store_ != nullptr) store_->on_complete(added_);
}

void EventHistory::fill(std::span<const core::Entry> entries) {
  if (entries.empty() || first_missing(entries.front().seq) != entries.front().seq) return;
  const core::Seq first = entries.front().seq, last = std::min(entries.back().seq, next_after(first) - 1);
  core::Writer out = begin_file();
  for (const core::Entry& entry : entries.first(last - first + 1)) out.put(entry);
  write({first, last}, out.take(), Sync::now);
}

// A full history would drop at once what is older than its first file.
core::Seq EventHistory::first_missing(core::Seq from) const {
  if (limit_ == 0) return UINT64_MAX;
  from = std::max(from, dropped_ + 1);
  if (!files_.empty() && bytes_ + 2 * kFileBytes > limit_) from = std::max(from, files_.begin()->first);
  auto file = files_.upper_bound(from);
  if (file != files_.begin()) --file;
  for (; file != files_.end() && file->first <= from; ++file) from = std::max(from, file->second.last + 1);
  return from;
}

bool EventHistory::may_have_dropped() const {
  constexpr std::uint64_t kLargestFile = 2 << 20;
  return bytes_ + kLargestFile > limit_;
}

void EventHistory::write(File file, std::string content, Sync sync) {
  content.replace(0, kHeadBytes, history_head(std::string_view{content}.substr(kHeadBytes)));
  file.bytes = content.size();
  if (!try_to_write([&] { save(file, content, sync); }, on_failure_)) file.unsaved = content;  // not its spare room
  keep(std::move(file));
  drop_beyond(limit_);
}

void EventHistory::save(const File& file, std::string_view content, Sync sync) {
  make_private_folder(folder_);
  if (sync == Sync::now) return replace_file(path_of(file), content);
  DiskFile out{path_of(file), O_WRONLY | O_CREAT | O_TRUNC};
  out.write(content);
  if (store_ != nullptr) return store_->on_written(std::move(out));
  out.close();
}

void EventHistory::keep(File file) {
  constexpr std::uint64_t kBlock = 4 << 10;  // of the disk
  file.bytes += kBlock - file.bytes % kBlock;
  if (files_.emplace(file.first, file).second) bytes_ += file.bytes;
}

// A file that cannot be removed only takes room, until the next start.
void EventHistory::drop_beyond(std::uint64_t limit) {
  for (std::error_code ignored; bytes_ > limit; files_.erase(files_.begin())) {
    fs::remove(path_of(files_.begin()->second), ignored);
    bytes_ -= files_.begin()->second.bytes;
    dropped_ = std::max(dropped_, files_.begin()->second.last);
  }
}

std::vector<core::Entry> EventHistory::read(core::Seq from) const {
  const auto later = files_.upper_bound(from);
  if (later == files_.begin()) return {};
  std::string content = std::prev(later)->second.unsaved;
  if (content.empty()) {
    std::ifstream file(path_of(std::prev(later)->second), std::ios::binary);
    if (!file && errno != ENOENT) return {};         // as with too many open files: it may be intact
    content.resize(std::prev(later)->second.bytes);  // not by a stream, which would take a lack of memory for the end
    content.resize(static_cast<std::size_t>(file.read(content.data(), std::ssize(content)).gcount()));
  }
  const std::string_view bytes = std::string_view{content}.substr(content.find('\n') + 1);
  if (!content.starts_with(history_head(bytes))) {
    damaged_.insert(std::prev(later)->first);
    return {};
  }
  std::vector<core::Entry> entries;
  for (core::Reader in(bytes); !in.left().empty();) {
    core::Entry entry;
    in.get(entry);
    if (in.ok() && entry.seq == from + entries.size()) entries.push_back(std::move(entry));
  }
  return entries;
}

core::Seq EventHistory::next_after(core::Seq seq) const {
  const auto later = files_.upper_bound(seq);
  return later == files_.end() ? UINT64_MAX : later->first;
}

}  // namespace net
