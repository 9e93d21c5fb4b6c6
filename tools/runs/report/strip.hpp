// One row of a picture made of characters.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text/excerpt.hpp"
#include "tools/base/style.hpp"

namespace tools {

enum class Ink : std::uint8_t { plain, faint, green, yellow, red };

std::string painted(const std::string& text, Ink ink, const Style& style);

class Strip {
 public:
  explicit Strip(std::size_t columns) : cells_(columns) {}

  // Writes text (UTF-8) from a column on; the strip cuts off what is too long.
  void put(std::size_t column, std::string_view text, Ink ink = Ink::plain);
  // True if the columns from `from` to before `to` are blank. Columns outside the strip count as blank.
  [[nodiscard]] bool blank(std::size_t from, std::size_t to) const;
  [[nodiscard]] bool blank() const { return blank(0, cells_.size()); }

  // Without the blanks at its end.
  [[nodiscard]] std::string text(const Style& style) const;

 private:
  struct Cell {
    std::string glyph = " ";
    Ink ink = Ink::plain;
  };

  std::vector<Cell> cells_;
};

}  // namespace tools
