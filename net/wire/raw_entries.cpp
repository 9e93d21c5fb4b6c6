#include "net/wire/raw_entries.hpp"

#include "core/base/codec.hpp"

namespace net {
namespace {

constexpr std::string_view kRawHead = "ENTRIES ";
// A line end, and this byte itself, which UTF-8 never has, become this byte and their complement.
constexpr char kRawEscape = '\xC0';

}  // namespace

std::string raw_line_of(const std::vector<core::Entry>& entries) {
  core::Writer out;
  out.put(entries);
  const std::string bytes = out.take();
  std::string line{kRawHead};
  std::size_t done = 0, line_end = bytes.find('\n'), escape = bytes.find(kRawEscape);
  for (std::size_t next = 0; (next = std::min(line_end, escape)) != std::string::npos; done = next + 1) {
    line.append(bytes, done, next - done).append({kRawEscape, static_cast<char>(~bytes[next])});
    (next == line_end ? line_end : escape) = bytes.find(bytes[next], next + 1);
  }
  return line.append(bytes, done);
}

std::optional<std::vector<core::Entry>> entries_in_raw_line(std::string_view line) {
  if (!line.starts_with(kRawHead)) return std::nullopt;
  line.remove_prefix(kRawHead.size());
  std::string bytes;
  for (std::size_t escape = 0; (escape = line.find(kRawEscape)) != std::string_view::npos;
       line.remove_prefix(escape + 2)) {
    if (escape + 1 == line.size()) return std::nullopt;
    bytes.append(line.substr(0, escape)) += static_cast<char>(~line[escape + 1]);
  }
  bytes += line;
  std::vector<core::Entry> entries;
  core::Reader in{bytes};
  in.get(entries);
  return in.done() ? std::optional{std::move(entries)} : std::nullopt;
}

}  // namespace net
