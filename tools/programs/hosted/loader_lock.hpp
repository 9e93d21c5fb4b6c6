// Keeps other threads from loading libraries, and from taking their copies.
#pragma once

#include <mutex>

namespace tools {

// A thread may hold several, also in the child of a fork(), where a std::recursive_mutex would not know its owner.
class LoaderLock {
 public:
  LoaderLock() {
    if (held() == 0) mutex().lock();
    ++held();
  }
  ~LoaderLock() {
    --held();
    if (held() == 0) mutex().unlock();
  }
  LoaderLock(const LoaderLock&) = delete;
  LoaderLock& operator=(const LoaderLock&) = delete;

 private:
  static std::mutex& mutex() {
    static std::mutex of_process;
    return of_process;
  }
  static int& held() {
    thread_local int count = 0;
    return count;
  }
};

}  // namespace tools
