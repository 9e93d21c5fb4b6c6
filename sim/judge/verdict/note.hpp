// A sentence of the verdict that decides nothing.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace sim {

// The part of a note or warning that is the same in all runs.
inline std::string topic_of(const std::string& text) {
  return text.substr(0, text.find(';'));
}

struct Note {
  enum class Kind : std::uint8_t {
    remark,
    untested,       // what the run was meant to test, and did not
    slow_recovery,  // that breaks no rule
    only_posix,     // the failure needs that model of a disk
    unexercised,    // for JSON; in a story, the accounts of the rules say it
  };

  std::string text;
  Kind kind = Kind::remark;

  [[nodiscard]] bool is_in_each_report() const { return kind == Kind::untested || kind == Kind::slow_recovery; }
  friend auto operator<=>(const Note&, const Note&) = default;
};
using Notes = std::vector<Note>;

inline Note untested(const std::string& why) {
  return {"not tested: " + why, Note::Kind::untested};
}

inline std::vector<std::string> texts_of(const Notes& notes) {
  std::vector<std::string> texts;
  texts.reserve(notes.size());
  for (const Note& note : notes) texts.push_back(note.text);
  return texts;
}

}  // namespace sim
