#include "sim/kernel/system/ipc_objects.hpp"

#include <sys/mman.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/syscall.h>

#include <sstream>

#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

IpcObjects::Kind IpcObjects::kind_named(std::string_view name) {
  if (name.starts_with("shm")) return Kind::memory;
  return name.starts_with("sem") ? Kind::semaphores : Kind::messages;
}

long IpcObjects::make_real(Object& object) {
  const auto mode = static_cast<int>(object.mode & S_IRWXU);
  if (object.kind == Kind::memory) object.real = shmget(IPC_PRIVATE, object.size, S_IRUSR | SHM_NORESERVE);
  if (object.kind == Kind::semaphores) object.real = semget(IPC_PRIVATE, static_cast<int>(object.size), mode);
  if (object.kind == Kind::messages) object.real = msgget(IPC_PRIVATE, mode);
  if (object.real < 0) return -errno;
  if (object.kind != Kind::memory) return 0;
  object.attached = shmat(object.real, nullptr, SHM_RDONLY);
  madvise(object.attached, object.size, MADV_DONTFORK);  // programs count who is attached
  shmctl(object.real, IPC_RMID, nullptr);
  return set_rights(object, object.mode);
}

// A computer has one user, so the real object gets only the owner's rights.
long IpcObjects::set_rights(Object& object, mode_t mode, msglen_t queue_bytes) {
  msqid_ds status{};  // the largest of the three, which all begin with the rights
  status.msg_perm.uid = geteuid();
  status.msg_perm.gid = getegid();
  status.msg_perm.mode = mode & S_IRWXU;
  status.msg_qbytes = queue_bytes;
  const long result = object.kind == Kind::semaphores ? syscall(SYS_semctl, object.real, 0, IPC_SET, &status)
                                                      : syscall(object.kind == Kind::memory ? SYS_shmctl : SYS_msgctl,
                                                                object.real, IPC_SET, &status);
  if (result != 0) return -errno;
  object.mode = mode & ACCESSPERMS;
  return 0;
}

void IpcObjects::remove_real(Object& object) {
  if (object.attached != nullptr) shmdt(std::exchange(object.attached, nullptr));
  if (object.kind == Kind::semaphores) semctl(std::exchange(object.real, -1), 0, IPC_RMID);
  if (object.kind == Kind::messages) msgctl(std::exchange(object.real, -1), IPC_RMID, nullptr);
  object.key = IPC_PRIVATE;
}

bool IpcObjects::empty() const {
  const auto is_removed = [](const auto& one) {
    return one.second.kind == Kind::memory ? one.second.attached == nullptr : one.second.real < 0;
  };
  return queues_.empty() && std::ranges::all_of(objects_, is_removed);
}

void IpcObjects::clear() {
  for (auto& [id, object] : std::exchange(objects_, {})) remove_real(object);
  for (const std::string& name : std::exchange(queues_, {})) syscall(SYS_mq_unlink, name.c_str());
}

std::optional<Outcome> IpcObjects::get(const Call& call) {
  const Kind kind = kind_of(call);
  const int flags = call.number(kind == Kind::messages ? 1 : 2);
  const std::size_t size = kind == Kind::memory ? call.argument(1) : static_cast<unsigned>(call.number(Role::number));
  Object wanted{kind, call.number(0), size, call.process().shown_id, static_cast<mode_t>(flags & ACCESSPERMS)};
  if (wanted.key != IPC_PRIVATE) {
    for (const auto& [id, known] : objects_) {
      if (known.kind != kind || known.key != wanted.key) continue;
      if ((flags & IPC_CREAT) != 0 && (flags & IPC_EXCL) != 0) return Answer{-EEXIST};
      if (size > known.size) return Answer{-EINVAL};
      const mode_t asked = (wanted.mode | wanted.mode << 3 | wanted.mode << 6) & S_IRWXU;
      return Answer{(asked & ~known.mode) != 0 ? -EACCES : id};
    }
    if ((flags & IPC_CREAT) == 0) return Answer{-ENOENT};
  }
  if (const long failed = make_real(wanted); failed != 0) return Answer{failed};
  objects_.emplace(next_id_, wanted);
  return Answer{next_id_++};
}

std::optional<Outcome> IpcObjects::use(const Call& call) {
  const auto found = objects_.find(call.number(0));
  if (found == objects_.end() || found->second.kind != kind_of(call) || found->second.real < 0) return Answer{-EINVAL};
  call.argument(0) = static_cast<RegisterValue>(found->second.real);
  return std::nullopt;
}

std::optional<Outcome> IpcObjects::control(const Call& call) {
  const int id = call.number(0), command = call.number(kind_of(call) == Kind::semaphores ? 2 : 1);
  if (use(call)) return Answer{-EINVAL};
  Object& object = objects_.at(id);
  const bool is_detached = object.kind == Kind::memory && object.attached == nullptr;
  if (shmid_ds status{}; is_detached && shmctl(object.real, IPC_STAT, &status) != 0 && errno != EACCES)
    return Answer{-EINVAL};
  if (command == IPC_STAT) {
    if (make_now(call) == 0) show_status(call, object);
    return CallMade{};
  }
  if (command == IPC_SET) {
    constexpr msglen_t kMostQueued = 16'384;  // MSGMNB
    const Address given = call.argument(call.roles().find(Role::pointer));
    ipc_perm rights{};
    if (!read_memory(call.thread.id, given, &rights, sizeof rights)) return Answer{-EFAULT};
    const msglen_t bytes = object.kind == Kind::messages ? read_value<msqid_ds>(call.thread.id, given).msg_qbytes : 0;
    return Answer{bytes > kMostQueued ? -EPERM : set_rights(object, rights.mode, bytes)};
  }
  if (object.kind == Kind::semaphores && command >= GETPID && command <= SETALL) return std::nullopt;
  if (command == IPC_RMID) remove_real(object);
  const bool locks = object.kind == Kind::memory && (command == SHM_LOCK || command == SHM_UNLOCK);
  return Answer{command == IPC_RMID || locks ? 0 : -EINVAL};
}

// Times only show whether something has happened: programs wait for the first operation on a semaphore.
void IpcObjects::show_status(const Call& call, const Object& object) {
  const int argument = call.roles().find(Role::pointer);
  const auto show = [&](ipc_perm& rights, std::initializer_list<time_t*> times, std::initializer_list<pid_t*> ids) {
    rights = value_in<ipc_perm>(bytes_of(object.key) +
                                bytes_of(std::array{kUserId, kUserId, kUserId, kUserId, object.mode}));
    for (time_t* time : times) *time = *time == 0 ? 0 : call.machine.clock.date().ns / 1'000'000'000;
    for (pid_t* id : ids)
      *id = call.machine.threads.find_real_process(*id) != nullptr ? call.machine.threads.shown_id_of(*id) : 0;
  };
  if (object.kind == Kind::memory) {
    auto status = read_value<shmid_ds>(call.thread.id, call.argument(argument));
    show(status.shm_perm, {&status.shm_atime, &status.shm_dtime, &status.shm_ctime}, {&status.shm_lpid});
    status.shm_cpid = object.creator;
    if (object.attached != nullptr)
      --status.shm_nattch;
    else
      status.shm_perm.mode |= SHM_DEST;
    answer_with(call, argument, status);
  } else if (object.kind == Kind::semaphores) {
    auto status = read_value<semid_ds>(call.thread.id, call.argument(argument));
    show(status.sem_perm, {&status.sem_otime, &status.sem_ctime}, {});
    answer_with(call, argument, status);
  } else {
    auto status = read_value<msqid_ds>(call.thread.id, call.argument(argument));
    show(status.msg_perm, {&status.msg_stime, &status.msg_rtime, &status.msg_ctime},
         {&status.msg_lspid, &status.msg_lrpid});
    answer_with(call, argument, status);
  }
}

std::optional<Outcome> IpcObjects::name_queue(const Call& call) {
  const std::string name =
      "bellwether-" + hex_text(call.layers().view->unique()) + "-" + read_text(call.thread.id, call.argument(0));
  queues_.insert(name);
  call.lend(0, name);
  return std::nullopt;
}

std::optional<std::string> IpcObjects::listing(std::string_view name) const {
  const std::map<std::string_view, std::pair<const char*, const char*>> columns{
      {"shm",
       {"size cpid lpid nattch uid gid cuid cgid atime dtime ctime rss swap", "0 0 0 1000 1000 1000 1000 0 0 0 0 0"}},
      {"sem", {"nsems uid gid cuid cgid otime ctime", "1000 1000 1000 1000 0 0"}},
      {"msg", {"cbytes qnum lspid lrpid uid gid cuid cgid stime rtime ctime", "0 0 0 1000 1000 1000 1000 0 0 0"}}};
  if (!columns.contains(name)) return std::nullopt;
  std::ostringstream text;
  text << "key id perms " << columns.at(name).first << '\n';
  for (const auto& [id, one] : objects_)
    if (one.kind == kind_named(name) && (one.kind == Kind::memory ? one.attached != nullptr : one.real >= 0))
      text << one.key << ' ' << id << ' ' << std::oct << one.mode << std::dec << ' ' << one.size << ' '
           << columns.at(name).second << '\n';
  return text.str();
}

}  // namespace tools::program
