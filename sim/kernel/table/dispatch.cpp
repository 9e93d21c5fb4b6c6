// See call_table.hpp.
#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/sockets/socket_layer.hpp"
#include "sim/kernel/system/path_layer.hpp"
#include "sim/kernel/system/system_layer.hpp"
#include "sim/kernel/table/call_table.hpp"

namespace tools::program {
namespace {

Outcome refuse_unknown(const Call& call) {
  call.warn("makes the unknown system call " + std::to_string(call.which()) + ", which fails with ENOSYS");
  return Answer{-ENOSYS};
}

std::optional<Outcome> handle_in_view(const Call& call, const CallRow& row) {
  const bool is_server = call.machine.is_server();
  if (is_server && row.has(kTimed) && std::exchange(call.machine.files_closed, false))
    call.layers().sockets->bells().close_unused();
  if (std::optional<Outcome> failed = translate_paths(call)) return failed;
  if (is_server && row.steps.server != nullptr)
    if (std::optional<Outcome> outcome = row.steps.server(call)) return outcome;
  return row.steps.view != nullptr ? row.steps.view(call) : std::nullopt;
}

}  // namespace

const CallRow& row_of(std::uint64_t number) {
  static constexpr CallRow kUnknown{-1, "unknown", "", {.all = refuse_unknown}};
  const auto found = std::ranges::lower_bound(all_calls(), static_cast<int>(number), {}, &CallRow::number);
  return found != all_calls().end() && found->number == static_cast<int>(number) ? *found : kUnknown;
}

Scope scope_of(const Layers& layers) {
  if (layers.sockets != nullptr) return Scope::server;
  return layers.disk != nullptr ? Scope::disk : Scope::program;
}

Treatment treatment_of(const CallRow& row, Scope scope) {
  const auto server = scope == Scope::server ? row.steps.server : nullptr;
  const auto disk = scope != Scope::program ? row.steps.disk : nullptr;
  if (row.steps.all == refuse || server == forbid || disk == &DiskLayer::unsupported) return Treatment::refused;
  const bool names_file = row.roles.any_path() || row.roles.find(Role::changed_descriptor) >= 0;
  const bool translated = row.roles.find(Role::process) >= 0 || names_file;
  const bool handled = server != nullptr || row.steps.view != nullptr || disk != nullptr || row.steps.all != nullptr;
  return translated || handled ? Treatment::simulated : Treatment::native;
}

Outcome handle_call(const Call& call) {
  const CallRow& row = *call.thread.row;
  for (int argument = 0; argument < Roles::kArguments; ++argument)
    if (row.roles[argument] == Role::process && !translate_process(call, argument) && call.machine.is_server())
      return Answer{call.number(argument) == 1 ? -EPERM : -ESRCH};  // the first process is root's
  if (call.layers().view != nullptr)
    if (std::optional<Outcome> outcome = handle_in_view(call, row)) return std::move(*outcome);
  if (DiskLayer* const disk = call.layers().disk; disk != nullptr && row.steps.disk != nullptr)
    if (std::optional<Outcome> outcome = (disk->*row.steps.disk)(call)) return std::move(*outcome);
  return row.steps.all != nullptr ? row.steps.all(call) : MakeCall{};
}

}  // namespace tools::program
