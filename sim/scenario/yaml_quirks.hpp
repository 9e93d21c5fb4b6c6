// Where yaml-cpp differs from the specifications of YAML and JSON, or cannot be bounded from outside.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sim::yaml {

// How far the text has only strings, punctuation, numbers and JSON's three words: so no comments, and no other quotes.
std::size_t length_of_json(std::string_view text);

// JSON writes characters beyond U+FFFF as pairs of escapes, which the parser refuses. They become YAML's \U escapes.
std::string with_joined_surrogates(std::string_view text);

// The parser gives single bytes for the escapes \_ and \N. They become UTF-8.
std::string with_whole_characters(const std::string& scalar);

// The parser reads all of a [list] or {map} before it reports any of it, and needs a hundred bytes for each sign. This
// is a beginning of the text that seems to exceed a limit by itself, and is cheap to try first; "": there is none.
std::string suspect_beginning(std::string_view text, std::size_t most_values);

// The parser refuses tabs in some lines that have only blanks or a comment. Such lines lose their indentation,
// except in the text that follows a `|` or `>`.
std::string without_tabs_in_empty_lines(std::string_view text);

// Of a tab among the blanks before the first word of this line, from 1; 0: there is none.
int column_of_indenting_tab(std::string_view text, int line);

// The first line that begins with ```; 0: none.
int line_of_markdown_fence(std::string_view text);

}  // namespace sim::yaml
