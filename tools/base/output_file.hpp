// A file that appears complete or not at all: it is written under a temporary name and then renamed.
#pragma once

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "tools/base/byte_sink.hpp"

namespace tools {

class OutputFile : public ByteSink {
 public:
  // Throws BadInput if the file cannot be written.
  explicit OutputFile(const std::string& path);
  ~OutputFile() override;  // removes the temporary file if there was no commit()
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  // Pipes and devices are written directly, and files that are open already: /dev/stdout, which is also "-", or
  // /dev/fd/3.
  [[nodiscard]] static bool is_in_place(const std::string& path);

  void write(std::string_view bytes) override;  // commit() reports errors
  void commit() override;
  // The same; a power failure leaves the old file or the new one, and once this has returned the new one.
  void commit_durably();

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };

  [[noreturn]] void fail() const;

  std::string path_;                 // as given, for messages
  std::filesystem::path target_;     // with links resolved
  std::filesystem::path temporary_;  // empty: written directly
  int error_ = 0;                    // of the first write that has failed
  bool unnamed_ = false;             // it gets even its temporary name only in commit()
  std::unique_ptr<std::FILE, Close> file_;
};

}  // namespace tools
