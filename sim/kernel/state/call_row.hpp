// All that the host knows about one system call. The rows are in table/call_table.cpp.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "sim/kernel/state/wait.hpp"

namespace tools::program {

struct Call;
class DiskLayer;

// Of an argument. A row spells it as in kRoleNames.
enum class Role : std::uint8_t {
  none,
  number,
  size,
  flags,
  pointer,
  text,
  bytes,  // their count follows
  signal,
  process,  // or thread; the host translates it
  descriptor,
  changed_descriptor,  // the attributes of its file change
  directory,           // from which the next argument counts
  open_flags,
  at_flags,
  status,  // gets the result of stat()
  // Paths:
  path,
  link,  // a final symbolic link is not followed
  changed_path,
  changed_link,
  name,  // it is created or removed
};
constexpr std::array<std::string_view, 20> kRoleNames{"",       "int",  "size", "flags", "ptr",   "text", "bytes",
                                                      "signal", "pid",  "fd",   "fd!",   "dir",   "open", "at",
                                                      "stat",   "path", "link", "path!", "link!", "name"};

class Roles {
 public:
  static constexpr int kArguments = 6;

  // An unknown word does not compile.
  consteval Roles(const char* text) {
    std::string_view words = text;
    for (Role& role : roles_) {
      const std::string_view word = words.substr(0, words.find(' '));
      std::size_t index = 0;
      while (kRoleNames.at(index) != word) ++index;
      role = static_cast<Role>(index);
      words.remove_prefix(std::min(words.size(), word.size() + 1));
    }
  }

  Role operator[](int argument) const { return argument < 0 ? Role::none : roles_[static_cast<std::size_t>(argument)]; }
  // The first such argument; -1 if there is none.
  [[nodiscard]] int find(Role role) const {
    const auto* const found = std::ranges::find(roles_, role);
    return found == roles_.end() ? -1 : static_cast<int>(found - roles_.begin());
  }
  [[nodiscard]] bool is_path(int argument) const { return (*this)[argument] >= Role::path; }
  [[nodiscard]] bool any_path() const { return std::ranges::max(roles_) >= Role::path; }

 private:
  std::array<Role, kArguments> roles_{};
};

using Handler = Outcome(const Call& call);
// No value: the call goes on to the next step, with its arguments as they are now.
using CallStep = std::optional<Outcome>(const Call& call);

// It moves the clock. Calls whose number depends on the machine, as when a runtime searches its libraries, must not.
constexpr unsigned kTimed = 1;
constexpr unsigned kRestarts = 2;        // after a signal handler with SA_RESTART
constexpr unsigned kLookup = 4;          // see must_watch_lookups()
constexpr unsigned kQuiet = 8;           // it is none of Machine::changes
constexpr unsigned kNeverRestarts = 16;  // not even after a signal without a handler

struct CallRow {
  // They run in this order, after paths and ids are translated. The real kernel makes a call that none of them ends.
  struct Steps {
    CallStep* server = nullptr;                                        // on a simulated computer
    CallStep* view = nullptr;                                          // with a FileView
    std::optional<Outcome> (DiskLayer::*disk)(const Call&) = nullptr;  // with a simulated disk
    Handler* all = nullptr;
  };

  int number;
  std::string_view name;
  Roles roles;
  Steps steps{};
  unsigned traits = 0;

  [[nodiscard]] bool has(unsigned trait) const { return (traits & trait) != 0; }
};

}  // namespace tools::program
