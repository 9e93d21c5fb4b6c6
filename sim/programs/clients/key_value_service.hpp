// Key-value stores for the programs under test, which send to them by name.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/rng.hpp"
#include "sim/programs/clients/service.hpp"

namespace tools {

// `lin-kv`: linearizable.
class LinearizableStore final : public Service {
 public:
  Json handle(const std::string& client, const Json& request) override;

 private:
  std::map<std::string, Json> values_;  // by canonical key
};

// `seq-kv`: sequentially consistent. A request without effect may see one of the last 32 states, but none older than
// its client has seen. Updates apply to the newest state.
class SequentialStore final : public Service {
 public:
  explicit SequentialStore(core::Rng rng) : rng_{rng} {}
  Json handle(const std::string& client, const Json& request) override;

 private:
  struct Version {
    std::uint64_t state = 0;  // the first that has this value
    Json value;
  };

  [[nodiscard]] const Json* read(const std::string& key, std::uint64_t state) const;
  void write(const std::string& key, const Json& value);

  core::Rng rng_;
  std::uint64_t newest_ = 0;                              // state; each update makes one
  std::map<std::string, std::uint64_t> seen_;             // state, by client
  std::map<std::string, std::vector<Version>> versions_;  // by canonical key; those that may still be read
};

// `lww-kv`: eventually consistent. Each request goes to one of two replicas, which merge at random; the later write by
// Lamport time wins.
class LastWriteWinsStore final : public Service {
 public:
  explicit LastWriteWinsStore(core::Rng rng) : rng_{rng} {}
  Json handle(const std::string& client, const Json& request) override;

 private:
  struct Entry {
    std::uint64_t time = 0;
    Json value;
  };
  struct Replica {
    std::uint64_t clock = 0;
    std::map<std::string, Entry> entries;  // by canonical key
  };

  void merge(const Replica& from, Replica& to);

  core::Rng rng_;
  std::vector<Replica> replicas_ = std::vector<Replica>(2);
};

}  // namespace tools
