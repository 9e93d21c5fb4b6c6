#include "net/member/member_host.hpp"

#include <boost/asio/post.hpp>
#include <utility>

#include "core/base/bad_input.hpp"
#include "core/client/hand_over.hpp"
#include "core/library/user_application.hpp"
#include "net/member/disk_checks.hpp"
#include "net/member/obstacles.hpp"
#include "net/runtime/event_loop.hpp"

namespace bellwether {
namespace {

// A reader waits for so long until the member has caught up, beyond any wait for missing voters.
constexpr std::chrono::seconds kReadPatience{10};
constexpr std::chrono::milliseconds kReadCheck{5};

constexpr std::size_t kMostWaitingEvents = 10'000, kMostWaitingBytes = 16 << 20;

[[noreturn]] void refuse_to_start(const net::StoreError& unusable) {
  throw tools::BadInput(std::string("bellwether: ") + unusable.what());
}

}  // namespace

MemberHost::MemberHost(Setup setup) : setup_{std::move(setup)} {
  open();
}

void MemberHost::open() {
  std::unique_ptr<Life> life;
  try {
    life = std::make_unique<Life>(setup_);
    life->session = setup_.session({life->io, setup_.options, life->data, setup_.log, *this});
  } catch (const net::StoreError& unusable) {
    refuse_to_start(unusable);
  }
  life_ = std::move(life);
  const std::lock_guard lock{mutex_};
  name_ = life_->data.file.self.name;
  io_ = &life_->io;
  boost::asio::post(*io_, [this] { run_tasks(); });
}

void MemberHost::close() {
  {
    const std::lock_guard lock{mutex_};
    io_ = nullptr;
  }
  life_.reset();
}

void MemberHost::start() {
  thread_ = std::thread{[this] { run(); }};
}

void MemberHost::run() {
  own_thread_ = std::this_thread::get_id();
  if (setup_.on_thread_start) setup_.on_thread_start();
  keeping_error([this] { run_sessions(); });
  finish();
  own_thread_ = std::thread::id{};
}

void MemberHost::run_sessions() {
  while (true) {
    std::string reason = "this member's directory had gone back in time";
    try {
      life_->session->begin();
      return net::run_event_loop(life_->io);
    } catch (const tools::RolledBack& old) {
      setup_.log(old.what());
    } catch (const tools::Displaced& displaced) {
      setup_.log(reason = displaced.what());
      if (!displaced.joins_again) return void(ending_ = Ending::left);
    } catch (const net::StoreError& unusable) {
      if (engine() == nullptr) refuse_to_start(unusable);
      throw;
    }
    close();
    submissions_.abandon_undecided(reason);
    if (retiring_) return;
    open();
  }
}

// Everybody who waits gets an answer, also if some of their callbacks throw.
void MemberHost::finish() {
  close();
  setup_.session = nullptr;
  std::deque<Task> left;
  {
    const std::lock_guard lock{mutex_};
    ended_ = true;
    left.swap(tasks_);
  }
  for (const Task& task : left) keeping_error(task);
  const std::string reason = "the member has stopped";
  while (submissions_.has_undecided()) keeping_error([&] { submissions_.abandon_undecided(reason); });
  while (submissions_.has_queued()) keeping_error([&] { submissions_.reject_queued(reason); });
  if (setup_.on_end) keeping_error(setup_.on_end);
}

// wait() throws the first one.
void MemberHost::keeping_error(const Task& task) {
  try {
    task();
  } catch (...) {
    if (!error_) error_ = std::current_exception();
  }
}

void MemberHost::join() {
  if (std::this_thread::get_id() == own_thread_)
    throw std::logic_error("bellwether: a callback cannot wait for its own member; use request_stop()");
  std::call_once(joined_, [this] { thread_.join(); });
}

void MemberHost::stop_and_join() {
  if (!stop_requested_) request_stop();
  join();
}

Ending MemberHost::wait() {
  join();
  if (error_) std::rethrow_exception(error_);
  return ending_;
}

bool MemberHost::post(Task task) {
  const std::lock_guard lock{mutex_};
  if (ended_) return false;
  tasks_.push_back(std::move(task));
  if (tasks_.size() == 1 && io_ != nullptr) boost::asio::post(*io_, [this] { run_tasks(); });
  return true;
}

void MemberHost::call(const Task& task) {
  if (std::this_thread::get_id() == own_thread_) return task();
  const auto packaged = std::make_shared<std::packaged_task<void()>>(task);
  std::future<void> done = packaged->get_future();
  if (!post([packaged] { (*packaged)(); })) return task();
  done.get();
}

// Only those that are there now: others may add tasks faster than they run. One at a time, so that those after a task
// that throws stay.
void MemberHost::run_tasks() {
  std::unique_lock lock{mutex_};
  for (std::size_t left = tasks_.size(); left > 0 && !tasks_.empty(); --left) {
    const Task task = std::move(tasks_.front());
    tasks_.pop_front();
    lock.unlock();
    task();
    lock.lock();
  }
  if (!tasks_.empty()) boost::asio::post(*io_, [this] { run_tasks(); });
}

void MemberHost::submit(tools::OwnEvent event) {
  const std::size_t bytes = event.event.payload.size() + event.causes.size() * sizeof(core::EventId);
  const std::size_t events_before = waiting_events_++, bytes_before = waiting_bytes_.fetch_add(bytes);
  event.on_decision = [this, bytes, then = std::move(event.on_decision)](const Decision& decision) {
    --waiting_events_, waiting_bytes_ -= bytes;
    if (decision && life_ != nullptr) life_->readable = true;  // it has all that was ordered before this event
    if (then) then(decision);
  };
  if (events_before >= kMostWaitingEvents || bytes_before >= kMostWaitingBytes)
    return event.on_decision({Decision::Outcome::rejected, 0, "overloaded"});
  const auto shared = std::make_shared<tools::OwnEvent>(std::move(event));
  if (!post([this, shared] { submissions_.add(std::move(*shared)), pass_on_requests(); }))
    shared->on_decision({Decision::Outcome::rejected, 0, "the member has stopped"});
}

void MemberHost::leave() {
  post([this] { leave_wanted_ = true, pass_on_requests(); });
}

void MemberHost::pass_on_requests() {
  if (engine() == nullptr) return;
  submissions_.submit_to(*life_->session);
  if (std::exchange(leave_wanted_, false)) life_->session->leave();
}

void MemberHost::on(const core::Record& record) {
  is_readable();
  submissions_.on_record(engine()->node(), record);
  if (record.kind == core::Kind::snapshot) boost::asio::post(life_->io, [this] { submissions_.acknowledge_covered(); });
  if (submissions_.has_queued() || leave_wanted_) boost::asio::post(life_->io, [this] { pass_on_requests(); });
  if (record.kind != core::Kind::crash) return;
  ending_ = record.left ? Ending::left : Ending::halted;
  if (record.more != nullptr) trouble_ = record.more->text;
  life_->io.stop();
}

// After a start, the application has the state of its last snapshot, until the member has learnt what is committed.
bool MemberHost::is_readable() {
  if (life_->readable || engine() == nullptr) return life_->readable;
  const core::Node& node = engine()->node();
  life_->catch_up.watch(node, node.parts().log.delivered());
  return life_->readable = life_->catch_up.has_caught_up(node, node.parts().log.delivered());
}

void MemberHost::inspect(const std::function<void(const Application&)>& reader) {
  bool has_read = false;
  auto end = std::chrono::steady_clock::now() + kReadPatience;
  const auto try_to_read = [&] {
    if (life_ == nullptr) throw std::runtime_error("bellwether: the member has stopped");
    if (engine() != nullptr && engine()->node().parts().doubt.waits())
      end = std::chrono::steady_clock::now() + kReadPatience;
    if (!is_readable()) return;
    has_read = true;
    reader(static_cast<const core::UserApplication*>(engine()->node().application(core::UserPlan::kName))->instance());
  };
  while (true) {
    call(try_to_read);
    if (has_read) return;
    if (std::this_thread::get_id() == own_thread_ || std::chrono::steady_clock::now() > end)
      throw std::runtime_error(
          "bellwether: the member has not caught up with its group since its start, so its state may be old; it needs "
          "a quorum for that");
    std::this_thread::sleep_for(kReadCheck);
  }
}

Status MemberHost::status() {
  Status status;
  call([&] {
    status.name = name_;
    status.trouble = trouble_;
    status.state = life_ == nullptr ? Status::State::stopped : Status::State::joining;
    if (engine() == nullptr) return;
    const core::Node& node = engine()->node();
    status.state = Status::State::member;
    if (status.trouble.empty()) status.trouble = tools::divergence_of(node);
    if (node.leader() != core::kNobody) status.leader = life_->session->name_of(node.leader());
    status.leave_waits_for = life_->session->leave_waits_for();
    status.epoch = node.epoch();
    status.applied = node.parts().log.delivered();
    for (core::Member member = 0; status.voters.size() < node.voters().count(); ++member)
      if (node.voters().has(member)) status.voters.push_back(life_->session->name_of(member));
  });
  return status;
}

void MemberHost::request_stop() {
  stop_requested_ = true;
  post([this] { retire(); });
}

// The first request makes a member hand over its leadership. The second one stops it at once.
void MemberHost::retire() {
  if (life_ == nullptr) return;
  if (std::exchange(retiring_, true) || engine() == nullptr) return life_->io.stop();
  setup_.log("stopping");
  life_->session->on_retire();
  engine()->step(net::Retire{});
  stop_when_handed_over(static_cast<int>(core::kLongestHandOver.ns / core::kHandOverCheck.ns));
}

void MemberHost::stop_when_handed_over(int checks) {
  if (checks == 0) {
    engine()->stop();
    return life_->io.stop();
  }
  const bool clients_wait = life_->session->has_waiting_clients() || submissions_.has_undecided();
  const bool finished = core::has_handed_over(engine()->node(), life_->session->self(), clients_wait);
  life_->handover_timer.expires_after(std::chrono::nanoseconds(core::kHandOverCheck.ns));
  life_->handover_timer.async_wait([this, next = finished ? 0 : checks - 1](boost::system::error_code error) {
    if (!error) stop_when_handed_over(next);
  });
}

}  // namespace bellwether
