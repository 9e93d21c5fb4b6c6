// Placeholders such as {name}, {number} and {others:TEXT} in the commands, variables and files of servers. Other
// braces are ordinary text, as in JSON, and so is a shell's ${name}.
#pragma once

#include <string>
#include <string_view>

#include "core/group/config.hpp"

namespace sim {

// These are replaced before a run: by the scenario's directory, by the value of --program, and by this program's path.
constexpr std::string_view kHerePlaceholder = "{here}", kProgramPlaceholder = "{program}",
                           kOwnPlaceholder = "{bellwether}";

// The text for this member.
std::string expand_placeholders(std::string_view text, const core::Config& group, core::Member self);

// A list that names its separator stays in one word of a command. Returns the distance to its end; 0: none begins
// there.
std::size_t unbroken_length(std::string_view command, std::size_t at);

// The whole word is {all...:TEXT} or {others...:TEXT}.
bool is_list_of_arguments(std::string_view word);

// Why the text cannot be expanded; "": it can.
std::string placeholder_problem(std::string_view text);

// A remark on something like {nmae}; "": there is nothing of that kind.
std::string misspelt_placeholder(std::string_view text);

// The same on any other word in braces, such as {id}, unless the command has code in which those are usual.
std::string unknown_placeholder(std::string_view command);

}  // namespace sim
