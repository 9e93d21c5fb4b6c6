// The numbers that a member has refused on one connection. It takes no later number of such a client there: if that
// were ordered, the group would take the refused one for a repetition ever after.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace core {

class Refusals {
 public:
  struct Refused {
    std::uint64_t number = 0;
    bool is_final = false;  // only an operator or another client can make it acceptable
  };

  void on_refused(const std::string& client, Refused refused) {
    Refused& lowest = lowest_.try_emplace(client, refused).first->second;
    if (refused.number <= lowest.number) lowest = refused;
  }
  // It was accepted, or its client skips it.
  void on_settled(const std::string& client, std::uint64_t number) {
    if (const auto found = lowest_.find(client); found != lowest_.end() && found->second.number == number)
      lowest_.erase(found);
  }
  // An earlier number of this client that must come first.
  [[nodiscard]] std::optional<Refused> before(const std::string& client, std::uint64_t number) const {
    const auto found = lowest_.find(client);
    return found == lowest_.end() || number <= found->second.number ? std::nullopt : std::optional{found->second};
  }
  [[nodiscard]] std::size_t clients() const { return lowest_.size(); }

 private:
  std::map<std::string, Refused> lowest_;  // by client
};

}  // namespace core
