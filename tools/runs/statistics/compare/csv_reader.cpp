#include "tools/runs/statistics/compare/csv_reader.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstring>
#include <optional>
#include <regex>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/scenario/suggest.hpp"
#include "tools/base/input_place.hpp"
#include "tools/runs/statistics/csv_cells.hpp"

namespace tools {
namespace {

constexpr std::size_t kLongestRow = 1 << 20, kMostRowsAbove = 20, kLongestNumber = 64;

template <class Number>
std::optional<Number> number_in(const std::string& text) {
  Number value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool right = error == std::errc{} && *end == '\0' && std::abs(static_cast<double>(value)) < 1e20;
  return right ? std::optional{value} : std::nullopt;
}

// Spreadsheets group digits by blanks of several widths, or by apostrophes.
std::string without_blanks(std::string text) {
  for (const std::string_view blank : {" ", "\u00A0", "\u202F", "'", "\u2019"})
    for (std::size_t at = 0; (at = text.find(blank, at)) != std::string::npos;) text.erase(at, blank.size());
  return text;
}

}  // namespace

CsvReader::CsvReader(const std::string& path, const std::string& column)
    : path_{path}, key_column_{column}, file_{input_path(path), std::ios::binary} {
  if (!file_) throw BadInput(path + ": cannot be read: " + std::strerror(errno));
  while (columns_.empty() && line_ < kMostRowsAbove && read_line()) {
    for (const char separator : {',', ';', '\t', '|'}) {
      separator_ = separator;
      split_row();
      if (take_header()) break;
    }
  }
  if (!columns_.empty()) return;
  const bool empty = line_ == 0;
  line_ = 1;
  wrong(empty ? "is empty" : "there is no column '" + column + "'; name a file as `run --csv` writes it");
}

bool CsvReader::take_header() {
  const auto has_cell = [&](const std::string& name) { return std::ranges::count(row_, name, sim::lower) > 0; };
  const bool replaces_it =
      !columns_.empty() && !row_.empty() && sim::lower(row_.front()) == sim::lower(columns_.front());
  if (row_.size() < 2 || !(columns_.empty() || replaces_it) || !has_cell(key_column_)) return false;
  columns_ = row_;
  places_.clear();
  for (std::size_t i = 0; i < columns_.size(); ++i) places_.try_emplace(columns_[i], i);
  for (std::size_t i = 0; i < columns_.size(); ++i) places_.try_emplace(sim::lower(columns_[i]), i);
  return true;
}

// A row goes on in the next line while a quote is open.
bool CsvReader::read_line() {
  using Line = core::TextInput::Line;
  text_.clear();
  std::string part;
  for (bool open = true, first = true; open; first = false) {
    const Line read = in_.read_line(part, kLongestRow - std::min(kLongestRow, text_.size()));
    if (file_.bad()) throw BadInput(path_ + ": cannot be read: " + std::strerror(errno));
    if (read == Line::none && first) return false;
    ++line_;
    if (read == Line::too_long) wrong("this row is longer than 1 MiB; is a quote not closed?");
    if (read == Line::none) wrong("the file ends within quotes");
    if (const auto flaw = core::flaw_in(part)) wrong(flaw->what);
    (text_ += first ? "" : "\n") += part;
    open = (std::ranges::count(part, '"') % 2 != 0) == first;
  }
  return true;
}

void CsvReader::split_row() {
  row_ = {""};
  bool quoted = false;
  for (std::size_t at = 0; at < text_.size(); ++at) {
    const char c = text_[at];
    if (c == '"' && quoted && text_[at + 1] == '"')
      row_.back() += text_[++at];
    else if (c == '"')
      quoted = !quoted;
    else if (c == separator_ && !quoted)
      row_.emplace_back();
    else
      row_.back() += c;
  }
  for (std::string& cell : row_) cell = sim::trimmed(cell);
  while (!row_.empty() && row_.back().empty()) row_.pop_back();
}

bool CsvReader::next() {
  while (read_line()) {
    split_row();
    if (row_.empty() || take_header()) continue;
    if (row_.size() > columns_.size())
      wrong("has " + std::to_string(row_.size()) + " fields, but the header has " + std::to_string(columns_.size()));
    row_.resize(columns_.size());
    return true;
  }
  if (!comma_doubt_.empty() && (has_points_ || (separator_ != ';' && !has_decimal_commas_)))
    throw BadInput(comma_doubt_);
  if (!point_doubt_.empty() && has_decimal_commas_) throw BadInput(point_doubt_);
  return false;
}

std::size_t CsvReader::place_of(const std::string& column) const {
  auto found = places_.find(column);
  if (found == places_.end()) found = places_.find(sim::lower(column));
  return found == places_.end() ? columns_.size() : found->second;
}

std::string CsvReader::text(const std::string& column) const {
  const std::size_t place = place_of(column);
  if (place == columns_.size()) wrong("there is no column '" + column + "'; name a file as `run --csv` writes it");
  return text_of_cell(row_[place]);
}

std::uint64_t CsvReader::whole(const std::string& column) const {
  static const std::regex kForm{R"((\d+|[1-9]\d{0,2}(?:[.,]\d{3})+)(?:[.,]00?)?)"};
  const std::string cell = without_blanks(text(column));
  if (const auto plain = number_in<std::uint64_t>(cell)) return *plain;
  std::smatch parts;
  std::string digits = cell.size() < kLongestNumber && std::regex_match(cell, parts, kForm) ? parts.str(1) : "";
  std::erase_if(digits, [](char c) { return c == '.' || c == ','; });
  if (const auto grouped = number_in<std::uint64_t>(digits)) return *grouped;
  no_number(column);
}

double CsvReader::decimal(const std::string& column) {
  std::string cell = without_blanks(text(column));
  const std::size_t comma = cell.rfind(','), point = cell.rfind('.');
  const auto may_group = [&](std::size_t sign) { return sign <= 3 && cell.size() - sign == 4 && cell.front() != '0'; };
  const auto note_doubt = [&](std::string& doubt, const std::string& sign) {
    if (doubt.empty())
      doubt = path_ + ":" + std::to_string(line_) + ": " + column + ": the " + sign + " in " + sim::quoted(cell) +
              " may be a decimal sign or group digits; save numbers with a decimal point and without groups";
  };
  if (comma == std::string::npos) {
    has_points_ = has_points_ || point != std::string::npos;
    if (may_group(point)) note_doubt(point_doubt_, "point");
  } else if (point != std::string::npos) {
    std::erase(cell, comma < point ? ',' : '.');
  } else if (may_group(comma)) {
    note_doubt(comma_doubt_, "comma");
  } else {
    has_decimal_commas_ = true;
  }
  std::ranges::replace(cell, ',', '.');
  if (const auto value = number_in<double>(cell)) return *value;
  no_number(column);
}

void CsvReader::no_number(const std::string& column) const {
  wrong(column + ": expected a number, not " + sim::quoted(text(column)));
}

void CsvReader::wrong(const std::string& what) const {
  throw BadInput(path_ + ":" + std::to_string(line_) + ": " + what);
}

}  // namespace tools
