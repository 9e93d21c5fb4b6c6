// How messages are separated on a connection. The first byte tells the form: `{` begins JSON, one object a line;
// kBinary begins the binary form: its version (1 byte), a hash of the group's name (8 bytes), then each message after
// its length (4 bytes). Numbers are little-endian.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include "net/wire/limits.hpp"

namespace net {

enum class Form : std::uint8_t { unknown, json, binary };

constexpr char kBinary = '\xB7';
constexpr char kBinaryVersion = 3;

// The first bytes of a connection in this form.
std::string preamble(Form form, std::string_view group);
// Appends an encoded message with its separator or length. REQUIRES: the message is in this form.
void append_frame(std::string& out, Form form, std::string_view message);

// Splits received bytes into messages.
class Frames {
 public:
  explicit Frames(std::string group) : group_{std::move(group)} {}

  void feed(std::string_view bytes);
  // The next complete message; valid until feed(). Nothing: more bytes are needed, or error() tells what is wrong.
  std::optional<std::string_view> next();

  [[nodiscard]] Form form() const { return form_; }
  // Of a message that is not complete yet.
  [[nodiscard]] std::size_t waiting_bytes() const { return bytes_.size() - at_; }
  // Gives back the memory of a long message that was consumed.
  void shrink();
  // What is wrong with the stream; once set, no more messages come. Empty: nothing.
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  [[nodiscard]] std::string_view rest() const { return std::string_view(bytes_).substr(at_); }
  void begin();
  void begin_binary();
  std::optional<std::string_view> next_line();
  std::optional<std::string_view> next_counted();
  void fail(std::string why);

  std::string group_;
  Form form_ = Form::unknown;
  std::string bytes_;  // received; consumed up to at_
  std::size_t at_ = 0;
  std::size_t searched_ = 0;  // bytes after at_ that contain no end of line
  std::string error_;
};

}  // namespace net
