#include "net/secure/group_keys.hpp"

#include <fcntl.h>
#include <gnutls/crypto.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>

#include "core/base/text_input.hpp"
#include "net/secure/mac.hpp"
#include "net/store/disk_file.hpp"
#include "net/wire/hex.hpp"

namespace net {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kSecretBytes = 32, kMostKeys = 100;
constexpr const char* kKeyFileHead =
    "# A key of a bellwether group. Whoever can read this file belongs to the group.\n"
    "# The first key is used, all are accepted. To change it while the group runs: add a new key below\n"
    "# the old one on each machine, then move it to the top on each, then delete the old one on each.\n";

// One block of HKDF-Expand (RFC 5869): a key is random, so it needs no HKDF-Extract.
std::string derived(std::string_view secret, std::string_view purpose, std::string_view group) {
  return mac(secret, std::string(purpose) + '\0' + std::string(group) + '\x01');
}

GroupKey key_for(std::string_view secret, std::string_view group) {
  return {.id = hex_of(derived(secret, "bellwether id", group).substr(0, 8)),
          .tls = derived(secret, "bellwether tls", group),
          .datagrams = derived(secret, "bellwether datagrams", group)};
}

// Empty: it is no key.
std::string secret_in(std::string_view text) {
  const auto digit = [](char c) { return c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1; };
  std::string secret;
  if (text.size() != 2 * kSecretBytes) return secret;
  for (std::size_t i = 0; i < text.size(); i += 2) {
    const int high = digit(text[i]), low = digit(text[i + 1]);
    if (high < 0 || low < 0) return "";
    secret += static_cast<char>(high << 4 | low);
  }
  return secret;
}

[[noreturn]] void fail(const fs::path& file, const std::string& what) {
  throw KeyError(file.string() + ": " + what);
}

// As it is for ssh: a key that others can read protects nothing. But root may let a group of this process read it,
// which is how a container gets a secret.
void check_owner(const fs::path& file) {
  struct stat status {};
  if (stat(file.c_str(), &status) != 0)
    fail(file, std::string("cannot be read: ") + std::strerror(errno) + "; `bellwether keygen -o` makes a key file");
  const bool own_to_change = geteuid() == 0 && (status.st_mode & S_IWUSR) != 0;
  const bool lent =
      status.st_uid == 0 && !own_to_change && (status.st_gid == getegid() || group_member(status.st_gid) != 0);
  if ((status.st_mode & (S_IRWXG | S_IRWXO)) != 0 && !(lent && (status.st_mode & (S_IWGRP | S_IRWXO)) == 0))
    fail(file, "other users may read or change this key; make it yours alone: chmod 600 " + file.string() +
                   ", or let root own it, with your group and the mode 440");
}

fs::path home() {
  if (const char* const set = std::getenv("HOME"); set != nullptr && *set != '\0') return set;
  const passwd* const user = getpwuid(geteuid());
  return user == nullptr ? "" : user->pw_dir;
}

}  // namespace

GroupKeys::GroupKeys(const std::vector<std::string>& secrets, std::string_view group) {
  for (const std::string& secret : secrets) keys_.push_back(key_for(secret, group));
}

GroupKeys GroupKeys::read(const fs::path& file, std::string_view group) {
  check_owner(file);
  std::ifstream bytes(file, std::ios::binary);
  const std::optional<std::string> text = core::read_bytes(bytes, 1 << 20);
  if (!text) fail(file, "is larger than 1 MiB, so it is no file of keys; `bellwether keygen -o FILE` makes one");
  std::istringstream in{core::plain_lines(*text)};
  std::vector<std::string> secrets;
  std::size_t number = 0;
  for (std::string line; std::getline(in, line);) {
    ++number;
    line.erase(line.find_last_not_of(" \t") + 1).erase(0, line.find_first_not_of(" \t"));
    if (line.empty() || line.front() == '#') continue;
    if (const auto flaw = core::flaw_in(line)) fail(file, "line " + std::to_string(number) + ": " + flaw->what);
    secrets.push_back(secret_in(line));
    if (secrets.back().empty() || secrets.size() > kMostKeys)
      fail(file,
           "line " + std::to_string(number) + " is not a key of 64 hex digits, as `bellwether keygen` makes them");
  }
  if (secrets.empty()) fail(file, "has no key; `bellwether keygen -o FILE` makes a file with one");
  return {secrets, group};
}

const GroupKey* GroupKeys::find(std::string_view id) const {
  const auto found = std::ranges::find(keys_, id, &GroupKey::id);
  return found == keys_.end() ? nullptr : &*found;
}

std::string random_secret() {
  std::string secret(kSecretBytes, '\0');
  if (gnutls_rnd(GNUTLS_RND_KEY, secret.data(), secret.size()) < 0)
    throw KeyError("no key can be made: the system gives no random numbers");
  return secret;
}

// Written under another name first, so that nobody ever finds half a key, and linked, so that of two who do this at
// once only one makes the file.
void write_new_key(const fs::path& file) {
  const std::string fresh = file.string() + "." + std::to_string(getpid()) + ".new";
  const std::string text = kKeyFileHead + hex_of(random_secret()) + '\n';
  int error = 0;
  try {
    DiskFile out{fresh, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW};
    out.write(text);
    out.sync();
    out.close();
    if (link(fresh.c_str(), file.c_str()) != 0) error = errno;
    remove_path(fresh);
    sync_folder(file.parent_path());
  } catch (const StoreError& failure) {
    unlink(fresh.c_str());
    const std::string what = failure.what();
    fail(file, what.substr(what.rfind("cannot be")));
  }
  if (error == EEXIST) fail(file, "exists already, and a key that is overwritten is lost; choose another file");
  if (error != 0) fail(file, std::string("cannot be written: ") + std::strerror(error));
}

fs::path local_key_file() {
  const char* const state = std::getenv("XDG_STATE_HOME");
  const fs::path base = state != nullptr && *state != '\0' ? fs::path(state) : home() / ".local/state";
  const fs::path file = base / "bellwether" / "local.key";
  std::error_code error;
  if (fs::exists(file, error)) return file;
  fs::create_directories(file.parent_path(), error);
  try {
    write_new_key(file);
  } catch (const KeyError&) {
    if (!fs::exists(file, error)) throw;  // else another node has just made it
  }
  return file;
}

}  // namespace net
