// A member of a live group, which runs your application on a thread of its own.
//
//   bellwether::Member member({.data = "n1", .port = 7001, .expect = 3, .seeds = {"127.0.0.1:7002"}},
//                             bellwether::make<Counter>);
//   member.submit({"add", "5"}).get();
//   const long value = member.read<Counter>([](const Counter& counter) { return counter.value(); });
#pragma once

#include <bellwether/application.hpp>
#include <bellwether/transport.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace bellwether {

// As the keys of the same names in scenarios.
struct Timing {
  std::chrono::milliseconds heartbeat_interval{500};
  std::chrono::milliseconds phi_acceptable_pause{1'000};
  std::chrono::milliseconds answer_timeout{1'000};
  std::chrono::milliseconds election_timeout{5'000};
  std::chrono::milliseconds retransmit{200};
};

// Most mean what the flag of that name means to `bellwether node`, and errors name that flag.
struct MemberOptions {
  std::string data{};  // the directory for this member's state; made if it is missing
  std::string name{};  // with sockets it may be left out, and is made from the id

  // With sockets.
  std::string host = "127.0.0.1";
  std::uint16_t port = 8888;          // TCP and UDP
  std::size_t expect = 0;             // found a group of so many; 0: join one that exists
  std::vector<std::string> seeds{};   // HOST:PORT of other members
  std::optional<std::uint64_t> id{};  // the highest leads; if left out, it is made once and kept
  std::string key{};                  // a file from `bellwether keygen`; needed unless `host` is loopback
  bool insecure = false;              // no key: anyone who reaches the port is trusted
  std::string advertise{};            // HOST:PORT that others use, where it is not the one listened at
  bool is_public = false;             // as --public: clients of other users and machines need no key

  // With a Transport: the names of all members, in the same order at each. The last one that runs leads.
  std::vector<std::string> members{};

  // Must be the same at all members.
  std::string group = "bellwether";
  std::string application = "application";  // members whose applications have other names ignore each other
  bool durable = true;                      // false: a restart forgets the state, and gets it from the others
  std::uint64_t snapshot_every = 10'000;    // events; 0: never, and the log grows without end
  Timing timing{};

  bool moved = false;  // `data` is a copy, and the newest state of this member
  // What happens to the member, a line for people. Never called concurrently.
  std::function<void(const std::string&)> log{};
  // The member has ended, for whatever reason; Member::wait() tells which. Called on the member's thread.
  std::function<void()> on_end{};
};

struct Decision {
  enum class Outcome : std::uint8_t {
    applied,   // it has its place in the order, a quorum has stored it, and this member's state includes it
    rejected,  // it was not applied anywhere, and never will be
    unknown,   // this member stopped or lost its state first; the event may still be applied, also after a restart
  };
  Outcome outcome = Outcome::unknown;
  std::uint64_t seq = 0;                // applied: its place in the order; 0 if it came here within a snapshot
  std::string reason{};                 // rejected, unknown
  std::optional<std::string> result{};  // applied: what the application gave to reply(); lost if `seq` is 0

  explicit operator bool() const { return outcome == Outcome::applied; }
};

struct Status {
  enum class State : std::uint8_t { joining, member, stopped };
  State state = State::joining;
  std::string name{};
  std::string leader{};  // its name; empty: none is known
  std::uint64_t epoch = 0;
  std::uint64_t applied = 0;  // the last place in the order that this member has applied
  std::vector<std::string> voters{};
  std::string trouble{};          // why it has halted, or which of its events the group has lost; else empty
  std::string leave_waits_for{};  // what keeps it in the group after leave(); else empty
};

enum class Ending : std::uint8_t {
  stopped,  // as it was asked to
  left,     // it has left the group, or was removed
  halted,   // it cannot take over the group's state; Status::trouble says why
};

class MemberHost;

// All functions may be called from any thread. Callbacks run on the member's thread: they may call all but stop() and
// wait(), and must not wait for a future of submit(). An exception from one stops the member.
class Member {
 public:
  // Starts the member. Without a transport it uses TCP and UDP. Throws std::runtime_error, which says what to change,
  // if an option is wrong, the port is taken or the directory cannot be used.
  Member(const MemberOptions& options, const AppFactory& app, std::unique_ptr<Transport> transport = nullptr);
  // For `bellwether node`, which has more options.
  explicit Member(std::unique_ptr<MemberHost> host);
  // Stops it.
  ~Member();
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  // Events of one member are applied in the order of these calls. They wait while there is no group or no quorum, and
  // are rejected as "overloaded" if 10,000 or 16 MiB do. `on_decision` is called once; in this call if the member has
  // stopped or the event is refused.
  void submit(Event event, std::function<void(const Decision&)> on_decision);
  std::future<Decision> submit(Event event);
  // The same for an event that is applied after its causes or not at all. `causes`: at most 1,000 EventMetadata::id.
  // A cause that cannot come rejects the event. For one that may still come, the leader holds the event, and this
  // member's later ones, for up to five seconds.
  void submit_after(std::vector<std::string> causes, Event event, std::function<void(const Decision&)> on_decision);
  std::future<Decision> submit_after(std::vector<std::string> causes, Event event);

  // Calls `reader` with this member's instance, between two events, and returns its result. Other members may be ahead.
  // To see all that was applied anywhere before, first wait for the decision on an event of your own.
  // After a start, it waits until the member has caught up with the group once; in a callback, it cannot wait.
  // Throws std::runtime_error if that takes over 10 s or the member has stopped, and what `reader` throws.
  template <class App, class Reader>
  auto read(Reader&& reader) {
    std::packaged_task<std::decay_t<std::invoke_result_t<Reader, const App&>>(const Application&)> task{
        [&](const Application& app) { return reader(dynamic_cast<const App&>(app)); }};
    auto result = task.get_future();
    inspect(std::ref(task));
    return result.get();
  }
  [[nodiscard]] Status status() const;

  // Gives up its vote, so that the group needs a smaller quorum, and then ends; if it is started again, it joins anew.
  // It stays while it alone has events that another member has yet to copy. The last voter only ends, and keeps its
  // vote. Does not wait.
  void leave();
  // Hands over the leadership, which takes up to two seconds, and then ends; a second call ends it at once. It stays a
  // member of the group. Does not wait.
  void request_stop();
  // request_stop(), if that was not called, and wait().
  Ending stop();
  // Until the member has ended. Throws what has ended it, such as an error of the disk or the application.
  Ending wait();

 private:
  void inspect(const std::function<void(const Application&)>& reader);

  std::unique_ptr<MemberHost> host_;
};

}  // namespace bellwether
