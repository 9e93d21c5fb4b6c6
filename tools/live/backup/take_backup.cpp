#include "tools/live/backup/take_backup.hpp"

#include <sys/stat.h>

#include <iostream>
#include <thread>

#include "net/wire/hex.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/output_place.hpp"
#include "tools/live/backup/backup_copy.hpp"
#include "tools/live/remote/serving_node.hpp"

namespace tools {
namespace {

// Once the node has delivered a new event, it has all that any member had acknowledged before. Returns the number
// of that event; nothing if the node has failed, or has received a snapshot in its place.
std::optional<core::Seq> catch_up(ServingNode& node, core::Duration patience) {
  const net::Json request{{"type", "SUBMIT_EVENT"}, {"event", {{"type", core::kBackupStarted}, {"payload", ""}}}};
  net::Json answer = node.ask(request, patience);
  if (net::text_or_empty(answer, "type") != "ACK" || !answer["seq"].is_number_unsigned()) return std::nullopt;
  return answer["seq"].get<core::Seq>();
}

// False: the node has failed meanwhile.
bool copy_pieces(ServingNode& node, BackupCopy& copy, core::Duration patience) {
  constexpr int kPauseMs = 10;
  core::Duration waited;
  for (std::uint64_t piece = 0; waited < patience; ++piece) {
    const net::Json answer = node.ask({{"type", "BACKUP"}, {"piece", piece}}, patience);
    if (net::text_or_empty(answer, "type") != "BACKUP_PIECE") return false;
    const std::string bytes = net::bytes_in_hex(net::text_or_empty(answer, "bytes")).value_or("");
    copy.add(bytes);
    if (answer.value("end", net::Json()) == true) return true;
    if (!bytes.empty()) continue;
    std::this_thread::sleep_for(std::chrono::milliseconds(kPauseMs));
    waited = waited + core::Duration::ms(kPauseMs);
  }
  return false;
}

}  // namespace

ExitCode take_backup(const BackupOptions& options) {
  prepare_outputs({{"-o", options.file}},
                  {"the key or token", {options.contact.key.file, options.contact.key.token_file}});
  umask(077);  // it has all data of the group
  const bool is_stream = OutputFile::is_in_place(options.file);
  auto copy = std::make_unique<BackupCopy>(options.file);
  ServingNode node{options.contact, options.timeout};
  std::string problem;
  bool copies = false;
  for (std::size_t passed_over = 0, refused = 0; const auto status = node.next();) {
    copies = status->value("history_copying", net::Json()) == true;
    if (copies) continue;  // its backup would lack events that the group has
    if (status->value("history_complete", net::Json()) != true && passed_over++ < node.nodes()) continue;
    const std::optional<core::Seq> own_event = catch_up(node, options.timeout / 3);
    if (!own_event) continue;
    try {
      if (copy_pieces(node, *copy, options.timeout)) {
        const std::string text = copy->describe(copy->finish(*own_event));
        std::cout << inert_text(options.file + ": " + text);
        return ExitCode::held;
      }
    } catch (const net::BadBackup& bad) {
      problem = std::string("what the node has sent ") + bad.what();
      if (++refused >= node.nodes()) break;
    }
    if (is_stream) break;
    copy.reset();  // the next one has the same temporary name
    copy = std::make_unique<BackupCopy>(options.file);
  }
  if (problem.empty() && copies) problem = "the member that answers still copies the history; try again later";
  if (problem.empty() && node.is_denied()) problem = node.problem();
  if (problem.empty())
    problem =
        node.problem() + "\nIf the majority is gone for good, stop a surviving member and `restore` from its folder.";
  std::cerr << "no backup was made: " << inert_text(problem) << '\n';
  return ExitCode::failed;
}

}  // namespace tools
