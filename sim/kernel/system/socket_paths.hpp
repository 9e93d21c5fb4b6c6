// Finds Unix sockets by their paths in a FileView.
#pragma once

#include "sim/kernel/system/path_walk.hpp"

namespace tools::program {

// As walk_path(), with a path for the kernel that fits into an address. bind() is about to create the socket.
FoundPath find_socket(const Call& call, const std::string& name);

// For bind(), connect(), sendto() and sendmsg() of a program without servers. It still reaches the sockets of the real
// machine.
CallStep translate_socket_path;

}  // namespace tools::program
