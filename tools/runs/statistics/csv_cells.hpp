// Text in the cells of a CSV file (RFC 4180, with plain line feeds), so that a spreadsheet takes none for a formula.
#pragma once

#include <string>
#include <vector>

namespace tools {

// A cell that begins with = + - or @, and is no number, gets an apostrophe before it. Control characters other
// than line feeds and tabs become blanks.
std::string csv_row(const std::vector<std::string>& cells);

// Takes that apostrophe away again.
std::string text_of_cell(const std::string& cell);

}  // namespace tools
