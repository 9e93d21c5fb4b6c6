#include "tools/programs/hosted/node_threads.hpp"

#include <pthread.h>

#include <memory>
#include <utility>

#include "tools/programs/hosted/own_variables.hpp"

namespace tools {
namespace {

thread_local std::shared_ptr<ThreadComplaint> complaint_of_thread;

struct NodeThread {
  void* (*function)(void*);
  void* argument;
  std::shared_ptr<ThreadComplaint> complaint;
};

void* run_node_thread(void* given) {
  const std::unique_ptr<NodeThread> thread{static_cast<NodeThread*>(given)};
  complaint_of_thread = thread->complaint;
  return thread->function(thread->argument);
}

std::shared_ptr<ThreadComplaint> complaint_for_new_thread() {
  OwnVariables* const own = OwnVariables::present();
  if (own == nullptr) return complaint_of_thread;
  std::shared_ptr<ThreadComplaint>& shared = own->runtime().of_threads;
  if (!shared) shared = std::make_shared<ThreadComplaint>();
  return shared;
}

int start_thread(pthread_t* id, const pthread_attr_t* attributes, void* (*function)(void*), void* argument) {
  std::shared_ptr<ThreadComplaint> shared = complaint_for_new_thread();
  if (!shared) return pthread_create(id, attributes, function, argument);
  auto* const thread = new NodeThread{function, argument, std::move(shared)};
  const int error = pthread_create(id, attributes, run_node_thread, thread);
  if (error != 0) delete thread;
  return error;
}

}  // namespace

void ThreadComplaint::add(std::string what) {
  const std::scoped_lock lock{mutex_};
  if (!first_) first_ = std::move(what);
}

std::optional<std::string> ThreadComplaint::take() {
  const std::scoped_lock lock{mutex_};
  return std::exchange(first_, std::nullopt);
}

ThreadComplaint* complaint_of_this_thread() {
  return complaint_of_thread.get();
}

const void* thread_starter() {
  return reinterpret_cast<const void*>(start_thread);
}

}  // namespace tools
