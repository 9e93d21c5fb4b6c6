#include "net/client/host_names.hpp"

#include <netdb.h>

#include <algorithm>
#include <cstring>
#include <mutex>
#include <system_error>
#include <thread>

#include "net/port/clock.hpp"

namespace net {

namespace ip = boost::asio::ip;

namespace {

void keep_family(std::vector<ip::address>& addresses, Family preferred) {
  const auto is_other = [&](const ip::address& address) { return address.is_v6() != (preferred == Family::v6); };
  if (preferred != Family::both && !std::ranges::all_of(addresses, is_other)) std::erase_if(addresses, is_other);
}

}  // namespace

// Not by Asio's resolver, which needs an io_context and its descriptors.
std::vector<ip::address> look_up(const std::string& host, Family preferred) {
  constexpr std::size_t kMostAddresses = 16;
  addrinfo hints{}, *first = nullptr;
  hints.ai_socktype = SOCK_STREAM;
  if (getaddrinfo(host.c_str(), nullptr, &hints, &first) != 0) return {};
  std::vector<ip::address> found;
  for (const addrinfo* next = first; next != nullptr; next = next->ai_next) {
    ip::tcp::endpoint at;
    std::memcpy(at.data(), next->ai_addr, std::min<std::size_t>(next->ai_addrlen, at.capacity()));
    if (std::ranges::count(found, at.address()) > 0) continue;
    found.insert(at.address().is_v4() ? std::ranges::find_if(found, &ip::address::is_v6) : found.end(), at.address());
  }
  freeaddrinfo(first);
  keep_family(found, preferred);
  found.resize(std::min(found.size(), kMostAddresses));
  return found;
}

struct HostNames::Entry {
  Entry(HostPort given, Family family) : name{std::move(given)}, preferred{family} {}

  void on_result(std::vector<ip::address> found) {
    const std::lock_guard lock{mutex};
    settled = true;
    unknown = found.empty();
    keep_family(found, preferred);
    if (!unknown) addresses = std::move(found);
    due = machine_time() + core::Duration::s(1);
  }

  const HostPort name;
  std::mutex mutex;  // for the rest
  Family preferred;
  std::vector<ip::address> addresses;
  core::Instant due;  // of the next lookup; never: one runs, or none is needed
  bool settled = false, unknown = false;
};

HostNames::HostNames(const std::vector<HostPort>& names, Family preferred) {
  for (const HostPort& name : names) {
    Entry& entry = *entries_.emplace_back(std::make_shared<Entry>(name, preferred));
    boost::system::error_code error;
    const ip::address address = ip::make_address(name.host, error);
    if (error) continue;
    entry.on_result({address});
    entry.due = core::Instant::never();
  }
  endpoints();
}

std::vector<ip::tcp::endpoint> HostNames::endpoints() {
  std::vector<ip::tcp::endpoint> all;
  for (const std::shared_ptr<Entry>& entry : entries_) {
    const std::lock_guard lock{entry->mutex};
    for (const ip::address& address : entry->addresses) all.emplace_back(address, entry->name.port);
    if (machine_time() < entry->due) continue;
    try {
      std::thread{[entry, preferred = entry->preferred] {
        entry->on_result(look_up(entry->name.host, preferred));
      }}.detach();
      entry->due = core::Instant::never();
    } catch (const std::system_error&) {  // too many threads
      entry->due = machine_time();
    }
  }
  return all;
}

void HostNames::prefer_family_of(const ip::tcp::endpoint& reached) {
  for (const std::shared_ptr<Entry>& entry : entries_) {
    const std::lock_guard lock{entry->mutex};
    if (entry->name.port != reached.port() || std::ranges::count(entry->addresses, reached.address()) == 0) continue;
    entry->preferred = reached.address().is_v6() ? Family::v6 : Family::v4;
    keep_family(entry->addresses, entry->preferred);
  }
}

bool HostNames::settled() const {
  return std::ranges::all_of(entries_, [](const auto& entry) {
    const std::lock_guard lock{entry->mutex};
    return entry->settled;
  });
}

std::vector<std::string> HostNames::unknown() const {
  std::vector<std::string> names;
  for (const auto& entry : entries_)
    if (const std::lock_guard lock{entry->mutex}; entry->unknown) names.push_back(entry->name.host);
  return names;
}

}  // namespace net
