// Reads a CSV file as we write it, and as spreadsheets save it again: with semicolons or tabs, decimal commas, capitals
// in the header, rows above it, and empty rows. All functions throw BadInput with the line.
#pragma once

#include <cstdint>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include "core/base/text_input.hpp"

namespace tools {

class CsvReader {
 public:
  // The header is the first row that has this column. A later such row replaces it, as after `cat a.csv b.csv`.
  CsvReader(const std::string& path, const std::string& column);

  bool next();

  [[nodiscard]] const std::vector<std::string>& columns() const { return columns_; }  // as the file spells them
  [[nodiscard]] bool has(const std::string& column) const { return place_of(column) < columns_.size(); }
  [[nodiscard]] std::string text(const std::string& column) const;
  [[nodiscard]] std::uint64_t whole(const std::string& column) const;
  double decimal(const std::string& column);

  [[noreturn]] void wrong(const std::string& what) const;

 private:
  bool read_line();
  void split_row();
  [[nodiscard]] std::size_t place_of(const std::string& column) const;  // none: the number of columns
  bool take_header();                                                   // false: the row is none
  [[noreturn]] void no_number(const std::string& column) const;

  std::string path_, key_column_;
  std::ifstream file_;
  core::TextInput in_{file_};
  std::string text_;
  std::size_t line_ = 0;
  char separator_ = ',';
  std::vector<std::string> columns_, row_;
  std::map<std::string, std::size_t> places_;  // of the columns, as spelled and in small letters
  // "1,234" is a decimal comma or a group of digits; other cells may tell which.
  bool has_points_ = false, has_decimal_commas_ = false;
  std::string comma_doubt_, point_doubt_;  // the complaint about the first such cell; "1.234" is alike
};

}  // namespace tools
