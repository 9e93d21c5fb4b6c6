// Where the clients of loads meet one process of a member, in a simulation or in a live run. It follows the rules in
// core/client, as the client API of a real member does.
#pragma once

#include <map>

#include "core/client/answers.hpp"
#include "core/client/progress.hpp"
#include "core/client/refusals.hpp"
#include "sim/run/world/client_lines.hpp"

namespace sim {

class Desk {
 public:
  class Port {
   public:
    virtual core::EventId submit(core::Member member, core::Submission&& event) = 0;  // null: it is refused
    virtual void tell(MemberLine&& line) = 0;

   protected:
    ~Port() = default;
  };

  // REQUIRES: all outlive the desk.
  Desk(const core::Node& node, core::Member self, const core::Timing& timing, Port& port)
      : node_{node}, self_{self}, port_{port}, progress_{node, self, timing} {}

  void on_line(core::Instant now, ClientLine&& line);
  void on_record(core::Instant now, const core::Record& record);
  void acknowledge_covered() { waiting_.acknowledge_covered(*this); }  // see core::WaitingEvents
  [[nodiscard]] bool has_waiting_clients() const { return waiting_.size() > 0; }

 private:
  using Waiting = core::WaitingEvents<ClientConnection>;
  struct Refusing {
    ClientConnection connection;
    core::Refusals refusals;
  };

  void watch(core::Instant now);
  void submit(const ClientLine& line, core::Submission&& event);
  [[nodiscard]] bool comes_too_early(ClientConnection connection, const core::Submission& event) const;
  void refuse(ClientConnection connection, const core::AskedEvent& event);

  friend Waiting;
  [[nodiscard]] const core::ClientTable& clients() const { return node_.parts().log.clients(); }
  [[nodiscard]] bool ordered(core::EventId own) const { return core::is_ordered(node_, own); }
  void tell(const Waiting::Waiting& waiting, const core::ClientAnswer& answer);

  const core::Node& node_;
  core::Member self_;
  Port& port_;
  core::Progress progress_;
  core::Instant next_watch_;
  core::Seq delivered_ = node_.parts().log.delivered();  // by the records
  Waiting waiting_;
  std::map<std::uint32_t, Refusing> refusing_;  // by client: its last connection that had a refusal
};

}  // namespace sim
