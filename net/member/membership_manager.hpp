// Finds the group of a node: announces the node, founds the group together with others, or joins it. Then it keeps the
// addresses of all members up to date. The data directory has each change before it is announced.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <map>
#include <optional>

#include "core/event/submission.hpp"
#include "core/store/persistent_state.hpp"
#include "core/trace/record.hpp"
#include "net/discovery/discovery.hpp"
#include "net/discovery/other_founding.hpp"
#include "net/member/admission_client.hpp"
#include "net/member/data_directory.hpp"
#include "net/member/find_twin.hpp"
#include "net/member/node_runtime.hpp"
#include "net/member/own_address.hpp"
#include "net/port/clock.hpp"

namespace tools {

class MembershipManager {
 public:
  // Called when the membership or an address has changed. `place`: this node's; kNobody: it is no member yet, or its
  // place was given away.
  using OnChange = std::function<void(core::Member place)>;

  // REQUIRES: all outlive the manager.
  MembershipManager(boost::asio::io_context& io, const NodeOptions& options, DataDirectory& data, const Log& log,
                    ThrottledLog& throttled_log, net::Credentials* credentials, OnChange on_change);
  MembershipManager(const MembershipManager&) = delete;
  MembershipManager& operator=(const MembershipManager&) = delete;

  // Starts to announce the node, and to call `on_change`. Throws BadInput, also later while the io_context runs, if
  // that is impossible, or if another process is the same node and this one has to end.
  void start();

  [[nodiscard]] const net::Peer& self() const { return self_; }
  // What the node waits for: "heard 2 of 3: n1 and n3".
  [[nodiscard]] std::string progress() const { return bootstrap_.progress(net::machine_time()); }
  // Why waiting does not help; empty: it may help.
  [[nodiscard]] const std::string& problem() const { return bootstrap_.problem(); }
  [[nodiscard]] const std::string& refusal() const { return admission_.refusal(); }  // to admit it
  // Another node's announcement, as a request. Returns the answer.
  std::string on_request(const net::Json& announcement);

  // Tells the process at a member's address of this group.
  void introduce(const net::Address& to) { discovery_->send_announcement(to); }
  // A node asks to be admitted. If it is a member, its address is taken. False: it is one, and that address was known.
  bool on_admission_request(const net::Peer& node);

  // To be called with each event that the node delivers. True: it has admitted a member.
  bool on_delivery(const core::Record& delivery);
  // The node has received a snapshot instead of the events up to this one.
  void on_snapshot(core::Seq seq);
  // Applies the events that the node had delivered before it was stopped, and that the data directory misses.
  // REQUIRES: the runtime stays while the io_context runs.
  void on_member(const NodeRuntime& runtime);

 private:
  // The search for another process that is this node, before one that has lost its memory takes its place: it waits for
  // an address, then asks there.
  enum class TwinSearch { none, waits, asks, done };

  [[nodiscard]] net::Announcement announcement() const;
  void begin();
  void open_discovery();
  void watch_seeds();
  [[nodiscard]] net::Address next_member();
  void on_announcement(const net::Announcement& announcement);
  // This process has taken the node's place in the group.
  [[nodiscard]] bool has_place() const { return discovery_ && data_.file.incarnation != 0; }
  void on_own_name(const net::Address& announced);
  void outdate(const net::Address& earlier);
  void on_twin(const Twin& twin);
  void on_bootstrap_change();
  void on_membership_change();
  [[nodiscard]] bool is_displaced() const;
  [[nodiscard]] bool was_member_elsewhere(const net::Address& known) const;
  void seek_twin(const net::Address& known);
  [[nodiscard]] bool seeks_twin() const { return twin_ == TwinSearch::waits || twin_ == TwinSearch::asks; }
  void update_own_address(const net::Address& known);
  void after_a_tick(void (MembershipManager::*then)());
  void on_timer();
  [[nodiscard]] std::string search_text() const;

  boost::asio::io_context& io_;
  const NodeOptions& options_;
  DataDirectory& data_;
  const Log& log_;
  ThrottledLog& throttled_log_;
  net::Credentials* credentials_;
  OnChange on_change_;
  OwnAddress own_address_{options_, throttled_log_};
  net::Peer self_;
  net::Bootstrap bootstrap_;
  net::OtherFounding other_founding_{data_.file};
  std::map<core::Id128, net::Peer> known_;  // other nodes, as they announce themselves
  TwinSearch twin_ = TwinSearch::none;
  core::Instant address_due_{};  // the search waits no longer than this
  std::size_t members_asked_ = 0;
  core::Member turn_ = 0;
  const NodeRuntime* runtime_ = nullptr;
  net::Tenure tenure_;          // with which the runtime began
  bool heard_members_ = false;  // from a node that knows them all
  AdmissionClient admission_;
  boost::asio::steady_timer timer_;
  std::optional<net::Discovery> discovery_;  // since begin()
  net::LifetimeToken lifetime_;
};

}  // namespace tools
