#include "tools/statistics/compare/samples.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstring>
#include <fstream>
#include "sim/scenario/suggest.hpp"
#include "sim/scenario/yaml_tree.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"
#include "tools/statistics/results_csv.hpp"

namespace tools {
namespace {

// RFC 4180; the first row names the columns.
class CsvReader {
 public:
  explicit CsvReader(const std::string& path) : path_{path}, in_{input_path(path), std::ios::binary} {
    if (!read_row()) wrong("is empty");
    header_ = row_;
    header_[0] = std::string{sim::yaml::without_byte_order_mark(header_[0])};
    cell("format");
  }

  bool next() {
    if (!read_row()) return false;
    if (row_.size() != header_.size())
      wrong("has " + std::to_string(row_.size()) + " fields, but the first line has " + std::to_string(header_.size()));
    return true;
  }

  const std::string& cell(const std::string& column) const {
    const auto found = std::ranges::find(header_, column);
    if (found == header_.end())
      wrong("there is no column '" + column + "'; name a file as `run --csv` writes it, with commas");
    return row_[static_cast<std::size_t>(found - header_.begin())];
  }

  template <class Number>
  Number number(const std::string& column) const {
    const std::string& text = cell(column);
    Number value{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc{} || *end != '\0' || !(std::abs(static_cast<double>(value)) < 1e20))
      wrong(column + ": expected a number, not " + sim::quoted(text));
    return value;
  }

  [[noreturn]] void wrong(const std::string& what) const {
    throw BadInput(path_ + ":" + std::to_string(line_) + ": " + what);
  }

 private:
  // Skips empty lines.
  bool read_row() {
    constexpr std::size_t kLongest = 1 << 20;
    while (in_.peek() == '\n' || in_.peek() == '\r') line_ += in_.get() == '\n' ? 1U : 0U;
    if (in_.eof()) return false;
    if (!in_) throw BadInput(path_ + ": cannot be read: " + std::strerror(errno));
    row_ = {""};
    bool quoted = false;
    char c = 0;
    for (std::size_t size = 0; (quoted || (in_.peek() != '\n' && in_.peek() != '\r')) && in_.get(c); ++size) {
      if (size == kLongest) wrong("this row has no end");
      if (c == '"' && !(quoted && in_.peek() == '"' && in_.get(c)))
        quoted = !quoted;
      else if (c == ',' && !quoted)
        row_.emplace_back();
      else
        row_.back() += c;
    }
    return true;
  }

  std::string path_;
  std::ifstream in_;
  std::vector<std::string> header_, row_;
  std::size_t line_ = 1;
};

void add_run_to(Samples& samples, const CsvReader& csv) {
  if (csv.cell("format") != kCsvVersion)
    csv.wrong("format " + sim::quoted(csv.cell("format")) + "; this program reads " + kCsvVersion);
  const auto seed = csv.number<std::uint64_t>("seed");
  if (!samples.failed.emplace(seed, csv.cell("verdict") == "pass" ? 0 : 1).second)
    csv.wrong("seed " + std::to_string(seed) + " of " + samples.label() + " is here twice; keep one");
  for (std::size_t i = 0; i < kMetrics.size(); ++i)
    if (!csv.cell(kMetrics[i]).empty()) samples.metrics[i][seed] = csv.number<double>(kMetrics[i]);
}

}  // namespace

std::vector<Samples> read_samples(const std::string& path) {
  CsvReader csv{path};
  std::vector<Samples> all;
  std::map<std::pair<std::string, std::string>, std::size_t> places;
  while (csv.next()) {
    const auto [place, fresh] = places.try_emplace({csv.cell("file"), csv.cell("variant")}, all.size());
    if (fresh) all.push_back({csv.cell("scenario"), csv.cell("file"), csv.cell("variant")});
    add_run_to(all[place->second], csv);
  }
  if (all.empty()) csv.wrong("has no runs");
  return all;
}

}  // namespace tools
