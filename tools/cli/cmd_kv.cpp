// The flags of `kv`.
#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <memory>

#include "net/wire/limits.hpp"
#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/remote/key_value_client.hpp"

namespace tools {
namespace {

std::string value_from_stdin() {
  std::string value(net::kMaxPayload + 1, '\0');
  value.resize(std::fread(value.data(), 1, value.size(), stdin));
  const bool was_closed = (fcntl(STDIN_FILENO, F_GETFD) & FD_CLOEXEC) != 0;  // see main()
  if (was_closed || std::ferror(stdin) != 0) wrong_usage("kv: --stdin: the input cannot be read");
  if (value.size() > net::kMaxPayload) wrong_usage("kv: --stdin: a key and its value may have 1 MiB; split the value");
  return value;
}

void take_values(core::KeyValueOperation& operation, const std::vector<std::string>& values, bool from_stdin) {
  using enum core::KeyValueOperation::Kind;
  const std::size_t wanted = !operation.has_value() ? 0 : operation.kind == put || operation.if_missing ? 1 : 2;
  if (values.size() + (from_stdin ? 1 : 0) != wanted || (operation.if_missing && operation.kind != cas))
    wrong_usage(
        "kv: write `put KEY VALUE`, `get KEY`, `delete KEY`, `cas KEY OLD NEW` or `cas KEY NEW --missing`; "
        "--stdin replaces VALUE or NEW");
  if (wanted > 0) operation.value = from_stdin ? value_from_stdin() : values.back();
  if (wanted > 1) operation.expected = values.front();
}

}  // namespace

void add_kv(CLI::App& command, Invocation& invocation) {
  using enum core::KeyValueOperation::Kind;
  const auto options = std::make_shared<KeyValueOptions>();
  const auto values = std::make_shared<std::vector<std::string>>();
  const auto add_value = [values](const std::string&, const std::string& text) { values->push_back(text); };
  add_choice(command, "OPERATION", options->operation.kind,
             {{"put", put}, {"get", get}, {"cas", cas}, {"delete", erase}},
             "Set a key, read it, compare and set it, or remove it")
      ->required();
  command.add_option("KEY", options->operation.key, "Any text")->required();
  add_flag_with(command, "VALUE", "TEXT", "put: the value; cas: the expected value", add_value);
  add_flag_with(command, "NEW", "TEXT", "cas: the new value", add_value);
  command.add_flag("--missing", options->operation.if_missing,
                   "cas: the key must have no value; give only the new one");
  command.add_flag("--stdin")->description("put, cas: read the new value from stdin, byte for byte");
  command.add_flag("--raw", options->raw, "get: print no line end after the value");
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to ask; the other members are found through them")
      ->allow_extra_args(false);
  add_contact_flags(command, options->contact);
  add_duration(command, "--timeout", options->timeout, "How long to try (default: 15s)");
  command.add_flag("--json", options->json, "Print the outcome as a JSON object");
  command.footer(
      "Examples:\n"
      "  bellwether kv put colour purple --to 127.0.0.1:7001\n"
      "  bellwether kv get colour --to 127.0.0.1:7002\n"
      "  bellwether kv cas colour purple 'light green' --to 127.0.0.1:7003\n"
      "  bellwether kv cas owner me --missing --to 127.0.0.1:7001\n"
      "  bellwether kv delete owner --to 127.0.0.1:7001\n"
      "  echo hello | bellwether kv put greeting --stdin --to 127.0.0.1:7001\n"
      "  bellwether kv --to 127.0.0.1:7001 -- put flags --verbose        text that begins with a dash\n"
      "The store is linearizable: `get` sees every write that had succeeded before, at any node.\n"
      "Exit codes: 0 done, 1 the key is missing or `cas` has found another value, 2 bad usage or no node accepts it,\n"
      "3 the node has failed during a write, which may or may not take effect.");
  command.callback([options, values, &invocation, &command] {
    take_values(options->operation, *values, command.count("--stdin") > 0);
    check_contact(command, options->contact);
    invocation.exit_code = run_key_value(*options);
  });
}

}  // namespace tools
