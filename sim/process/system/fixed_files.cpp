#include "sim/process/system/fixed_files.hpp"

#include <map>

#include "core/base/digest.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {
namespace {

const std::map<std::string_view, std::string_view>& constant_files() {
  static const std::map<std::string_view, std::string_view> kFiles{
      {"/etc/gai.conf", ""},
      {"/etc/group", "root:x:0:\nnode:x:1000:\n"},
      {"/etc/host.conf", "multi on\n"},
      {"/etc/mtab", "/dev/vda / ext4 rw 0 0\n"},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\nprotocols: files\nservices: files\n"},
      {"/etc/passwd", "root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/node:/bin/sh\n"},
      {"/etc/resolv.conf", "nameserver 10.0.0.254\nsearch .\n"},
      {"/etc/timezone", "Etc/UTC\n"},
      {"/proc/cpuinfo", "processor\t: 0\nmodel name\t: simulated\ncpu MHz\t\t: 2000.000\ncpu cores\t: 1\n\n"},
      {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
      {"/proc/meminfo",
       "MemTotal: 4194304 kB\nMemFree: 3145728 kB\nMemAvailable: 3145728 kB\nBuffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 "
       "kB\nSwapFree: 0 kB\n"},
      {"/proc/mounts", "/dev/vda / ext4 rw 0 0\n"},
      {"/proc/self/mounts", "/dev/vda / ext4 rw 0 0\n"},
      {"/proc/self/statm", "65536 8192 1024 256 0 8192 0\n"},
      {"/proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 1699999000\n"},
      {"/proc/sys/kernel/osrelease", "6.1.0\n"},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/sys/net/ipv4/ip_local_port_range", "32768\t60999\n"},
      {"/proc/sys/vm/overcommit_memory", "1\n"},
      {"/proc/version", "Linux version 6.1.0 #1\n"},
      {"/sys/devices/system/cpu/online", "0\n"},
      {"/sys/devices/system/cpu/possible", "0\n"}};
  return kFiles;
}

// Programs that share a localhost may also expect each other at the address of their own host name.
std::string hosts_of(const sim::sockets::Subnet& subnet, core::Member self) {
  std::string text = "127.0.0.1 localhost\n::1 ip6-localhost\n";
  for (core::Member member = 0; member < subnet.names.size(); ++member) {
    const bool local = subnet.shared_localhost && member == self;
    text += sim::address_text(local ? sim::sockets::kLoopback : sim::address_of(member)) + " " + subnet.names[member] +
            "\n";
  }
  return text;
}

std::string uuid_of(core::Digest bits) {
  std::string text = bits.hex();
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) text.insert(dash, "-");
  return text + "\n";
}

}  // namespace

std::int64_t uptime_of(const Call& call) {
  return (call.machine.clock.now() + VirtualClock::kMonotonicStart).ns / 1'000'000'000;
}

std::optional<std::string> fixed_file(const std::string& path, const Call& call, const sim::sockets::Subnet& subnet,
                                      core::Member self) {
  if (const auto found = constant_files().find(path); found != constant_files().end())
    return std::string{found->second};
  const std::string id = std::to_string(call.process().shown_id);
  const core::Digest machine{core::mix64(self + 1U), self};
  if (path == "/etc/hosts") return hosts_of(subnet, self);
  if (path == "/etc/hostname" || path == "/proc/sys/kernel/hostname") return subnet.names[self] + "\n";
  if (path == "/etc/machine-id") return machine.hex() + "\n";
  if (path == "/proc/sys/kernel/random/boot_id") return uuid_of(machine);
  if (path == "/proc/sys/kernel/random/uuid")
    return uuid_of({call.program().random.next(), call.program().random.next()});
  if (path == "/proc/uptime") return std::to_string(uptime_of(call)) + ".00 0.00\n";
  if (path == "/proc/self/stat")
    return id +
           " (server) R 1 1 1 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 100000 268435456 8192 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 "
           "0 0 0 0 0 0 0 0 0 0 0\n";
  if (path == "/proc/self/status")
    return "Name:\tserver\nState:\tR (running)\nTgid:\t" + id + "\nPid:\t" + id +
           "\nPPid:\t1\nTracerPid:\t0\nUid:\t1000\t1000\t1000\t1000\nGid:\t1000\t1000\t1000\t1000\nVmSize:\t262144 "
           "kB\nVmHWM:\t32768 kB\nVmRSS:\t32768 kB\nThreads:\t1\n";
  return std::nullopt;
}

}  // namespace tools::program
