// The files of a store as values, so that tests can damage them and put them back.
#pragma once

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>

#include "core/base/codec.hpp"
#include "net/store/store.hpp"
#include "tests/net/messages.hpp"
#include "tests/support/folder.hpp"

namespace tests {

using Files = std::map<std::string, std::string>;  // content by name

// A folder that vanishes with the test. In memory, where there is such a place: thousands of syncs take a while.
class StoreFolder {
 public:
  explicit StoreFolder(const std::string& name) : folder_{name, memory_directory()} {}

  [[nodiscard]] const core::Config& config() const { return config_; }
  [[nodiscard]] std::filesystem::path file() const { return path() / "store.db"; }
  [[nodiscard]] const std::filesystem::path& path() const { return folder_.path; }
  // Files that are restored count as copies: by default they are accepted here.
  [[nodiscard]] net::Store open(net::CopiedStore copied = net::CopiedStore::use) const {
    return {file(), config_, 1, "demo", {.copied = copied}};
  }

  [[nodiscard]] Files read() const {
    Files files;
    for (const auto& entry : std::filesystem::directory_iterator(path())) {
      std::ifstream in(entry.path(), std::ios::binary);
      files[entry.path().filename().string()] = {std::istreambuf_iterator<char>(in), {}};
    }
    return files;
  }
  void restore(const Files& files) const {
    for (const auto& entry : std::filesystem::directory_iterator(path())) std::filesystem::remove_all(entry.path());
    for (const auto& [name, bytes] : files)
      std::ofstream(path() / name, std::ios::binary).write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  }

 private:
  core::Config config_ = group_of(3);
  Folder folder_;
};

// All of a state, to compare it.
inline std::string content_of(const core::PersistentState& state) {
  core::Writer out;
  out.put(state.promised), out.put(state.vote), out.put(state.last_number), out.put(state.recovering);
  out.put(state.takeover_backoff.ns), out.put(state.crashes), out.put(state.log.base()), out.put(state.log.size());
  for (core::Seq seq = state.log.base().seq + 1; seq <= state.log.size(); ++seq) out.put(state.log.at(seq));
  for (const core::EventRef& event : state.pending) out.put(event);
  if (state.snapshot != nullptr) out.put(state.snapshot->bytes);
  return out.take();
}

}  // namespace tests
