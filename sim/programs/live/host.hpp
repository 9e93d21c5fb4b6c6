// What the real machine allows, and how this process leaves it for namespaces of its own.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace tools::live {

struct Abilities {
  std::string no_namespaces;        // why there are none; "": there are
  std::string mkfs;                 // the path of mkfs.ext4; "": this user cannot mount an image
  std::vector<std::string> mounts;  // of the real machine
};

// From now on this process has no real network, and nobody else sees its mounts. Those and its devices end with it.
// REQUIRES: it has one thread.
Abilities leave_host();

std::vector<std::string> mount_points();

// These throw BadInput.
int checked(long result, const std::string& what);
void write_text(const std::filesystem::path& file, const std::string& text);
// In the user namespace of that process, the user of this one is the user of a simulated node.
void map_node_user(int process);

}  // namespace tools::live
