#include "sim/kernel/scheduler/zygote.hpp"

#include "sim/kernel/tracee/program_error.hpp"

namespace tools::program {

Zygote::Zygote(const Thread& thread, core::Duration took)
    : process_{thread.id, thread.end_word},
      inherited_{static_cast<const Inherited&>(*thread.process)},
      random_{thread.process->program->random},
      refused_{thread.process->program->refused},
      end_word_{thread.end_word},
      timeless_calls_{thread.timeless_calls},
      took_{took},
      used_{thread.used} {}

bool Zygote::start(Machine& machine, Scheduler& scheduler, const LaunchOptions& options) {
  const pid_t id = process_.copy(options);
  if (id == 0) return false;
  Program& program = machine.programs.front();
  program.random = random_;
  program.refused = refused_;
  Thread& thread = scheduler.adopt(program, id);
  thread.end_word = end_word_;
  thread.timeless_calls = timeless_calls_;
  thread.used = used_;
  Process& process = *thread.process;
  static_cast<Inherited&>(process) = inherited_;
  process.program = &program;
  process.used = used_;
  machine.clock.spend(took_);
  if (!machine.clock.replace_other(id)) throw ProgramError("the program cannot share memory with the host");
  return true;
}

}  // namespace tools::program
