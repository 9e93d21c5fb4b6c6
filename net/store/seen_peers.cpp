#include "net/store/seen_peers.hpp"

#include <algorithm>
#include <fstream>
#include <utility>

#include "core/base/codec.hpp"
#include "core/base/text_input.hpp"

namespace net {
namespace {

constexpr std::string_view kSeenHead = "bellwether-seen 1\n";

}  // namespace

SeenPeers::SeenPeers(std::filesystem::path file, std::size_t members, std::span<const std::uint64_t> starts,
                     OnFailedWrite on_failure)
    : file_{std::move(file)}, on_failure_{std::move(on_failure)}, own_start_{starts.back()}, peers_(members) {
  const std::string content = core::read_all(std::ifstream{file_});
  if (!content.starts_with(kSeenHead)) return;
  std::pair<std::string, std::uint64_t> sealed;
  core::Reader(std::string_view{content}.substr(kSeenHead.size())).get(sealed);
  if (core::checksum(sealed.first) != sealed.second) return;
  std::pair<std::uint64_t, std::vector<SeenPeer>> read;
  core::Reader(sealed.first).get(read);
  if (read.second.size() == members && std::ranges::count(starts, read.first) > 0) peers_ = std::move(read.second);
}

void SeenPeers::on_report(core::Member peer, const SeenPeer& report) {
  SeenPeer& seen = peers_[peer];
  if (std::exchange(seen.memory, report.memory) != report.memory) seen.position = {};
  on_position(peer, report.position);
  if (std::exchange(seen.start, report.start) != report.start) save(true);
}

// Written over its old content: to replace a file would make the node wait for the journal of the file system.
void SeenPeers::save(bool sync) {
  if (!changed_ && !sync) return;
  core::Writer content, out{std::string(kSeenHead)};
  content.put(own_start_), content.put(peers_);
  const std::string bytes = content.take();
  out.put(bytes), out.put(core::checksum(bytes));
  const std::string all = out.take();
  const auto write = [&] {
    if (!open_) open_.emplace(file_, O_WRONLY | O_CREAT, kPublicFile);
    open_->write(all);
    if (sync) open_->sync();
    if (sync) sync_folder(file_.parent_path());
  };
  changed_ = !try_to_write(write, on_failure_);
}

}  // namespace net
