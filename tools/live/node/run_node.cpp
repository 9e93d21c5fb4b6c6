#include "tools/live/node/run_node.hpp"

#include <unistd.h>

#include <array>
#include <bellwether/member.hpp>
#include <boost/asio/signal_set.hpp>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <filesystem>

#include "net/member/member_host.hpp"
#include "net/member/node_server.hpp"
#include "sim/kernel/tracee/open_files.hpp"
#include "tools/base/heap/free_lists.hpp"
#include "tools/base/heap/heap.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/live/node/line_printer.hpp"
#include "tools/live/node/memory_report.hpp"
#include "tools/live/node/node_extensions.hpp"
#include "tools/live/node/stdio/stdio_node.hpp"

namespace tools {
namespace {

std::string time_of_day() {
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  localtime_r(&now, &local);
  std::array<char, 16> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%H:%M:%S", &local)};
}

// Reports a folder that cannot be written now, not when the group has formed.
void check_recordings(const std::string& folder) {
  if (folder.empty()) return;
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (!error && access(folder.c_str(), W_OK | X_OK) != 0) error = {errno, std::generic_category()};
  if (error) throw BadInput("bellwether: --record: " + folder + ": " + error.message() + "; choose another folder");
}

// For the error that is being handled. A thread whose stack finds no room fails with EAGAIN.
[[noreturn]] void rethrow_unless_of_thread(int code, const Log& log) {
  if (code != EAGAIN) throw;
  log("cannot start a thread: its limit on memory, or on the number of threads, is too low");
  throw std::bad_alloc{};
}

// The exit code of the node that `run` runs.
ExitCode report_disk_failure(const Log& log, const std::function<ExitCode()>& run) {
  try {
    return run();
  } catch (const net::StoreReplaced& replaced) {
    log(replaced.what());
    return ExitCode::failed;
  } catch (const net::StoreError& error) {
    log(error.what());
  } catch (const std::system_error& error) {
    rethrow_unless_of_thread(error.code().value(), log);
  } catch (const boost::system::system_error& error) {
    rethrow_unless_of_thread(error.code().value(), log);
  }
  log("cannot go on without the disk: a node sends nothing that it has not stored");
  return ExitCode::failed;
}

std::string reach_of(const NodeOptions& options) {
  if (options.key.insecure) return "has no key (--insecure): whoever reaches this node can end its group";
  if (options.key.is_public && options.key.token.empty())
    return "is --public: whoever reaches this node can read and change its data";
  if (!boost::asio::ip::make_address(options.host).is_loopback()) return "";
  return "listens for members and clients on loopback only; for other machines, give --host and --key";
}

// Until this thread ends.
void keep_small_blocks() {
  thread_local FreeLists lists;
}

// `name`: gets that of the node, once its directory has told it.
ExitCode run_member(const NodeOptions& options, const Log& log, std::string& name) {
  boost::asio::io_context io;  // of this thread, which only waits for signals
  boost::asio::signal_set signals{io};
  for (const int signal : ending_signals()) signals.add(signal);
  const auto session = [&](const SessionContext& context) {
    name = context.data.file.self.name;
    if (const std::string text = reach_of(options); !text.empty()) log(text);
    return std::make_unique<NodeServer>(context, node_extensions);
  };
  bellwether::MemberHost::Setup setup{.options = options,
                                      .session = session,
                                      .log = log,
                                      .on_end = [&] { io.stop(); },
                                      .on_thread_start = keep_small_blocks};
  bellwether::Member member{std::make_unique<bellwether::MemberHost>(std::move(setup))};
  ExitCode code = ExitCode::held;
  const std::function<void(boost::system::error_code, int)> on_signal = [&](boost::system::error_code, int signal) {
    if (signal == SIGINT) code = ExitCode::interrupted;
    member.request_stop();
    signals.async_wait(on_signal);
  };
  signals.async_wait(on_signal);
  io.run();
  if (member.wait() != bellwether::Ending::stopped) code = ExitCode::failed;
  log(code == ExitCode::failed ? "cannot go on" : "stopped");
  return code;
}

}  // namespace

ExitCode run_node(const NodeOptions& options) {
  allow_many_files();  // each client is one
  keep_freed_memory();
  std::string name = options.name;
  LinePrinter printer(STDERR_FILENO);
  const Log log = [&](const std::string& text) {
    const std::string head = time_of_day() + ' ' + (name.empty() ? "" : name + ": ");
    if (const std::string news = printer.print(inert_text(head + text)); !news.empty())
      printer.print(head + "stderr " + news);
  };
  if (options.stdio)
    return report_disk_failure(log, [&] {
      boost::asio::io_context io;
      return StdioNode(io, options, log).run();
    });
  check_recordings(options.record);
  report_memory_of_node(options.quota_mb);
  return report_disk_failure(log, [&] { return run_member(options, log, name); });
}

}  // namespace tools
