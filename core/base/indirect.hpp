// A value on the heap that is copied with its owner, like std::indirect of C++26. The owner's header needs only a
// declaration of T, if its constructors, assignments and destructor are defined elsewhere.
#pragma once

#include <memory>
#include <utility>

namespace core {

template <class T>
class Indirect {
 public:
  explicit Indirect(T value) : value_{std::make_unique<T>(std::move(value))} {}
  Indirect(const Indirect& other) : value_{std::make_unique<T>(*other)} {}
  Indirect(Indirect&&) noexcept = default;
  Indirect& operator=(const Indirect& other) {
    if (this != &other) value_ = std::make_unique<T>(*other);
    return *this;
  }
  Indirect& operator=(Indirect&&) noexcept = default;
  ~Indirect() = default;

  T* operator->() { return value_.get(); }
  const T* operator->() const { return value_.get(); }
  const T& operator*() const { return *value_; }

 private:
  std::unique_ptr<T> value_;
};

}  // namespace core
