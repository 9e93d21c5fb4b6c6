// Callbacks of timers and sockets may run after the object that started them is destroyed. A member of this type,
// wrapped around them, makes them do nothing then:
//   timer_.async_wait(lifetime_.guard([this](error_code error) { ... }));
#pragma once

#include <memory>
#include <utility>

namespace net {

class LifetimeToken {
 public:
  LifetimeToken() = default;
  LifetimeToken(const LifetimeToken&) = delete;
  LifetimeToken& operator=(const LifetimeToken&) = delete;

  // Calls `callback` only while this token exists.
  template <class Callback>
  [[nodiscard]] auto guard(Callback callback) const {
    return [owner = std::weak_ptr(alive_), callback = std::move(callback)](auto&&... results) mutable {
      if (!owner.expired()) callback(std::forward<decltype(results)>(results)...);
    };
  }

 private:
  std::shared_ptr<const char> alive_ = std::make_shared<const char>();
};

}  // namespace net
