// Writes to a StableStorage on a thread of its own, one batch at a time, so that the node takes inputs meanwhile.
#pragma once

#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <exception>
#include <span>
#include <utility>

#include "net/port/stable_storage.hpp"

namespace net {

class DiskThread {
 public:
  // REQUIRES: both outlive the thread.
  DiskThread(boost::asio::io_context& io, StableStorage& store) : io_{io}, store_{store} {}
  ~DiskThread() {
    ends_ = true;
    thread_.join();  // waits for the write in progress
  }
  DiskThread(const DiskThread&) = delete;
  DiskThread& operator=(const DiskThread&) = delete;

  // Calls `done` in `io` when the records are safe. What the storage throws is thrown there instead. REQUIRES: no write
  // is in progress, and the records do not change before `done`.
  template <class Done>
  void write(std::span<const core::WriteAheadRecord> records, Done done) {
    boost::asio::post(thread_, [this, records, done = std::move(done), work = make_work_guard(io_)]() mutable {
      if (!attempt([&] { store_.write(records); })) return;
      boost::asio::post(io_, std::move(done));
      if (!maintains_) maintain();
    });
  }

  void sync_delivered() {
    boost::asio::post(thread_, [this] { attempt([this] { store_.sync_delivered(); }); });
  }

 private:
  // After a failure, nothing more is written.
  template <class Work>
  bool attempt(const Work& work) {
    try {
      if (!failed_) work();
    } catch (...) {
      failed_ = true;
      boost::asio::post(io_, [failure = std::current_exception()] { std::rethrow_exception(failure); });
    }
    return !failed_;
  }

  // Its steps take turns with the writes.
  void maintain() {
    if (!ends_ && attempt([this] { maintains_ = store_.maintain(); }) && maintains_)
      boost::asio::post(thread_, [this] { maintain(); });
  }

  boost::asio::io_context& io_;
  StableStorage& store_;
  bool maintains_ = false, failed_ = false;  // only the thread uses these
  std::atomic<bool> ends_ = false;
  boost::asio::thread_pool thread_{1};
};

}  // namespace net
