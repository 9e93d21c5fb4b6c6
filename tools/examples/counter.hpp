// A replicated counter. The event "add" has a whole number as its payload; "get" is answered with the value.
#pragma once

#include <bellwether/application.hpp>
#include <charconv>
#include <cstdint>
#include <optional>

class Counter final : public bellwether::Application {
 public:
  void apply(const bellwether::Event& event) override {
    if (event.type == "get") reply(std::to_string(value_));
    if (event.type == "add") value_ += number_in(event.payload).value_or(0);
  }
  [[nodiscard]] std::string save() const override { return std::to_string(value_); }
  bool restore(std::string_view bytes) override {
    const std::optional<std::uint64_t> saved = number_in(bytes);
    value_ = saved.value_or(0);
    return saved.has_value();
  }

  [[nodiscard]] std::uint64_t value() const { return value_; }

 private:
  static std::optional<std::uint64_t> number_in(std::string_view text) {
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional{number} : std::nullopt;
  }

  std::uint64_t value_ = 0;
};
