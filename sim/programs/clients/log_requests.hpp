// Requests of the `kafka` workload. Clients send messages to logs and read them by polling. Each reads the logs that
// are assigned to it, commits how far it has read, and gets other logs now and then.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "sim/programs/clients/moving_keys.hpp"
#include "sim/programs/clients/request_generator.hpp"
#include "sim/programs/clients/scattered_values.hpp"

namespace tools {

class LogRequests final : public RequestGenerator {
 public:
  LogRequests(const TestPlan& plan, ScatteredValues values)
      : keys_{plan.key_count, plan.max_writes_per_key}, values_{values} {}

  Json next(std::uint32_t client, core::Rng& rng) override;
  Json next_read(std::uint32_t client, core::Rng& rng) override;
  Json on_result(const Operation& operation) override;
  // Reads all logs from the beginning until the client has seen each acknowledged message's offset. Then lists the
  // committed offsets.
  Json final_read(std::uint32_t client, std::uint32_t count) override;
  [[nodiscard]] core::Duration final_interval() const override { return core::Duration::ms(20); }

 private:
  using Offsets = std::map<std::string, std::int64_t>;  // by key of a log

  [[nodiscard]] Json assign(core::Rng& rng) const;
  void on_sent(const Operation& operation);
  void on_assigned(const Operation& operation);
  Json on_polled(const Operation& operation);
  Json final_listing(std::uint32_t client);

  MovingKeys keys_;
  ScatteredValues values_;
  std::map<std::uint32_t, Offsets> positions_;   // by client: the next offset to read in each assigned log
  Offsets newest_;                               // acknowledged
  Offsets unread_;                               // of newest_: those that no client has read yet
  std::set<std::string> committed_;              // keys with an acknowledged commit
  std::map<std::uint32_t, std::size_t> listed_;  // by client: how many of these its final listings have asked for
};

}  // namespace tools
