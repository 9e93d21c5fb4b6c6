// The program's stdin, stdout and stderr.
#pragma once

#include <sys/stat.h>

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/state/log_line.hpp"
#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/kernel/tracee/program_error.hpp"

namespace tools::program {

// Cuts text into lines.
class LineSplitter {
 public:
  void add(std::string_view text);
  [[nodiscard]] std::vector<std::string> take();       // the complete lines
  [[nodiscard]] std::vector<std::string> take_rest();  // the last one too, complete or not
  [[nodiscard]] const std::string& rest() const { return rest_; }
  // The last line has no end yet, and is longer than any message or log: it may never have one.
  [[nodiscard]] bool too_long() const { return unfinished_ > kMaxLine; }
  // What was added since the last take() would fill too much memory as lines.
  [[nodiscard]] bool too_much() const { return rest_.size() + kEachLine * lines_ > kMaxWaiting; }

 private:
  static constexpr std::size_t kMaxLine = 16 << 20;  // bytes
  static constexpr std::size_t kMaxWaiting = 64 << 20, kEachLine = 64;

  std::string rest_;
  std::size_t lines_ = 0;
  std::size_t unfinished_ = 0;  // bytes since the last line end
};

class Streams {
 public:
  Streams();  // throws ProgramError

  void close();

  // The ends for the program.
  [[nodiscard]] int input() const { return input_.get(); }
  [[nodiscard]] int output() const { return output_.get(); }
  [[nodiscard]] int log() const { return log_.get(); }

  [[nodiscard]] const struct stat& input_status() const { return input_status_; }
  void write_line(std::string line);
  // At most one line is in the pipe: else a program could read a second one into its buffer, and then wait for input
  // that it has already. To be called before a thread looks for input. True if it has put in something.
  bool feed();

  // What is written to stdout does not go through the pipe, which could be full.
  [[nodiscard]] const struct stat& output_status() const { return output_status_; }
  void print(std::string_view text) {
    if (!has_endless_line() && !has_flood()) printed_.add(text);
    printed_anything_ = true;
  }
  // It prints one line without end. What comes after the first 16 MB of that is not kept.
  [[nodiscard]] bool has_endless_line() const { return printed_.too_long(); }
  // It has printed 64 MB in one moment. None of that is kept.
  [[nodiscard]] bool has_flood() const { return printed_.too_much(); }
  // The lines since the last call. `all`: the program has ended, so the last one needs no line end.
  std::vector<std::string> take_printed(bool all);

  [[nodiscard]] bool has_printed() const { return printed_anything_; }
  // It has read something, and never printed anything.
  [[nodiscard]] bool is_silent() const { return read_anything_ && !printed_anything_; }

  [[nodiscard]] const std::string& unfinished_line() const { return printed_.rest(); }

  [[nodiscard]] bool is_log(const struct stat& file) const {
    return file.st_dev == log_status_.st_dev && file.st_ino == log_status_.st_ino;
  }
  // To be called before a write to stderr. Of more than 2 MB in one moment, only the begin and the end are kept.
  void bound_log();
  // True if over 64 MiB have come to stderr since the last call, and less than 1 GiB in this moment: so at most 16
  // times in a row. Frees the memory of the middle, which is not kept.
  bool is_busy_logging();
  // Stamps what has come to stderr since the last call.
  void read_log(core::Instant now, bool all);
  std::vector<LogLine> take_log() { return std::exchange(log_lines_, {}); }

 private:
  Descriptor input_, input_writer_;    // a pipe
  Descriptor output_reader_, output_;  // a pipe
  Descriptor log_;                     // a file in memory
  struct stat input_status_ {};
  struct stat output_status_ {};
  struct stat log_status_ {};
  off_t log_size_seen_ = 0;  // by is_busy_logging()
  std::deque<std::string> lines_;
  LineSplitter printed_, logged_;
  std::vector<LogLine> log_lines_;
  bool read_anything_ = false, printed_anything_ = false, log_cut_ = false;
};

}  // namespace tools::program
