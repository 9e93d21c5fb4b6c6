#include "sim/kernel/system/fixed_files.hpp"

#include <map>

#include "core/base/digest.hpp"
#include "sim/kernel/system/ipc_objects.hpp"
#include "sim/kernel/system/socket_table.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {
namespace {

const std::map<std::string_view, std::string_view>& constant_files() {
  static const std::map<std::string_view, std::string_view> kFiles{
      {"/etc/gai.conf", ""},
      {"/etc/group", "root:x:0:\nnode:x:1000:\nnogroup:x:65534:\n"},
      {"/etc/host.conf", "multi on\n"},
      {"/etc/mtab", kMounts},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\nprotocols: files\nservices: files\n"},
      {"/etc/passwd",
       "root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/node:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n"},
      {"/etc/resolv.conf", "nameserver 10.0.0.254\nsearch .\n"},
      {"/etc/timezone", "Etc/UTC\n"},
      {"/proc/cpuinfo",
       "processor\t: 0\nmodel name\t: simulated\ncpu MHz\t\t: 2000.000\ncpu cores\t: 1\nvendor_id\t: none\nflags\t\t: "
       "fpu tsc sse sse2 lm\n\n"},
      {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
      {"/proc/meminfo",
       "MemTotal: 4194304 kB\nMemFree: 3145728 kB\nMemAvailable: 3145728 kB\nBuffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 "
       "kB\nSwapFree: 0 kB\n"},
      {"/proc/mounts", kMounts},
      {"/proc/net/dev",
       "Inter-| Receive | Transmit\n face |bytes packets errs drop fifo frame compressed multicast|bytes packets errs "
       "drop fifo colls carrier compressed\n    lo: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n  eth0: 0 0 0 0 0 0 0 0 0 0 0 0 0 "
       "0 0 0\n"},
      {"/proc/net/route",
       "Iface\tDestination\tGateway "
       "\tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\neth0\t0000000A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t"
       "0\t0\n"},
      {"/proc/net/unix", "Num       RefCount Protocol Flags    Type St Inode Path\n"},
      {"/proc/sys/fs/file-max", "1048576\n"},
      {"/proc/sys/kernel/ngroups_max", "65536\n"},
      {"/proc/sys/kernel/pid_max", "32768\n"},
      {"/proc/sys/kernel/random/entropy_avail", "256\n"},
      {"/proc/sys/vm/max_map_count", "1048576\n"},
      {"/proc/sys/kernel/osrelease", "6.1.0\n"},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/sys/net/ipv4/ip_local_port_range", "32768\t60999\n"},
      {"/proc/sys/vm/overcommit_memory", "1\n"},
      {"/proc/version", "Linux version 6.1.0 #1\n"},
      {"/proc/vmstat", "pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\n"},
      {"/sys/class/net/lo/address", "00:00:00:00:00:00\n"},
      {"/sys/devices/system/cpu/present", "0\n"},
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

core::Digest machine_id(core::Member self) {
  return {core::mix64(self + 1U), self};
}

std::string boot_id(core::Member self, std::uint64_t boot) {
  const std::uint64_t machine = machine_id(self).high;
  return uuid_of({core::mix64(machine + boot), core::mix64(machine - boot - 1)});
}

std::string hardware_address_text(core::Member self) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const char one : hardware_address_at(sim::address_of(self))) {
    const auto byte = static_cast<unsigned char>(one);
    text += {kDigits[byte / kDigits.size()], kDigits[byte % kDigits.size()], ':'};
  }
  text.back() = '\n';
  return text;
}

std::optional<std::string> fixed_text(const std::string& path, const Call& call, const HostFacts& host) {
  using sim::sockets::Protocol;
  if (const auto found = constant_files().find(path); found != constant_files().end())
    return std::string{found->second};
  if (path == "/etc/hosts") return hosts_of(host.subnet, host.self);
  if (path == "/etc/hostname" || path == "/proc/sys/kernel/hostname") return call.machine.name + "\n";
  if (path == "/etc/machine-id") return machine_id(host.self).hex() + "\n";
  if (path == "/sys/class/net/eth0/address") return hardware_address_text(host.self);
  if (path == "/proc/sys/kernel/random/boot_id") return boot_id(host.self, call.machine.boot);
  if (path == "/proc/sys/kernel/random/uuid")
    return uuid_of({call.program().random.next(), call.program().random.next()});
  if (path == "/proc/uptime") return std::to_string(uptime_of(call)) + ".00 0.00\n";
  if (path == "/proc/net/tcp" || path == "/proc/net/tcp6")
    return socket_table(host.stack, Protocol::tcp, path.back() == '6');
  if (path == "/proc/net/udp" || path == "/proc/net/udp6")
    return socket_table(host.stack, Protocol::udp, path.back() == '6');
  if (path.starts_with("/proc/sysvipc/")) return call.layers().ipc->listing(path.substr(path.rfind('/') + 1));
  if (path != "/proc/stat") return std::nullopt;
  const std::string ticks = "0 0 0 " + std::to_string(uptime_of(call) * 100) + " 0 0 0 0 0 0\n";
  const core::Duration boot =
      call.machine.clock.start_of(CLOCK_REALTIME) - call.machine.clock.start_of(CLOCK_MONOTONIC);
  return "cpu  " + ticks + "cpu0 " + ticks + "btime " + std::to_string(boot.ns / 1'000'000'000) + "\n";
}

}  // namespace

std::map<std::string, std::string> name_files(const sim::sockets::Subnet& subnet, core::Member self,
                                              std::uint64_t boot) {
  std::map<std::string, std::string> files{{"/etc/hosts", hosts_of(subnet, self)},
                                           {"/etc/hostname", subnet.names[self] + "\n"},
                                           {"/etc/machine-id", machine_id(self).hex() + "\n"},
                                           {"/proc/sys/kernel/random/boot_id", boot_id(self, boot)}};
  for (const char* path : {"/etc/passwd", "/etc/group", "/etc/nsswitch.conf"}) files[path] = constant_files().at(path);
  return files;
}

std::string hardware_address_at(sim::sockets::Ip ip) {
  std::string address = "\2\2";
  for (const int shift : {24, 16, 8, 0}) address += static_cast<char>(ip >> shift);
  return address;
}

std::int64_t uptime_of(const Call& call) {
  return call.machine.clock.uptime(call.machine.clock.now()).ns / 1'000'000'000;
}

std::optional<GeneratedFile> fixed_file(const std::string& path, const Call& call, const HostFacts& host) {
  if (path == "/etc/shadow" || path == "/etc/gshadow") return GeneratedFile{S_IFREG};  // not readable
  if (path == "/proc/sysvipc") return GeneratedFile::directory({"msg", "sem", "shm"});
  if (path == "/sys/class/net") return GeneratedFile::directory({"eth0", "lo"});
  if (path == "/sys/class/net/eth0") return GeneratedFile::directory({"address"});
  if (std::optional<std::string> text = fixed_text(path, call, host)) {
    GeneratedFile file = GeneratedFile::file(std::move(*text));
    if (path.starts_with("/etc/")) file.mode |= S_IWUSR;
    return file;
  }
  std::set<std::string> names;
  const std::string within = path + "/";
  for (const auto& [file, text] : constant_files())
    if (file.starts_with(within)) names.emplace(file.substr(0, file.find('/', within.size())).substr(within.size()));
  if (names.empty()) return std::nullopt;
  return GeneratedFile::directory(std::move(names));
}

}  // namespace tools::program
