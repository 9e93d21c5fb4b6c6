// Which events of each origin are decided, and which entries of the group itself are there. Replicated state: a pure
// function of the entries applied so far. With it every new leader recognises events that are submitted again.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "core/event/event.hpp"
#include "core/group/config.hpp"
#include "core/group/voters.hpp"
#include "core/order/rejected_ids.hpp"

namespace core {

constexpr std::string_view kRejected = "rejected";                            // type of the entry that rejects an event
constexpr std::string_view kRepeated = "its client has submitted it before";  // reason to reject an event
constexpr std::string_view kEpochStarted = "epoch_started";                   // type of the first entry of an epoch
// The reason to reject an event that can no longer be told from a repetition.
constexpr std::string_view kUncertain =
    "it may be a repetition: the group has forgotten clients that are newer than its position";

// The entry with this id that rejects the event. A repeated or uncertain event has no result of its own.
Event rejection_of(const Event& event, std::string reason, EventId id);

class ClientTable {
 public:
  static constexpr std::size_t kMostEpochs = 1'000;  // whose entries it knows

  // Of events that clients have numbered. When there are more, the client that has most of them loses its oldest: so a
  // busy client never makes the group forget what another one has submitted.
  static constexpr std::size_t kMostResults = 10'000;
  static constexpr std::size_t kMostClients = kRememberedClients;  // by default

  // Beyond this number, the client that has been idle for longest is forgotten. It is not part of a snapshot.
  void limit_clients(std::uint64_t most) { most_clients_ = most; }

  // `seq`: of the event in the log; 0: not known yet.
  void apply(const Event& event, Seq seq = 0);

  // What became of an event that its client has numbered.
  struct Result {
    EventId event;
    Seq seq = 0;
    std::string reason{};  // why it was rejected; empty: it is ordered
    static void fields(auto& m, auto&& visit) {
      visit("event", m.event), visit("seq", m.seq), visit("reason", m.reason);
    }
  };
  // Null: it is not decided, or its result is not kept any more.
  [[nodiscard]] const Result* result_of(const std::string& client, std::uint64_t number) const;
  // An event with this number of its client is decided, or one with a higher number.
  [[nodiscard]] bool repeats(const Event& event) const { return repeats(event.client, event.client_number); }
  [[nodiscard]] bool repeats(const std::string& client, std::uint64_t number) const;
  // The table still has every client of which an event was decided after this position.
  [[nodiscard]] bool is_complete_after(Seq position) const;

  // The origin's numbers up to this one are ordered or rejected.
  [[nodiscard]] std::uint64_t last_of(std::uint64_t origin) const;
  [[nodiscard]] bool rejected(EventId id) const { return rejected_.contains(id); }
  [[nodiscard]] bool ordered(EventId id) const { return id.number <= last_of(id.origin) && !rejected(id); }

  // What was decoded can be a table.
  [[nodiscard]] bool consistent() const;

  // The crash vector that came with the last change of voters.
  [[nodiscard]] const CrashVector& crashes() const { return crashes_; }

  static void fields(auto& m, auto&& visit) {
    visit("last", m.last_), visit("rejected", m.rejected_), visit("memories", m.crashes_);
    visit("clients", m.clients_), visit("results", m.results_), visit("numbered", m.numbered_);
  }

 private:
  using Numbered = std::pair<std::uint64_t, Result>;
  struct Client {
    std::deque<Numbered> results;  // ascending; never empty
    std::uint64_t newest = 0;      // how many events clients had numbered when its last one was decided
    static void fields(auto& m, auto&& visit) { visit("results", m.results), visit("newest", m.newest); }
  };

  void decide(EventId id);
  void keep_result(const Event& event, Seq seq);
  void forget_idle_client();
  void forget_a_result(Client& of);

  std::map<std::uint64_t, std::uint64_t> last_;  // by origin, epochs after members; numbers are contiguous
  RejectedIds rejected_;
  CrashVector crashes_;
  std::map<std::string, Client> clients_;
  std::uint64_t results_ = 0;   // of all clients together
  std::uint64_t numbered_ = 0;  // events that clients have numbered, so far
  std::uint64_t most_clients_ = kMostClients;
};

}  // namespace core
