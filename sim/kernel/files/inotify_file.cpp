#include "sim/kernel/files/inotify_file.hpp"

#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include "sim/kernel/files/host_file.hpp"
#include "sim/kernel/files/paths.hpp"
#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {
namespace {

bool is_open_or_mapped(const Process& process, FileKey file) {
  std::error_code ended;
  for (const auto& entry : std::filesystem::directory_iterator{"/proc/" + std::to_string(process.id) + "/fd", ended})
    if (struct stat about{}; stat(entry.path().c_str(), &about) == 0 && key_of(about) == file) return true;
  return std::ranges::any_of(read_mappings(process.id), [&](const Mapping& one) {
    return one.inode == std::to_string(file.second) && one.path.ends_with(" (deleted)");
  });
}

void end_unused_watches(const Machine& machine, InotifyQueue& queue) {
  queue.end_watches_of_removed([&](FileKey file) {
    return std::ranges::any_of(machine.threads.processes(),
                               [&](const Process* one) { return !one->ended && is_open_or_mapped(*one, file); });
  });
}

class InotifyFile final : public HostFile {
 public:
  InotifyFile() : HostFile{0} {}

  [[nodiscard]] std::string_view kind() const override { return "inotify"; }
  [[nodiscard]] const std::shared_ptr<InotifyQueue>& queue() const { return queue_; }

  void refresh(const Call& call) override {
    queue_->collect();
    end_unused_watches(call.machine, *queue_);
    set_readable(queue_->size() > 0, queue_->take_news());
  }
  Outcome control(const Call& call) override {
    refresh(call);
    if (call.number(1) != FIONREAD) return MakeCall{};
    return answer_with(call, 2, static_cast<int>(queue_->size()));
  }

 private:
  std::string take(const Call& call, std::size_t room) override {
    std::string events = queue_->take(room);
    refresh(call);
    return events;
  }

  std::shared_ptr<InotifyQueue> queue_ = std::make_shared<InotifyQueue>();
};

}  // namespace

Outcome open_inotify(const Call& call) {
  const auto file = std::make_shared<InotifyFile>();
  if (!file->queue()->file()) {
    call.warn_gravely(
        "cannot use inotify: this run is not repeatable; raise fs.inotify.max_user_instances, or use a lower -j");
    return Answer{-EMFILE};
  }
  call.machine.file_times->watchers().add(file->queue());
  call.process().polled_files.emplace_back(file);
  return HostFile::give(call, file);
}

Outcome change_watch(const Call& call) {
  auto* const file = file_as<InotifyFile>(call);
  if (file == nullptr) return wrong_file(call);
  file->refresh(call);
  const int real = file->queue()->file().get();
  if (call.which() == SYS_inotify_rm_watch) return result_in_host(inotify_rm_watch(real, call.number(1)));
  return result_in_host(
      file->queue()->watch(resolve(call, first_named(call)), static_cast<std::uint32_t>(call.number(2))));
}

void tell_watchers_of_removal(Machine& machine, FileKey file) {
  for (const auto& queue : machine.file_times->watchers().all()) {
    queue->on_removed(file);
    end_unused_watches(machine, *queue);
  }
}

void tell_watchers_of_closing(Machine& machine) {
  for (const auto& queue : machine.file_times->watchers().all()) end_unused_watches(machine, *queue);
}

}  // namespace tools::program
