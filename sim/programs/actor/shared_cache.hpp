// Results that several runs share. Any thread may ask; each result is made once, while the others that need it wait.
#pragma once

#include <algorithm>
#include <list>
#include <memory>
#include <mutex>
#include <string>

namespace tools::program {

// Keeps the `Most` that were used last.
template <class Value, std::size_t Most>
class SharedCache {
 public:
  // What `make` gives, or gave for this key.
  Value find(const std::string& key, const auto& make) {
    const std::shared_ptr<Entry> entry = entry_for(key);
    const std::scoped_lock lock{entry->mutex};
    if (!entry->made) entry->value = make();
    entry->made = true;
    return entry->value;
  }

 private:
  struct Entry {
    std::string key;
    std::mutex mutex;
    bool made = false;
    Value value{};
  };

  std::shared_ptr<Entry> entry_for(const std::string& key) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = std::ranges::find(entries_, key, &Entry::key); found != entries_.end())
      entries_.splice(entries_.begin(), entries_, found);
    else
      entries_.emplace_front(std::make_shared<Entry>())->key = key;
    if (entries_.size() > Most) entries_.pop_back();
    return entries_.front();
  }

  std::mutex mutex_;
  std::list<std::shared_ptr<Entry>> entries_;  // the last used first
};

}  // namespace tools::program
