// std::cout, std::cerr and std::clog as a node's code sees them. They write to the streams of the process, but their
// formats, states and buffers are the node's own.
#pragma once

#include <array>
#include <ostream>
#include <streambuf>

namespace tools {

class StandardStreams {
 public:
  StandardStreams();

  // Of the stream with this symbol, or null.
  [[nodiscard]] const void* address_of(const char* name) const;
  // Since its construction, or since that of the streams with which it has last exchanged.
  [[nodiscard]] bool is_changed() const;
  void exchange(StandardStreams& other);

 private:
  // It has no members: code that names std::cout relies on the layout of std::ostream.
  class Stream : public std::ostream {
   public:
    explicit Stream(std::streambuf* buffer) : std::ostream{buffer} {}
    void exchange(Stream& other);
  };

  std::array<Stream, 3> streams_;
};

}  // namespace tools
