#include "tools/programs/hosted/standard_streams.hpp"

#include <iostream>
#include <locale>
#include <string_view>

namespace tools {
namespace {

// The process may give its stream another buffer at any time.
class PassingBuffer final : public std::streambuf {
 public:
  explicit PassingBuffer(std::ostream& to) : to_{to} {}

 private:
  int_type overflow(int_type one) override {
    return one == traits_type::eof() ? 0 : to_.rdbuf()->sputc(traits_type::to_char_type(one));
  }
  std::streamsize xsputn(const char* text, std::streamsize size) override { return to_.rdbuf()->sputn(text, size); }
  int sync() override { return to_.rdbuf()->pubsync(); }

  std::ostream& to_;
};

struct StandardStream {
  std::string_view symbol;  // in libstdc++
  PassingBuffer buffer;
  std::ios::fmtflags flags = std::ios::skipws | std::ios::dec;
};

std::array<StandardStream, 3> standard_streams{
    {{"_ZSt4cout", PassingBuffer{std::cout}},
     {"_ZSt4cerr", PassingBuffer{std::cerr}, std::ios::skipws | std::ios::dec | std::ios::unitbuf},
     {"_ZSt4clog", PassingBuffer{std::clog}}}};

bool is_as_new(const std::ostream& stream, const StandardStream& first) {
  constexpr std::streamsize kPrecision = 6;
  return stream.rdbuf() == &first.buffer && stream.flags() == first.flags && stream.good() && stream.width() == 0 &&
         stream.precision() == kPrecision && stream.fill() == ' ' && stream.tie() == nullptr &&
         stream.exceptions() == std::ios::goodbit && stream.getloc() == std::locale::classic();
}

}  // namespace

StandardStreams::StandardStreams()
    : streams_{Stream{&standard_streams[0].buffer}, Stream{&standard_streams[1].buffer},
               Stream{&standard_streams[2].buffer}} {
  for (std::size_t i = 0; i < streams_.size(); ++i) streams_[i].flags(standard_streams[i].flags);
}

const void* StandardStreams::address_of(const char* name) const {
  for (std::size_t i = 0; i < streams_.size(); ++i)
    if (standard_streams[i].symbol == name) return static_cast<const std::ostream*>(&streams_[i]);
  return nullptr;
}

bool StandardStreams::is_changed() const {
  for (std::size_t i = 0; i < streams_.size(); ++i)
    if (!is_as_new(streams_[i], standard_streams[i])) return true;
  return false;
}

void StandardStreams::exchange(StandardStreams& other) {
  for (std::size_t i = 0; i < streams_.size(); ++i) streams_[i].exchange(other.streams_[i]);
}

void StandardStreams::Stream::exchange(Stream& other) {
  swap(other);
  std::streambuf* const own = rdbuf();
  set_rdbuf(other.rdbuf());
  other.set_rdbuf(own);
}

}  // namespace tools
