#include "core/order/client_table.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "core/base/digest.hpp"

namespace core {
namespace {

// An origin that no member and no epoch has, with 62 bits of the name's hash.
std::uint64_t origin_of_name(const std::string& client) {
  Hasher hasher;
  hasher.text(client);
  return EventId::asked_by(0, 0).origin | hasher.digest().high >> 2;
}

// An origin of no member. Under it, `last_` has the number of the epoch's first entry.
std::uint64_t key_of_beginning(Epoch epoch) {
  return EventId::of(kNobody, 0, epoch % kCounterLimit).origin;
}

// An older release counts on without adding to the sum, so the end of the last number is kept with it.
constexpr std::uint64_t kIsSum = std::uint64_t{1} << 63;

std::uint64_t packed(InputSum input) {
  return kIsSum | input.last_number * InputSum::kLimit | input.sum;
}

}  // namespace

std::uint64_t content_sum(const std::string& type, const std::string& payload) {
  Hasher hasher;
  hasher.text(type);
  hasher.text(payload);
  return hasher.digest().high;
}

void InputSum::add(std::uint64_t number, const std::string& type, const std::string& payload) {
  last_number = std::max(last_number, number);
  sum = (sum + mix64(content_sum(type, payload) + number)) % kLimit;
}

Event rejection_of(const Event& event, std::string reason, EventId id, EventId first_copy) {
  const bool repeated = reason == kRepeated || reason == kUncertain || reason == kNeedsSince;
  return {.id = id,
          .depends_on = first_copy.number == 0 ? std::vector<EventId>{} : std::vector{first_copy},
          .type = std::string{kRejected},
          .payload = std::move(reason),
          .rejects = event.id,
          .client = repeated ? "" : event.client,
          .client_number = repeated ? 0 : event.client_number};
}

void ClientTable::apply(const Event& event, Seq seq) {
  if (changes_voters(event)) crashes_ = crash_vector_in(event.payload, SIZE_MAX);
  if (!event.client.empty()) keep_result(event, seq);
  if (event.id.internal() && event.id.number == 1 && seq != 0) last_[key_of_beginning(event.id.epoch())] = seq;
  decide(event.id);
  if (!event.id.internal() || event.type != kRejected) return;
  rejected_.insert(event.rejects);
  decide(event.rejects);
}

// Epochs that an older release has applied have no known beginning, and very old ones are dropped.
bool ClientTable::lacks(Point entry) const {
  const auto has_epoch = [&](Epoch epoch) { return last_of(EventId::made_in(epoch, 0).origin) != 0; };
  return std::ranges::any_of(last_, [&](const auto& one) {
    const Epoch epoch = EventId{one.first}.incarnation();
    if (one.first != key_of_beginning(epoch) || !has_epoch(epoch)) return false;
    return epoch > entry.epoch ? one.second <= entry.seq : !has_epoch(entry.epoch);
  });
}

// Of old epochs nobody needs the entries any more; without a limit the table would grow with each fail-over.
void ClientTable::decide(EventId id) {
  if (id.number == 0) return;
  const auto [last, is_new] = last_.try_emplace(id.origin);
  last->second = std::max(last->second, id.number);
  if (!id.internal()) return;
  if (is_new && epochs_) ++*epochs_;
  if (id.number != 1 || last_.size() <= kMostEpochs) return;
  const auto oldest = last_.lower_bound(EventId::made_in(0, 0).origin);
  if (!epochs_) epochs_ = static_cast<std::size_t>(std::distance(oldest, last_.end()));
  if (*epochs_ <= kMostEpochs) return;
  last_.erase(key_of_beginning(EventId{oldest->first}.epoch()));
  last_.erase(oldest);
  --*epochs_;
}

void ClientTable::keep_number(const Event& event) {
  const bool dated = since_of(event).has_value();
  if (dated && undated_.empty()) return;
  const std::uint64_t origin = origin_of_name(event.client);
  const bool is_known = undated_.contains(origin);
  if (!is_known && (dated || undated_.size() >= kMostUndatedClients)) return;
  std::optional<InputSum> input = is_known ? input_at(origin) : InputSum{};
  std::uint64_t& last = undated_[origin];
  last = std::max(last, event.client_number);
  if (!input || last >= kIsSum) return void(sums_.erase(origin));
  if (!event.id.internal()) input->add(event.client_number, event.type, event.payload);
  sums_[origin] = packed({last, input->sum});
}

std::optional<InputSum> ClientTable::input_of(const std::string& client) const {
  return input_at(origin_of_name(client));
}

std::optional<InputSum> ClientTable::input_at(std::uint64_t origin) const {
  const auto last = undated_.find(origin), sum = sums_.find(origin);
  if (last == undated_.end() || sum == sums_.end()) return std::nullopt;
  const InputSum input{last->second, sum->second % InputSum::kLimit};
  return packed(input) == sum->second ? std::optional{input} : std::nullopt;
}

void ClientTable::keep_result(const Event& event, Seq seq) {
  keep_number(event);
  Client& client = clients_[event.client];
  const bool rejected = event.id.internal();
  Result result{rejected ? event.rejects : event.id, seq, rejected ? event.payload : ""};
  auto& results = client.results;
  auto place = results.end();
  if (!results.empty() && results.back().first >= event.client_number) {
    place = std::ranges::lower_bound(results, event.client_number, {}, &Numbered::first);
    if (place->first == event.client_number) return;
  }
  results.emplace(place, event.client_number, std::move(result));
  client.newest = ++numbered_;
  ++results_;
  most_of_one_ = std::max(most_of_one_, results.size());
  if (clients_.size() > most_clients_) forget_idle_client();
  if (results_ > most_clients_ * kResultsPerClient) forget_a_result(client);
}

void ClientTable::forget_idle_client() {
  const auto idle = std::ranges::min_element(clients_, {}, [](const auto& client) { return client.second.newest; });
  results_ -= idle->second.results.size();
  clients_.erase(idle);
}

// The client that has most is nearly always the one that has just got a result. Then the others need no look.
void ClientTable::forget_a_result(Client& of) {
  Client* most = &of;
  if (of.results.size() < most_of_one_) {
    for (auto& [name, client] : clients_)
      if (client.results.size() > most->results.size()) most = &client;
    most_of_one_ = most->results.size();
  }
  most->results.pop_front();
  --results_;
}

const ClientTable::Result* ClientTable::result_of(const std::string& client, std::uint64_t number) const {
  const auto found = clients_.find(client);
  if (found == clients_.end()) return nullptr;
  const auto result = std::ranges::lower_bound(found->second.results, number, {}, &Numbered::first);
  return result == found->second.results.end() || result->first != number ? nullptr : &result->second;
}

bool ClientTable::repeats(const std::string& client, std::uint64_t number) const {
  const auto found = clients_.find(client);
  if (found != clients_.end() && found->second.results.back().first >= number) return true;
  const auto undated = undated_.empty() ? undated_.end() : undated_.find(origin_of_name(client));
  return undated != undated_.end() && undated->second >= number;
}

std::uint64_t ClientTable::last_number_of(const std::string& client) const {
  const auto found = clients_.find(client);
  const auto undated = undated_.find(origin_of_name(client));
  return std::max(found == clients_.end() ? 0 : found->second.results.back().first,
                  undated == undated_.end() ? 0 : undated->second);
}

bool ClientTable::has_room_for_undated(const std::string& client) const {
  return undated_.size() < kMostUndatedClients || undated_.contains(origin_of_name(client));
}

// Only a full table has forgotten clients, and their last events precede the last event of each client that is left.
bool ClientTable::is_complete_after(Seq position) const {
  const auto is_idle_since = [&](const auto& client) {
    return client.second.results.back().second.seq <= position + 1;
  };
  return clients_.size() < most_clients_ || std::ranges::any_of(clients_, is_idle_since);
}

bool ClientTable::consistent() const {
  std::uint64_t results = 0;
  for (const auto& [name, client] : clients_) {
    if (client.results.empty()) return false;
    if (std::ranges::adjacent_find(client.results, std::greater_equal{}, &Numbered::first) != client.results.end())
      return false;
    results += client.results.size();
  }
  return results == results_;
}

void ClientTable::encode(Writer& out) const {
  out.put(last_.size() + undated_.size() + sums_.size());
  for (const auto& last : last_) out.put(last);
  for (const auto& last : undated_) out.put(last);
  for (const auto& [origin, sum] : sums_) out.put(std::pair{origin ^ 1, sum});
  other_fields(*this, [&](const char*, const auto& field) { out.put(field); });
}

void ClientTable::decode(Reader& in) {
  in.get(last_);
  epochs_.reset();
  const auto first = last_.lower_bound(EventId::asked_by(0, 0).origin);
  const auto end = last_.lower_bound(EventId::made_in(0, 0).origin);
  undated_ = {first, end};
  sums_.clear();
  for (const auto& [key, value] : std::ranges::subrange{first, end}) {
    // Of two pairs whose keys differ in the last bit, one is a sum.
    if ((value & kIsSum) == 0 || !undated_.contains(key ^ 1)) continue;
    sums_.emplace(key ^ 1, value);
    undated_.erase(key);
  }
  most_of_one_ = SIZE_MAX;
  last_.erase(first, end);
  other_fields(*this, [&](const char*, auto& field) { in.get(field); });
}

std::uint64_t ClientTable::last_of(std::uint64_t origin) const {
  const auto found = last_.find(origin);
  return found == last_.end() ? 0 : found->second;
}

}  // namespace core
