// A computer's System V objects and POSIX message queues. They are real, but their keys, ids and names are its own.
#pragma once

#include <sys/ipc.h>
#include <sys/msg.h>

#include <map>
#include <set>

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

class IpcObjects {
 public:
  IpcObjects() = default;
  ~IpcObjects() { clear(); }
  IpcObjects(const IpcObjects&) = delete;
  IpcObjects& operator=(const IpcObjects&) = delete;

  void clear();  // as by a reboot
  [[nodiscard]] bool empty() const;

  CallStep get, use, control;  // shmget(), shmat(), shmctl(), and their like for semaphores and messages
  CallStep name_queue;
  // The text of this file in /proc/sysvipc. Times and counts of use are 0.
  [[nodiscard]] std::optional<std::string> listing(std::string_view name) const;

 private:
  enum class Kind : std::uint8_t { memory, semaphores, messages };
  struct Object {
    Kind kind;
    key_t key;
    std::size_t size;
    pid_t creator;
    mode_t mode = 0;
    int real = -1;
    // The real segment is removed at once, and lives by this. So not even a killed host leaves it behind.
    void* attached = nullptr;
  };

  static Kind kind_named(std::string_view name);
  static Kind kind_of(const Call& call) { return kind_named(call.thread.row->name); }
  static long make_real(Object& object);
  static long set_rights(Object& object, mode_t mode, msglen_t queue_bytes = 0);
  static void remove_real(Object& object);
  static void show_status(const Call& call, const Object& object);

  std::map<int, Object> objects_;  // by the ids that programs see
  int next_id_ = 1;
  std::set<std::string> queues_;  // their real names
};

template <auto Step>
std::optional<Outcome> on_ipc(const Call& call) {
  return (call.layers().ipc->*Step)(call);
}

}  // namespace tools::program
