#include "sim/kernel/files/signal_file.hpp"

#include <sys/signalfd.h>
#include <sys/syscall.h>

#include "sim/kernel/files/host_file.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

signalfd_siginfo as_record(const siginfo_t& info) {
  signalfd_siginfo record{};
  record.ssi_signo = static_cast<std::uint32_t>(info.si_signo);
  record.ssi_code = info.si_code;
  (info.si_code == SI_TIMER ? record.ssi_tid : record.ssi_pid) = static_cast<std::uint32_t>(info.si_pid);
  (info.si_code == SI_TIMER ? record.ssi_overrun : record.ssi_uid) = info.si_uid;
  if (info.si_signo == SIGCHLD && info.si_code > 0) {
    record.ssi_status = info.si_status;
  } else {
    record.ssi_int = info.si_int;
    record.ssi_ptr = reinterpret_cast<Address>(info.si_ptr);
  }
  return record;
}

class SignalFile final : public HostFile {
 public:
  explicit SignalFile(std::uint64_t mask) : HostFile{sizeof(signalfd_siginfo)}, mask_{mask} {}

  [[nodiscard]] std::string_view kind() const override { return "signalfd"; }
  void refresh(const Call& call) override {
    const std::uint64_t before = std::exchange(seen_, pending(call));
    set_readable(seen_ != 0, (seen_ & ~before) != 0);
  }
  void set_mask(std::uint64_t mask) { mask_ = mask; }

 private:
  // As on Linux, a thread that is already in its call finds a signal before the handler of that signal runs.
  [[nodiscard]] std::uint64_t pending(const Call& call) const {
    const pid_t thread = call.thread.id;
    const std::uint64_t wanted = pending_signals(thread) & mask_;
    if (wanted == 0) return 0;
    const std::uint64_t blocked = wanted & blocked_signals(thread);
    return blocked == wanted ? wanted : blocked | (wanted & caught_signals(thread));
  }

  std::string take(const Call& call, std::size_t room) override {
    call.change_to(SYS_rt_sigtimedwait, {0, VirtualClock::scratch(), VirtualClock::zeros(), sizeof mask_});
    call.lend(0, bytes_of(mask_));
    std::string bytes;
    while (bytes.size() + sizeof(signalfd_siginfo) <= room && pending(call) != 0 && attempt(call) > 0)
      bytes += bytes_of(
          as_record(shown_signal(call.machine, read_value<siginfo_t>(call.thread.id, VirtualClock::scratch()))));
    refresh(call);
    return bytes;
  }

  std::uint64_t mask_, seen_ = 0;
};

}  // namespace

Outcome open_signal_file(const Call& call) {
  const auto mask = read_value<std::uint64_t>(call.thread.id, call.argument(1));
  if (call.number(0) == -1) {
    const auto file = std::make_shared<SignalFile>(mask);
    call.process().polled_files.emplace_back(file);
    return HostFile::give(call, file);
  }
  auto* const file = file_as<SignalFile>(call);
  if (file == nullptr) return wrong_file(call);
  file->set_mask(mask);
  return Answer{call.number(0)};
}

}  // namespace tools::program
