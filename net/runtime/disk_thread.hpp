// Writes to a StableStorage on a thread of its own, one batch at a time, so that the node takes inputs meanwhile.
#pragma once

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
  ~DiskThread() { thread_.join(); }  // waits for the write in progress
  DiskThread(const DiskThread&) = delete;
  DiskThread& operator=(const DiskThread&) = delete;

  // Calls `done` in `io` when the records are safe. What the storage throws is thrown there instead. REQUIRES: no write
  // is in progress, and the records do not change before `done`.
  template <class Done>
  void write(std::span<const core::WriteAheadRecord> records, Done done) {
    boost::asio::post(thread_, [this, records, done = std::move(done), work = make_work_guard(io_)]() mutable {
      std::exception_ptr failure;
      try {
        store_.write(records);
      } catch (...) {
        failure = std::current_exception();
      }
      boost::asio::post(io_, [failure, done = std::move(done)]() mutable {
        if (failure) std::rethrow_exception(failure);
        done();
      });
    });
  }

 private:
  boost::asio::io_context& io_;
  StableStorage& store_;
  boost::asio::thread_pool thread_{1};
};

}  // namespace net
