// Which events of each origin are decided, and which entries of the group itself are there. Replicated state: a pure
// function of the entries applied so far. With it every new leader recognises events that are submitted again.
#pragma once

#include <deque>
#include <map>
#include <optional>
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
constexpr std::string_view kRejectedCause = "depends on a rejected event";    // reason to reject an event
// The reason to reject an event that can no longer be told from a repetition.
constexpr std::string_view kUncertain =
    "it may be a repetition: the group has forgotten clients that are newer than its position";
// The reason to reject an event without `since` whose client the table has no room to remember for good.
constexpr std::string_view kNeedsSince =
    "the group remembers no further names of clients; a new client has to send `since` with each event";

// The entry with this id that rejects the event. One that is rejected for these three reasons has no result of its own.
// `first_copy`: of a repetition, if that copy is known to be ordered. The entry depends on it.
Event rejection_of(const Event& event, std::string reason, EventId id, EventId first_copy = {});

std::uint64_t content_sum(const std::string& type, const std::string& payload);

// The events that a client has numbered, in brief. With it, a client can compare an input with the one that was ordered
// under its name, when the results are gone.
struct InputSum {
  static constexpr std::uint64_t kLimit = std::uint64_t{1} << 43;

  std::uint64_t last_number = 0, sum = 0;

  void add(std::uint64_t number, const std::string& type, const std::string& payload);  // in any order
  friend bool operator==(const InputSum&, const InputSum&) = default;
};

class ClientTable {
 public:
  static constexpr std::size_t kMostEpochs = 1'000;  // whose entries it knows

  // The results of numbered events that the table has room for, per client on average. When it is full, the client with
  // the most loses its oldest: so a busy client never makes the group forget what another one has submitted.
  static constexpr std::size_t kResultsPerClient = 10;
  static constexpr std::size_t kMostClients = kRememberedClients;                // by default
  static constexpr std::size_t kMostResults = kMostClients * kResultsPerClient;  // likewise

  // Of clients that send no `since`. Nothing else tells their late copies from new events, so they are never forgotten.
  static constexpr std::size_t kMostUndatedClients = 200'000;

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
  [[nodiscard]] std::uint64_t last_number_of(const std::string& client) const;  // 0: the client is unknown
  // Of the ordered events of a client that sends no `since`. No value: an older release has applied some of them.
  [[nodiscard]] std::optional<InputSum> input_of(const std::string& client) const;
  [[nodiscard]] std::size_t undated_clients() const { return undated_.size(); }
  // It would know this client for good after an event without `since`.
  [[nodiscard]] bool has_room_for_undated(const std::string& client) const;
  // The table still has every client of which an event was decided after this position.
  [[nodiscard]] bool is_complete_after(Seq position) const;

  // The origin's numbers up to this one are ordered or rejected.
  [[nodiscard]] std::uint64_t last_of(std::uint64_t origin) const;
  [[nodiscard]] bool rejected(EventId id) const { return rejected_.contains(id); }
  [[nodiscard]] bool ordered(EventId id) const { return id.number <= last_of(id.origin) && !rejected(id); }

  // The entries applied have another epoch at this place. REQUIRES: they reach so far.
  [[nodiscard]] bool lacks(Point entry) const;

  // What was decoded can be a table.
  [[nodiscard]] bool consistent() const;

  // The crash vector that came with the last change of voters.
  [[nodiscard]] const CrashVector& crashes() const { return crashes_; }

  // A snapshot has `undated_` and `sums_` as further pairs of `last_`, in a range of keys that is unused there. A
  // member of an older release thus reads the snapshot, and passes these pairs on unchanged.
  void encode(Writer& out) const;
  void decode(Reader& in);
  static void fields(auto& m, auto&& visit) {
    visit("last", m.last_), visit("undated", m.undated_), visit("sums", m.sums_);
    other_fields(m, visit);
  }

 private:
  static void other_fields(auto& m, auto&& visit) {
    visit("rejected", m.rejected_), visit("memories", m.crashes_);
    visit("clients", m.clients_), visit("results", m.results_), visit("numbered", m.numbered_);
  }

  using Numbered = std::pair<std::uint64_t, Result>;
  struct Client {
    std::deque<Numbered> results;  // ascending; never empty
    std::uint64_t newest = 0;      // how many events clients had numbered when its last one was decided
    static void fields(auto& m, auto&& visit) { visit("results", m.results), visit("newest", m.newest); }
  };

  void decide(EventId id);
  void keep_result(const Event& event, Seq seq);
  void keep_number(const Event& event);
  [[nodiscard]] std::optional<InputSum> input_at(std::uint64_t origin) const;
  void forget_idle_client();
  void forget_a_result(Client& of);

  std::map<std::uint64_t, std::uint64_t> last_;     // by origin, epochs after members; numbers are contiguous
  std::map<std::uint64_t, std::uint64_t> undated_;  // the highest number of such a client, by a hash of its name
  std::map<std::uint64_t, std::uint64_t> sums_;     // of their inputs, by the same hash: see packed()
  std::optional<std::size_t> epochs_;               // in `last_`, once they have been counted
  RejectedIds rejected_;
  CrashVector crashes_;
  std::map<std::string, Client> clients_;
  std::uint64_t results_ = 0;   // of all clients together
  std::uint64_t numbered_ = 0;  // events that clients have numbered, so far
  std::uint64_t most_clients_ = kMostClients;
  std::size_t most_of_one_ = SIZE_MAX;  // no client has more results
};

}  // namespace core
