#include "tools/programs/hosted/hosted_object.hpp"

#include <bellwether/monitor.hpp>
#include <cstring>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/operations/wire.hpp"
#include "tools/programs/hosted/refused_calls.hpp"

namespace tools {
namespace {

void add_output(void* outputs, const HostedObject::Item* item) {
  static_cast<std::vector<HostedObject::Output>*>(outputs)->push_back(
      {item->kind, item->text.copy(), item->name.copy(), static_cast<core::Member>(item->peer)});
}

std::optional<std::string> failure_in(const std::vector<HostedObject::Output>& outputs) {
  for (const HostedObject::Output& output : outputs)
    if (output.kind == HostedObject::Kind::failure)
      return "has failed: " + as_utf8(output.text + place_of_last_throw());
  return std::nullopt;
}

// Eight bytes at a time, since each message is looked at.
bool is_ascii(std::string_view text) {
  constexpr std::uint64_t kTopBits = 0x8080'8080'8080'8080;
  std::uint64_t bits = 0;
  for (std::uint64_t word = 0; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
    std::memcpy(&word, text.data(), sizeof word);
    bits |= word;
  }
  for (const char byte : text) bits |= static_cast<unsigned char>(byte);
  return (bits & kTopBits) == 0;
}

}  // namespace

HostedObject::HostedObject(CopyPool& copies, Role role, std::uint64_t seed, CrashGuard& guard)
    : variables_{copies},
      entry_{role == Role::node ? variables_.copy().node() : variables_.copy().monitor()->entry},
      guard_{guard},
      seed_{seed},
      environment_{core::mix64(seed)} {}

// What a thread of the node was refused may be why the node has crashed.
template <class Work>
std::optional<CrashGuard::Crash> HostedObject::call(Work work) {
  std::optional<CrashGuard::Crash> crash = guard_.call(&entry_, work);
  if (ThreadComplaint* const of_threads = variables_.runtime().of_threads.get())
    if (std::optional<std::string> what = of_threads->take())
      return CrashGuard::Crash{std::move(*what), crash && crash->is_endless};
  return crash;
}

std::optional<CrashGuard::Crash> HostedObject::construct() {
  const CoverageTurn turn{variables_.copy().writes_coverage()};
  return call([this]() noexcept {
    variables_.construct();
    object_ = entry_.make(seed_, add_output, &outputs_);
  });
}

std::optional<std::string> HostedObject::step(core::Instant now, const Item& input) {
  outputs_.clear();
  environment_.now = now;
  const InEnvironment inside{environment_};
  const OwnVariables::InUse in_use{variables_};
  std::optional<CrashGuard::Crash> crash = object_ == nullptr ? construct() : std::nullopt;
  if (!crash) crash = call([&] { next_timer_.ns = entry_.step(object_, now.ns, &input); });
  if (crash) {
    object_ = nullptr;
    if (crash->is_endless) outputs_.clear();  // their number depends on the machine
    return as_utf8(crash->what);
  }
  return failure_in(outputs_);
}

std::optional<std::string> HostedObject::destroy() {
  outputs_.clear();
  if (object_ == nullptr) return std::nullopt;
  const InEnvironment inside{environment_};
  const OwnVariables::InUse in_use{variables_};
  const CoverageTurn turn{variables_.copy().writes_coverage()};
  const auto crash = call([this]() noexcept {
    entry_.destroy(std::exchange(object_, nullptr));
    variables_.destroy();
  });
  return crash ? std::optional{as_utf8(crash->what)} : failure_in(outputs_);
}

bool is_utf8(const std::string& text) {
  return is_ascii(text) || as_utf8(text) == text;
}

core::Details report_of_end(const std::string& who, const std::string& why, const std::string& occasion) {
  core::Details details{.text = "program-ended",
                        .detail = who + " " + why + "\n  It was handling " + occasion,
                        .fact = why.substr(0, why.find('\n'))};
  std::erase_if(details.fact, [](char one) { return one >= '0' && one <= '9'; });  // `shrink` keeps to the rest
  return details;
}

}  // namespace tools
