#include "sim/process/files/inotify_file.hpp"

#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include "sim/process/files/host_file.hpp"
#include "sim/process/files/paths.hpp"

namespace tools::program {
namespace {

class InotifyFile final : public HostFile {
 public:
  InotifyFile() : HostFile{0} {}

  [[nodiscard]] std::string_view kind() const override { return "inotify"; }
  [[nodiscard]] const std::shared_ptr<InotifyQueue>& queue() const { return queue_; }

  void refresh(const Call& /*call*/) override {
    queue_->collect();
    set_readable(queue_->size() > 0);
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
  call.machine.file_times->hide_from(file->queue());
  call.process().polled_files.emplace_back(file);
  return HostFile::give(call, file);
}

Outcome change_watch(const Call& call) {
  const auto* const file = file_as<InotifyFile>(call);
  if (file == nullptr) return wrong_file(call);
  const int real = file->queue()->file().get();
  if (call.which() == SYS_inotify_rm_watch) return result_in_host(inotify_rm_watch(real, call.number(1)));
  return result_in_host(
      inotify_add_watch(real, resolve(call, first_named(call)).c_str(), static_cast<std::uint32_t>(call.number(2))));
}

}  // namespace tools::program
