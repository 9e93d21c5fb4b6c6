// The world outside a group of programs that speak Maelstrom's protocol: clients that ask and record the history, and
// the services. Requests and answers are in the trace. Everything but the programs' behaviour follows from the plan and
// the seed.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/rng.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/operations/operation.hpp"
#include "sim/judge/operations/packed_elements.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/programs/clients/agreed_values.hpp"
#include "sim/programs/clients/chain.hpp"
#include "sim/programs/clients/further_requests.hpp"
#include "sim/programs/clients/node_setup.hpp"
#include "sim/programs/clients/open_requests.hpp"
#include "sim/programs/clients/ordered_events.hpp"
#include "sim/programs/clients/plan.hpp"
#include "sim/programs/clients/read_back.hpp"
#include "sim/programs/clients/request_generator.hpp"
#include "sim/programs/clients/service.hpp"
#include "sim/programs/clients/stats.hpp"
#include "sim/run/world/outside.hpp"

namespace tools {

// Finds what is wrong in the history of a workload.
using HistoryChecker = std::function<std::vector<Contradiction>(const std::string& workload, const History&)>;

// Clients wait until all nodes have answered `init`, at most 10 s. After the last final read, or after the time limit
// if the workload has none, next_timer() is never(). What they do in overtime is in in_overtime.cpp.
class MaelstromClients final : public sim::Outside {
 public:
  // REQUIRES: plan.problem() is empty.
  MaelstromClients(TestPlan plan, std::uint64_t seed, HistoryChecker check);

  void on_start(core::Instant now, core::Member node, Output& out) override;
  void on_line(core::Instant now, core::Member from, std::string_view line, Output& out) override;
  void on_timers(core::Instant now, Output& out) override;
  [[nodiscard]] core::Instant next_timer() const override;
  void ask(core::Instant now, const sim::Questions& questions, Output& out) override;
  void begin_overtime(core::Instant now, const sim::Aftermath& aftermath) override;
  [[nodiscard]] bool has_questions(core::Instant now) override;
  [[nodiscard]] std::vector<Problem> take_problems() override { return std::exchange(problems_, {}); }
  [[nodiscard]] std::vector<Problem> end(core::Instant now) override;

  // They also wait until this returns true.
  void wait_for(std::function<bool()> ready) { servers_ready_ = std::move(ready); }
  // A node's time for `init` and `topology` counts from the instant that this returns, if that is later.
  void allow_for(std::function<core::Instant(core::Member)> stalled_until) {
    stalled_until_ = std::move(stalled_until);
  }
  // For requests to a role. REQUIRES: the facts outlive this.
  void find_roles_in(const sim::RunFacts& facts) { facts_ = &facts; }
  // The process of this node has ended.
  void on_end(core::Member node) { setup_.on_end(node); }

  [[nodiscard]] bool has_read_all() const { return std::ranges::all_of(clients_, &Client::done); }  // at the end

  // Operations without a result yet are unknown.
  [[nodiscard]] const History& history() const { return history_; }
  [[nodiscard]] std::span<const Operation> before_overtime() const {
    return {history_.data(), overtime_ ? overtime_->operations_before : history_.size()};
  }
  [[nodiscard]] OperationStats stats() const { return stats_of(before_overtime()); }
  [[nodiscard]] const std::vector<Contradiction>& contradictions() const { return reported_contradictions_; }
  // Final reads have shown a loss for longer than is usual, and later ones have not.
  [[nodiscard]] bool has_spread_slowly() const { return overtime_ && overtime_->was_late && contradictions_.empty(); }
  [[nodiscard]] const AgreedValues& agreement() const { return agreement_; }
  // Between nodes and Maelstrom's services, both ways.
  [[nodiscard]] std::uint64_t service_messages() const { return service_messages_; }

 private:
  struct Client {
    std::uint32_t number = 0;  // its name is c and this; c0 sends init and topology
    core::Member node = core::kNobody;
    bool busy = false;
    bool done = false;  // it makes no more final reads
    std::uint32_t final_reads = 0;
  };

  void replace(Client& client) const;
  void ask_due(core::Instant now, Output& out);
  void ask_once(core::Instant now, Output& out);
  void ask_at_random(core::Instant now, std::vector<std::size_t> free, Output& out);
  void ask_planned(core::Instant now, Output& out);
  void resolve_roles(core::Instant now);
  [[nodiscard]] core::Instant next_ask() const;
  [[nodiscard]] bool may_write(core::Instant now) const { return now - core::Instant{} < plan_.stop_writes; }
  [[nodiscard]] bool is_free(const Client& client) const {
    return !client.busy && !client.done && setup_.ready(client.node);
  }
  [[nodiscard]] std::vector<std::size_t> free_clients() const;
  // The first request in planned_ whose node has a free client, and whose causes are sent.
  [[nodiscard]] std::vector<PlannedRequest>::const_iterator next_planned() const;
  void start_operation(core::Instant now, Client& client, Json request, bool last, Output& out);

  void on_answer(core::Instant now, core::Member from, WireMessage message, Output& out);
  void on_setup_answer(core::Instant now, const OpenRequests::Request& request, const Json& answer, Output& out);
  void on_timeout(core::Instant now, const OpenRequests::Request& request, Output& out);
  void on_setup_timeout(core::Instant now, const OpenRequests::Request& request, Output& out);
  void finish_operation(core::Instant now, const OpenRequests::Request& request, Operation::Result result, Json answer,
                        Output& out);
  void on_service_request(core::Instant now, core::Member from, const WireMessage& message, Output& out);
  Json on_delivery(core::Instant now, core::Member from, const Json& body, Output& out);

  std::int64_t send_request(OpenRequests::Request request, const Json& body, Output& out);
  void send_setup(core::Instant now, core::Member node, const Json& body, Output& out);
  void send(core::Member to, std::string_view from, const Json& body, core::Duration delay, Output& out);
  [[nodiscard]] core::Duration short_delay() {
    return core::Duration::us(static_cast<std::int64_t>(delays_.below(1000)));
  }
  [[nodiscard]] sim::Questions own_questions(core::Instant now);
  [[nodiscard]] bool makes_final_reads(core::Instant now) const;
  [[nodiscard]] core::Instant next_final_reads();
  void begin_final_reads(core::Instant now, Output& out);
  void on_result_in_overtime(core::Instant now, const Operation& operation, bool has_read_back);
  void check_history();
  void report_history();
  void report(core::Instant now, core::Member node, const std::string& rule, const std::string& detail);
  [[nodiscard]] core::Member member_of(std::string_view name) const;

  const TestPlan plan_;
  const std::uint64_t seed_;
  const HistoryChecker check_;
  std::function<bool()> servers_ready_ = [] { return true; };
  std::function<core::Instant(core::Member)> stalled_until_ = [](core::Member) { return core::Instant{}; };
  core::Rng pace_, delays_;
  std::unique_ptr<RequestGenerator> generator_;
  Services services_;
  NodeSetup setup_;
  OpenRequests requests_;                // their tags: of c0, NodeSetup::starts(); of others, an index in history_
  std::vector<PlannedRequest> planned_;  // of the plan, those that are not made yet
  const sim::RunFacts* facts_ = nullptr;
  std::vector<Client> clients_;
  History history_;
  ElementPacker packer_;
  bool begun_ = false;                                         // clients may ask
  core::Instant next_operation_;                               // not before
  std::uint64_t next_line_ = 0;                                // id
  core::Instant replace_waiting_at_ = core::Instant::never();  // see TestPlan::fresh_clients
  std::uint64_t service_messages_ = 0;
  std::vector<bool> has_printed_;        // by node
  std::optional<OrderedEvents> events_;  // of the workloads that have events
  AgreedValues agreement_;               // in all others
  Chain chain_{plan_.chain};
  ReadBack read_back_{plan_};
  FurtherRequests further_{plan_, *generator_, read_back_, seed_};

  // The last round of final reads.
  core::Instant reads_from_ = plan_.first_final_read(), reads_until_ = plan_.last_final_read();
  std::size_t open_final_reads_ = 0;

  std::vector<Contradiction> contradictions_;
  bool is_checked_ = false;  // these are of the present history
  std::vector<Contradiction> reported_contradictions_;
  struct Overtime {
    const sim::Aftermath& aftermath;
    std::size_t operations_before = 0;
    std::optional<core::Instant> progress{};  // the first request, or the last answer to one of their own questions
    core::Instant doubted{};                  // the disturbance after which they read back
    std::vector<std::string> unanswered{};    // see unanswered_types()
    std::size_t replaced_reads = 0;           // final reads before this index give way to the round in progress
    bool was_late = false;                    // they have shown a loss after the usual time
    bool reads_are_over = false;              // a write has followed them
  };
  std::optional<Overtime> overtime_;
  std::vector<Problem> problems_;
  std::set<std::pair<core::Member, std::string>> reported_;  // node, rule: each once
};

}  // namespace tools
