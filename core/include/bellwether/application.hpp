// Your replicated state machine. The group puts all events into one order, and each member applies them in that order
// to an instance of its own.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace bellwether {

// What the bytes mean is the application's business.
struct Event {
  std::string type;       // at most 64 bytes
  std::string payload{};  // at most 1 MiB
};

// What the group knows of an event. It is the same at all members, at all times.
struct EventMetadata {
  std::string id{};                   // "n1:7", the seventh event of its origin
  std::string origin{};               // "n1", its submitter; "n1~2" after that has lost its memory or was replaced
  std::vector<std::string> causes{};  // the ids that it was submitted after; they precede it in the order
};

// All that an application does must follow from its events: it reads no clock, draws no random number, does no I/O,
// and depends on no address or hash order. After a restart it gets a snapshot and the later events again.
// Calls to one instance never overlap.
class Application {
 public:
  virtual ~Application() = default;

  // Clients can submit anything. An event of an unknown type, or with a bad payload, should change nothing. An
  // exception stops this member, and the same event then stops all others.
  virtual void apply(const Event& event) = 0;
  // The whole state, for snapshots. Equal states must give equal bytes.
  [[nodiscard]] virtual std::string save() const = 0;
  // Replaces the whole state by one that save() has returned, here or at another member. False: these are no such
  // bytes; the instance is not used again.
  virtual bool restore(std::string_view bytes) = 0;

  // Calls apply(), and returns what that has given to reply(). For tests; the library calls it too.
  std::optional<std::string> execute(const Event& event) { return execute_with_metadata(event, {}); }
  std::optional<std::string> execute_with_metadata(const Event& event, EventMetadata metadata) {
    event_metadata_ = std::move(metadata);
    reply_.reset();
    apply(event);
    return std::exchange(reply_, std::nullopt);
  }

 protected:
  // For apply(): the result of its event, which reaches whoever has submitted it. The last call counts. Like the state,
  // it must be the same at all members.
  void reply(std::string result) { reply_ = std::move(result); }
  // For apply(): the id, origin and causes of its event.
  [[nodiscard]] const EventMetadata& event_metadata() const { return event_metadata_; }

 private:
  EventMetadata event_metadata_;
  std::optional<std::string> reply_;
};

// Makes an instance in its initial state. It is called often: instances are also made to copy and to check a state.
using AppFactory = std::function<std::unique_ptr<Application>()>;

// The factory of an application that needs no arguments.
template <class App>
std::unique_ptr<Application> make() {
  return std::make_unique<App>();
}

}  // namespace bellwether
