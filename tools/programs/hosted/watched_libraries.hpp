// Watches the variables of the shared objects of nodes, and of all libraries that they link or open. To learn of those,
// this program has its own dlopen() and dlclose().
#pragma once

#include <set>
#include <string>

namespace tools {

// Keeps other threads from loading, unloading and comparing libraries. A thread may hold several, also in the child of
// a fork(), where a std::recursive_mutex would not know its owner.
class LoaderLock {
 public:
  LoaderLock();
  ~LoaderLock();
  LoaderLock(const LoaderLock&) = delete;
  LoaderLock& operator=(const LoaderLock&) = delete;
};

// `object`: the handle of a node's shared object. `path`: its file, or the original of that.
void watch_as_node(void* object, const std::string& path);

// The variables of the object and its libraries that have been found changed so far, as in "`count` in libmine.so". Of
// thread-local ones, a call compares those of its own thread. A large library is compared at the first call, and then
// only now and then.
std::set<std::string> changed_variables(void* object);

}  // namespace tools
