// A search starts the same program again and again, and an interpreter takes long to load its code. So it is run once,
// until it closes the last file that it loads before it does anything else. All starts are forks of that zygote.
//
// It may have drawn random numbers by then, so each node, incarnation and seed has its own. A copy differs from a fresh
// start in one way: the clocks that it read while loading showed the begin of a run.
#pragma once

#include <algorithm>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace tools::program {

class Zygote;

// Several threads may use it. No run depends on what it has kept.
class Zygotes {
 public:
  // How many files the program loads; `count` is asked once.
  int files_of(const std::vector<std::string>& command, const auto& count) {
    const std::scoped_lock lock{mutex_};
    if (!files_.contains(command)) files_.emplace(command, count());
    return files_.at(command);
  }

  // What `make` gives, or gave for this key.
  std::shared_ptr<Zygote> find(const std::string& key, const auto& make) {
    const std::shared_ptr<Entry> entry = entry_for(key);
    const std::scoped_lock lock{entry->mutex};
    if (!entry->made) entry->zygote = make();
    entry->made = true;
    return entry->zygote;
  }

 private:
  struct Entry {
    std::string key;
    std::mutex mutex;
    bool made = false;
    std::shared_ptr<Zygote> zygote;
  };

  std::shared_ptr<Entry> entry_for(const std::string& key) {
    constexpr std::size_t kMost = 64;
    const std::scoped_lock lock{mutex_};
    if (const auto found = std::ranges::find(entries_, key, &Entry::key); found != entries_.end())
      entries_.splice(entries_.begin(), entries_, found);
    else
      entries_.emplace_front(std::make_shared<Entry>())->key = key;
    if (entries_.size() > kMost) entries_.pop_back();
    return entries_.front();
  }

  std::mutex mutex_;
  std::map<std::vector<std::string>, int> files_;
  std::list<std::shared_ptr<Entry>> entries_;  // the last used first
};

}  // namespace tools::program
