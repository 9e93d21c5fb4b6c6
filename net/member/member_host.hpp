// What is behind a bellwether::Member: its thread, its data directory, and its session, which it starts again if the
// directory turns out to be old. Other threads reach the session only by tasks.
#pragma once

#include <atomic>
#include <bellwether/member.hpp>
#include <boost/asio/steady_timer.hpp>
#include <deque>
#include <mutex>
#include <thread>

#include "core/client/catch_up.hpp"
#include "net/member/session.hpp"
#include "net/member/submissions.hpp"

namespace bellwether {

class MemberHost final : private core::RecordSink {
 public:
  struct Setup {
    tools::NodeOptions options;
    tools::SessionFactory session;  // is destroyed when the member has ended
    tools::Log log;
    std::function<void()> on_end{};
    std::function<void()> on_thread_start{};  // the first thing that the member's thread does
  };

  // Opens the directory and makes the session. Throws BadInput, and what a session throws.
  explicit MemberHost(Setup setup);
  ~MemberHost() override = default;  // REQUIRES: its thread was joined, if it was started
  MemberHost(const MemberHost&) = delete;
  MemberHost& operator=(const MemberHost&) = delete;

  void start();

  // From any thread; see Member.
  void submit(tools::OwnEvent event);
  void inspect(const std::function<void(const Application&)>& reader);
  Status status();
  void leave();
  void request_stop();
  void stop_and_join();
  Ending wait();

 private:
  // One start of the member, in the order in which its parts need each other.
  struct Life {
    explicit Life(const Setup& setup) : data{setup.options, setup.log} {}

    tools::DataDirectory data;
    boost::asio::io_context io;
    boost::asio::steady_timer handover_timer{io};
    std::unique_ptr<tools::Session> session;
    core::CatchUp catch_up;
    bool readable = false;  // the application has had the group's state
  };
  using Task = std::function<void()>;

  // False: the member has ended. Else the task runs once on its thread, perhaps when there is no session any more.
  bool post(Task task);
  // Waits for the task, and throws what it throws. If the member has ended, it runs on this thread.
  void call(const Task& task);
  void run_tasks();
  void join();

  void open();
  void close();
  void run();
  void run_sessions();
  void finish();
  void keeping_error(const Task& task);
  [[nodiscard]] net::Engine* engine() const { return life_ == nullptr ? nullptr : life_->session->engine(); }
  void on(const core::Record& record) override;
  bool is_readable();
  void pass_on_requests();
  void retire();
  void stop_when_handed_over(int checks);

  Setup setup_;
  std::unique_ptr<Life> life_;
  tools::OwnSubmissions submissions_;
  std::string name_, trouble_;
  bool leave_wanted_ = false, retiring_ = false;
  Ending ending_ = Ending::stopped;
  std::exception_ptr error_;

  std::mutex mutex_;  // for the next three
  std::deque<Task> tasks_;
  boost::asio::io_context* io_ = nullptr;  // that runs them; null: none now
  bool ended_ = false;

  std::atomic<std::size_t> waiting_events_ = 0, waiting_bytes_ = 0;  // submitted, and not decided
  std::atomic<bool> stop_requested_ = false;
  std::atomic<std::thread::id> own_thread_{};
  std::once_flag joined_;
  std::thread thread_;
};

}  // namespace bellwether
