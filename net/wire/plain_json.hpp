// JSON without a tree, for the two lines that come by the hundred thousand each second: a submitted event and its
// acknowledgement. The reader knows only their usual forms. Where it gives up, the caller parses the line as any other.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace net {

// Each function consumes what it names. False: something else comes, valid or not, and the reader is of no further use.
class PlainJsonReader {
 public:
  // REQUIRES: the text outlives the reader.
  explicit PlainJsonReader(std::string_view text) : left_{text} {}

  // `field(key)` consumes the value of that key, and returns as the functions here do.
  bool object(auto&& field) {
    constexpr int kMostKeys = 8;
    if (!take('{')) return false;
    for (int keys = 0; keys < kMostKeys; ++keys) {
      std::string_view key;
      if (!word(key) || !take(':') || !field(key)) return false;
      if (!take(',')) return take('}');
    }
    return false;
  }
  bool word(std::string_view& value);  // a string of ASCII without escapes
  bool text(std::string& value);       // any string
  bool number(std::uint64_t& value);
  bool truth(bool& value);
  bool end();

 private:
  void skip_space();
  bool take(char wanted);

  std::string_view left_;
};

// Appends the text of json_of_bytes().
void append_json(std::string& out, std::string_view bytes);
void append_json(std::string& out, std::uint64_t number);

}  // namespace net
