#include "tools/cli/base/run_program.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <exception>
#include <iostream>

#include "core/base/check.hpp"
#include "tools/base/heap/free_lists.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/out_of_memory.hpp"
#include "tools/base/terminal.hpp"
#include "tools/cli/base/command_line.hpp"

namespace tools {
namespace {

// Opens /dev/null in place of a closed stream; otherwise the next file or socket would get its number.
void fill_if_closed(int number, int flags = 0) {
  if (fcntl(number, F_GETFD) == -1 && errno == EBADF && open("/dev/null", O_RDWR | flags) != number)
    throw BadInput("bellwether: /dev/null cannot be opened");
}

// Says what the current exception is about, and returns the exit code.
int report_exception() {
  try {
    if (std::current_exception()) throw;
    std::cerr << "bellwether: internal error, please report it: the program was terminated\n";
  } catch (const BadInput& error) {
    print_text(std::cerr, std::string{error.what()} + '\n');
  } catch (const NotBuilt& missing) {
    std::cerr << "bellwether: " << missing.what() << '\n';
    return NotBuilt::kExitCode;
  } catch (const CutShort&) {
    return static_cast<int>(ExitCode::interrupted);
  } catch (const core::CheckFailed& failed) {
    std::cerr << "bellwether: internal error, please report it: " << failed.what() << '\n';
  } catch (const std::bad_alloc&) {
    std::cerr << "bellwether: out of memory; ";
    if (fatal_out_of_memory) {
      fatal_out_of_memory(std::cerr);
      return static_cast<int>(ExitCode::failed);
    }
    std::cerr << out_of_memory_advice << '\n';
  } catch (const std::exception& error) {  // a file, a socket or a thread
    std::cerr << "bellwether: " << error.what() << '\n';
  } catch (...) {
    std::cerr << "bellwether: internal error, please report it: an unknown exception\n";
  }
  return static_cast<int>(ExitCode::bad_input);
}

}  // namespace

int run_program(int argc, char** argv, const Parts& parts) {
  std::signal(SIGPIPE, SIG_IGN);                               // a closed pipe is reported below, like a full disk
  std::signal(SIGXFSZ, SIG_IGN);                               // and so is `ulimit -f`
  std::set_terminate([] { std::_Exit(report_exception()); });  // for other threads, and for destructors
  FreeLists free_lists;
  try {
    fill_if_closed(STDIN_FILENO, O_CLOEXEC);  // no inherited stream has this flag, so commands can tell
    // Otherwise the next file would get its number, and the results.
    if (lseek(STDOUT_FILENO, 0, SEEK_CUR) == -1 && errno == EBADF) throw BadInput("bellwether: stdout is closed");
    fill_if_closed(STDERR_FILENO);
    const ExitCode code = run_command_line({argv, argv + argc}, parts);
    errno = 0;
    std::cout.flush();
    if (!std::cout)
      throw BadInput(std::string("bellwether: stdout cannot be written: ") +
                     (errno != 0 ? std::strerror(errno) : "it was closed meanwhile, or is full"));
    return static_cast<int>(code);
  } catch (...) {
    return report_exception();
  }
}

}  // namespace tools
