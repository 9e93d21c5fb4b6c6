// The key with which a node shows that it belongs to its group, and the token of its clients. Both may be changed while
// the node runs.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <filesystem>
#include <optional>

#include "net/member/node_log.hpp"
#include "net/member/node_options.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/secure/credentials.hpp"

namespace tools {

// The file to use: --key or, for a group that stays on this machine, the one that all of the user's groups share here.
// Empty: none, and everybody is trusted. Throws BadInput if others could reach the node and it has neither a key nor
// --insecure.
std::filesystem::path key_file_of(const KeyOptions& key, const std::string& host);

net::GroupKeys read_keys(const std::filesystem::path& file, const std::string& group);  // throws BadInput

std::string read_token(const std::filesystem::path& file);  // throws BadInput
// Of a file that was read before. Nothing: it is wrong now, or it is a pipe.
std::optional<std::string> reread_token(const std::filesystem::path& file);

class KeyFile {
 public:
  // `key.file`: from key_file_of(). Throws BadInput.
  KeyFile(boost::asio::io_context& io, const KeyOptions& key, std::string group, net::Sender self, Log log);
  KeyFile(const KeyFile&) = delete;
  KeyFile& operator=(const KeyFile&) = delete;

  [[nodiscard]] net::Credentials* credentials() { return credentials_ ? &*credentials_ : nullptr; }

 private:
  void wait();
  void reload_if_changed();
  void reload_token();

  const std::filesystem::path file_, token_file_;
  const std::string group_;
  const Log log_;
  std::optional<net::Credentials> credentials_;
  std::filesystem::file_time_type read_{}, token_read_{};  // their times when they were read
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
