// Colours and marks, and words for command lines.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/scenario.hpp"

namespace tools {

struct Style {
  bool colour = false;
  bool ascii = false;       // pictures have only ASCII characters
  std::size_t columns = 0;  // of the terminal; 0: there is none

  // As its Terminal says; ASCII where the locale has no UTF-8.
  static Style of_stdout();

  [[nodiscard]] std::string green(std::string_view text) const { return paint("32", text); }
  [[nodiscard]] std::string red(std::string_view text) const { return paint("31", text); }
  [[nodiscard]] std::string yellow(std::string_view text) const { return paint("33", text); }
  [[nodiscard]] std::string bold(std::string_view text) const { return paint("1", text); }
  [[nodiscard]] std::string faint(std::string_view text) const { return paint("2", text); }
  [[nodiscard]] std::string mark(bool good) const { return good ? green("✓") : red("✗"); }

 private:
  [[nodiscard]] std::string paint(std::string_view code, std::string_view text) const {
    if (!colour) return std::string(text);
    return "\033[" + std::string(code) + "m" + std::string(text) + "\033[0m";
  }
};

// Quoted for a shell if necessary.
std::string shell_word(const std::string& word);

// " --set nodes=3 ...": the flags that choose this variant of its file.
std::string set_flags(const sim::Scenario& scenario);

// "crash.yaml [nodes=3]": a name, and which variant of its file the scenario is.
std::string with_variant(const std::string& name, const sim::Scenario& scenario);

// `text` with blanks after it, up to `width` characters (UTF-8); at least one blank.
std::string padded(const std::string& text, std::size_t width);

}  // namespace tools
