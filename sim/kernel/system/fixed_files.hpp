// The files in /etc, /proc and /sys that would tell a server about the real machine.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "sim/kernel/state/calls.hpp"
#include "sim/kernel/tcp_ip/stack.hpp"

namespace tools::program {

// Each computer has these.
constexpr std::string_view kNodeDirectory = "/node";
constexpr std::uint64_t kMemory = std::uint64_t{4} << 30, kFreeMemory = std::uint64_t{3} << 30;
constexpr const char* kMounts = "/dev/vda / ext4 rw 0 0\nproc /proc proc rw 0 0\n";

struct HostFacts {
  const sim::sockets::Subnet& subnet;
  const sim::sockets::Stack& stack;
  core::Member self;
};

struct GeneratedFile {
  mode_t mode = 0;
  std::string text{};             // or where a link leads
  std::set<std::string> names{};  // in a directory
  std::string nameless{};         // of a link to a pipe, a removed file or the like: the real link

  static GeneratedFile file(std::string text) { return {S_IFREG | 0444, std::move(text)}; }
  static GeneratedFile link(std::string target) { return {S_IFLNK | 0777, std::move(target)}; }
  static GeneratedFile directory(std::set<std::string> names) { return {S_IFDIR | 0755, "", std::move(names)}; }
};

// No value: it is not one of them.
std::optional<GeneratedFile> fixed_file(const std::string& path, const Call& call, const HostFacts& host);

// Those that name users, hosts, the machine and its boot, by their paths.
std::map<std::string, std::string> name_files(const sim::sockets::Subnet& subnet, core::Member self,
                                              std::uint64_t boot);

std::int64_t uptime_of(const Call& call);  // seconds

// The six bytes of the MAC address of the node that has this IP address.
std::string hardware_address_at(sim::sockets::Ip ip);

}  // namespace tools::program
