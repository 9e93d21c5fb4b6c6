// The variables of one start of a node or monitor, in its shared object and its libraries. They begin and end as those
// of a process do.
#pragma once

#include <pthread.h>

#include <functional>
#include <list>
#include <memory>
#include <set>
#include <vector>

#include "tools/programs/hosted/copy_pool.hpp"
#include "tools/programs/hosted/node_threads.hpp"

namespace tools {

class OwnVariables {
 public:
  // What the runtime libraries would keep for the whole process.
  struct RuntimeState {
    std::vector<std::function<void()>> at_thread_exit, at_exit;
    std::set<pthread_key_t> keys;
    char* rest_of_tokens = nullptr;  // for strtok()
    std::string load_error;          // for dlerror()
    bool has_load_error = false;
    std::shared_ptr<ThreadComplaint> of_threads;  // null until it starts one
  };

  // The copy has these variables while this object lives.
  class InUse {
   public:
    explicit InUse(OwnVariables& variables);
    ~InUse();
    InUse(const InUse&) = delete;
    InUse& operator=(const InUse&) = delete;

   private:
    OwnVariables& variables_;
  };

  // Those that this thread has in use, or null.
  static OwnVariables* present();

  // Throws BadInput. REQUIRES: the pool outlives it, and one thread uses it.
  explicit OwnVariables(CopyPool& pool) : pool_{pool}, copy_{pool.take()} {}
  ~OwnVariables();
  OwnVariables(const OwnVariables&) = delete;
  OwnVariables& operator=(const OwnVariables&) = delete;

  [[nodiscard]] ObjectCopy& copy() const { return copy_; }
  [[nodiscard]] RuntimeState& runtime() { return runtime_; }
  [[nodiscard]] bool has_constructed(const LibraryCopy& library) const;

  // These run the user's constructors and destructors. REQUIRES: the variables are in use.
  void construct() { construct(copy_.linked()); }
  void construct(const ObjectCopy::Libraries& libraries);  // those that are new to this start
  void destroy();

 private:
  struct Library {
    LibraryCopy& copy;
    LibraryVariables::Values values{};
    bool is_constructed = false;
  };

  Library& begun(LibraryCopy& copy);

  CopyPool& pool_;
  ObjectCopy& copy_;
  std::list<Library> libraries_;
  RuntimeState runtime_;
  std::unique_ptr<StandardStreams> streams_;  // null until it has changed them
};

}  // namespace tools
