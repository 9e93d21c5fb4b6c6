#include "sim/kernel/system/socket_paths.hpp"

#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <cerrno>

namespace tools::program {
namespace {

// `slot`: see Call::lend(). Returns 0 or -errno.
long translate_address(const Call& call, int slot, RegisterValue& at, RegisterValue& size) {
  std::array<char, sizeof(sockaddr_un) + 1> address{};  // the path need not end with a zero
  const auto given_size = static_cast<socklen_t>(size);
  if (at == 0 || given_size > sizeof(sockaddr_un) || read_value<sa_family_t>(call.thread.id, at) != AF_UNIX) return 0;
  read_memory(call.thread.id, at, address.data(), given_size);
  const std::string name = &address[sizeof(sa_family_t)];
  if (name.empty()) return 0;
  const FoundPath found = find_socket(call, name);
  if (found.failed != 0 || found.for_kernel.empty()) return found.failed;
  const std::string real = std::string{address.data(), sizeof(sa_family_t)} + found.for_kernel + '\0';
  at = call.machine.clock.lend(slot, real);
  size = real.size();
  return 0;
}

long translate_header(const Call& call) {
  auto header =
      read_value<std::array<RegisterValue, sizeof(msghdr) / sizeof(RegisterValue)>>(call.thread.id, call.argument(1));
  const RegisterValue given = header[0];
  const long failed = translate_address(call, 2, header[0], header[1]);
  if (header[0] != given) call.lend(1, {reinterpret_cast<const char*>(header.data()), sizeof header});
  return failed;
}

}  // namespace

FoundPath find_socket(const Call& call, const std::string& name) {
  const bool binds = call.which() == SYS_bind;
  FoundPath found = walk_path(call, kByPath, name, {.follows = !binds, .changes = binds, .of_name = binds});
  std::string& real = found.for_kernel;
  if (real.size() >= sizeof(sockaddr_un::sun_path))
    real = std::filesystem::path{real}.lexically_relative(proc_link(call, "cwd"));
  if (real.size() < sizeof(sockaddr_un::sun_path)) return found;
  call.warn("cannot use the socket " + name +
            ", whose real path is too long; use a relative path, or a shorter TMPDIR");
  return {-ENAMETOOLONG};
}

std::optional<Outcome> translate_socket_path(const Call& call) {
  if (call.machine.is_server()) return std::nullopt;  // see UnixNames
  const int address = call.which() == SYS_sendto ? 4 : 1;
  const long failed = call.which() == SYS_sendmsg
                          ? translate_header(call)
                          : translate_address(call, address, call.argument(address), call.argument(address + 1));
  if (failed != 0) return Answer{failed};
  return std::nullopt;
}

}  // namespace tools::program
