#include "sim/kernel/files/terminal.hpp"

#include <asm/termbits.h>
#include <sys/ioctl.h>

#include "sim/kernel/files/stream_file.hpp"

namespace tools::program {
namespace {

class Terminal final : public OutputFile {
 public:
  using OutputFile::OutputFile;

  [[nodiscard]] std::string_view kind() const override { return "terminal"; }
  Outcome read(const Call& call) override { return Pipe{}.read(call); }

  Outcome control(const Call& call) override {
    const auto set = [&](void* to, std::size_t size) {
      return Answer{read_memory(call.thread.id, call.argument(2), to, size) ? 0 : -EFAULT};
    };
    switch (static_cast<unsigned>(call.number(1))) {
      case TCGETS:
        return answer_with(call, 2, value_in<termios>(bytes_of(settings_)));
      case TCGETS2:  // since glibc 2.42
        return answer_with(call, 2, settings_);
      case TCSETS:
      case TCSETSW:
      case TCSETSF:
        return set(&settings_, sizeof(termios));
      case TCSETS2:
      case TCSETSW2:
      case TCSETSF2:
        return set(&settings_, sizeof settings_);
      case TIOCGWINSZ:
        return answer_with(call, 2, window_);
      case TIOCSWINSZ:
        return set(&window_, sizeof window_);
      case TIOCOUTQ:
      case TIOCGETD:
        return answer_with(call, 2, 0);
      case TCFLSH:  // a line of the scenario counts as typed when it is read, so none is discarded
        return Answer{call.argument(2) <= TCIOFLUSH ? 0 : -EINVAL};
      case TCXONC:
        return Answer{call.argument(2) <= TCION ? 0 : -EINVAL};
      case TCSBRK:
      case TCSBRKP:
        return Answer{};
      default:
        return MakeCall{};
    }
  }

 private:
  // Those of a new pseudo-terminal, without ECHO.
  termios2 settings_{.c_iflag = ICRNL | IXON,
                     .c_oflag = OPOST | ONLCR,
                     .c_cflag = B38400 | CS8 | CREAD,
                     .c_lflag = ISIG | ICANON | ECHOE | ECHOK | ECHOCTL | ECHOKE | IEXTEN,
                     .c_line = 0,
                     .c_cc = {CINTR, CQUIT, CERASE, CKILL, CEOF, CTIME, CMIN, 0, CSTART, CSTOP, CSUSP, 0, CREPRINT,
                              CDISCARD, CWERASE, CLNEXT},
                     .c_ispeed = 38'400,
                     .c_ospeed = 38'400};
  winsize window_{50, 200, 0, 0};
};

}  // namespace

std::shared_ptr<File> make_terminal(Program& program) {
  return std::make_shared<Terminal>(program);
}

bool reads_terminal_settings(unsigned request) {
  return request == TCGETS || request == TCGETS2;
}

}  // namespace tools::program
