#include "net/secure/datagram_seal.hpp"

#include <algorithm>
#include <charconv>

#include "net/secure/mac.hpp"
#include "net/wire/hex.hpp"

namespace net {
namespace {

constexpr std::string_view kBegin = R"({"type":"SEALED","seal":")", kMiddle = R"(","content":)", kEnd = "}";
constexpr std::size_t kKeyDigits = 16, kDigits = 16, kHeadDigits = kKeyDigits + 4 * kDigits, kTagDigits = 32;
constexpr std::size_t kContentAt = kBegin.size() + kHeadDigits + kTagDigits + kMiddle.size();
constexpr std::size_t kMostSenders = 1'000;  // then the one that was silent for longest is forgotten
constexpr std::uint64_t kWindow = 64;

// The `index`-th number after the key's id. REQUIRES: hex digits.
std::uint64_t number_in(std::string_view head, std::size_t index) {
  std::uint64_t number = 0;
  const std::string_view digits = head.substr(kKeyDigits + index * kDigits, kDigits);
  std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
  return number;
}

std::string tag_of(const GroupKey& key, std::string_view head, std::string_view content) {
  return hex_of(mac(key.datagrams, std::string(head) + std::string(content))).substr(0, kTagDigits);
}

}  // namespace

bool ReplayWindow::accept(std::uint64_t number) {
  if (number > newest_) {
    const std::uint64_t newer = number - newest_;
    seen_ = newer < kWindow ? seen_ << newer | 1 : 1;
    newest_ = number;
    return true;
  }
  const std::uint64_t age = newest_ - number;
  if (age >= kWindow || (seen_ >> age & 1) != 0) return false;
  seen_ |= std::uint64_t{1} << age;
  return true;
}

std::string DatagramSeal::seal(std::string_view content) {
  const GroupKey& key = keys_.used();
  std::string head = key.id;
  for (const std::uint64_t number : {self_.id.high, self_.id.low, self_.start, ++count_}) head += hex_of(number);
  const std::string tag = tag_of(key, head, content);
  std::string sealed;
  for (const std::string_view part : {kBegin, std::string_view(head), std::string_view(tag), kMiddle, content, kEnd})
    sealed += part;
  return sealed;
}

DatagramSeal::Opened DatagramSeal::open(std::string_view datagram) {
  const bool sealed = datagram.size() >= kContentAt + kEnd.size() && datagram.starts_with(kBegin) &&
                      datagram.substr(0, kContentAt).ends_with(kMiddle) && datagram.ends_with(kEnd);
  if (!sealed) return {Problem::not_sealed};
  const std::string_view head = datagram.substr(kBegin.size(), kHeadDigits);
  const std::string_view tag = datagram.substr(kBegin.size() + kHeadDigits, kTagDigits);
  const std::string_view content = datagram.substr(kContentAt, datagram.size() - kContentAt - kEnd.size());
  const GroupKey* const key = keys_.find(head.substr(0, kKeyDigits));
  if (key == nullptr) return {Problem::other_key};
  if (!same_secret(tag_of(*key, head, content), tag)) return {Problem::forged};
  const core::Id128 id{number_in(head, 0), number_in(head, 1)};
  const std::uint64_t start = number_in(head, 2);
  if (senders_.size() >= kMostSenders && !senders_.contains(id))
    senders_.erase(std::ranges::min_element(senders_, {}, [](const auto& one) { return one.second.last_heard; }));
  Known& sender = senders_[id];
  if (start > sender.start) sender = {start};
  if (start < sender.start || !sender.window.accept(number_in(head, 3))) return {Problem::repeated};
  sender.last_heard = ++opened_;
  return {Problem::none, content};
}

const char* describe(DatagramSeal::Problem problem) {
  switch (problem) {
    case DatagramSeal::Problem::not_sealed:
      return "it was sent without a key";
    case DatagramSeal::Problem::other_key:
      return "it was sent with another key, or to another group";
    case DatagramSeal::Problem::forged:
      return "it was forged: its sender does not have the key";
    case DatagramSeal::Problem::repeated:
      return "it has come before";
    default:
      return "";
  }
}

}  // namespace net
