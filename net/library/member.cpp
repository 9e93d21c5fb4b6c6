#include <bellwether/member.hpp>
#include <utility>

#include "net/library/member_setup.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/limits.hpp"

namespace bellwether {
namespace {

// Empty: nothing.
std::string wrong_in(const Event& event, const std::vector<std::string>& causes) {
  if (event.type.size() > net::kMaxText) return "its type has more than " + std::to_string(net::kMaxText) + " bytes";
  if (core::is_of_live_group(event.type)) return "its type is the group's own";
  if (event.payload.size() > net::kMaxPayload)
    return "its payload has more than " + std::to_string(net::kMaxPayload) + " bytes";
  if (causes.size() > net::kMaxCauses) return "it has more than " + std::to_string(net::kMaxCauses) + " causes";
  return "";
}

}  // namespace

Member::Member(const MemberOptions& options, const AppFactory& app, std::unique_ptr<Transport> transport)
    : Member{std::make_unique<MemberHost>(setup_of(options, app, std::move(transport)))} {}

Member::Member(std::unique_ptr<MemberHost> host) : host_{std::move(host)} {
  host_->start();
}

// Callbacks may use this object until the thread has ended.
Member::~Member() {
  host_->stop_and_join();
}

void Member::submit(Event event, std::function<void(const Decision&)> on_decision) {
  submit_after({}, std::move(event), std::move(on_decision));
}

std::future<Decision> Member::submit(Event event) {
  return submit_after({}, std::move(event));
}

void Member::submit_after(std::vector<std::string> causes, Event event,
                          std::function<void(const Decision&)> on_decision) {
  const std::string wrong = wrong_in(event, causes);
  if (wrong.empty()) return host_->submit({std::move(event), std::move(causes), std::move(on_decision)});
  if (on_decision) on_decision({Decision::Outcome::rejected, 0, wrong});
}

std::future<Decision> Member::submit_after(std::vector<std::string> causes, Event event) {
  const auto promise = std::make_shared<std::promise<Decision>>();
  std::future<Decision> future = promise->get_future();
  submit_after(std::move(causes), std::move(event),
               [promise](const Decision& decision) { promise->set_value(decision); });
  return future;
}

void Member::inspect(const std::function<void(const Application&)>& reader) {
  host_->inspect(reader);
}

Status Member::status() const {
  return host_->status();
}

void Member::leave() {
  host_->leave();
}

void Member::request_stop() {
  host_->request_stop();
}

Ending Member::stop() {
  host_->stop_and_join();
  return wait();
}

Ending Member::wait() {
  return host_->wait();
}

}  // namespace bellwether
