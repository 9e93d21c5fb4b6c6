// The files in /etc, /proc and /sys that would tell a server about the real machine.
#pragma once

#include <optional>
#include <string>

#include "sim/process/kernel/calls.hpp"
#include "sim/socket/subnet.hpp"

namespace tools::program {

// Each computer has these.
constexpr std::string_view kNodeDirectory = "/node";
constexpr unsigned kOpenFiles = 16'384;
constexpr std::uint64_t kMemory = std::uint64_t{4} << 30, kFreeMemory = std::uint64_t{3} << 30;

// The text of a file; those of processes are named by /proc/self. No value: it is not one of them.
std::optional<std::string> fixed_file(const std::string& path, const Call& call, const sim::sockets::Subnet& subnet,
                                      core::Member self);

std::int64_t uptime_of(const Call& call);  // seconds

}  // namespace tools::program
