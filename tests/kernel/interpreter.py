"""Runs generated programs, on Linux or as a server, and prints a line with the outcome of each.

A program is a list of steps [process, name, arguments...]. The next one begins when all processes wait, so the outcome
does not depend on scheduling. At most one step is left waiting, since Linux does not say who wakes first.

usage: interpreter.py PROGRAMS.json native|simulated
"""
import contextlib
import errno
import gc
import json
import marshal
import os
import select
import shutil
import signal
import struct
import sys
import time

import ipc_steps
import steps
from families import STEPS
from steps import SIMULATED

INTERRUPT = "SIGWINCH"


def serve(number, channels):
    while True:
        steps.pids, name, arguments = marshal.loads(os.read(channels[number][0], 4096))
        try:
            result = os.fork() if name == "fork" else STEPS[name](*arguments)
        except OSError as error:
            result = errno.errorcode[error.errno]
        except KeyError:
            result = "not yet forked"
        if name == "fork" and result == 0:
            number = arguments[0]
        else:
            os.write(channels[number][3], marshal.dumps(result))


class Run:
    def __init__(self):
        self.channels = [(*os.pipe(), *os.pipe()) for _ in steps.PROCESS]
        self.busy, self.outcome = {}, []
        self.pids = {0: os.fork()}
        if self.pids[0] == 0:
            try:
                os.setsid()
                steps.c("capset", struct.pack("2I", 0x20080522, 0), bytes(24))  # root would ignore modes
                for name in *steps.CAUGHT, "SIGPIPE", INTERRUPT:
                    steps.handle(name, "catch")
                serve(0, self.channels)
            finally:
                sys.excepthook(*sys.exc_info())
                os._exit(1)
        self.handles = {0: os.pidfd_open(self.pids[0])}

    def read_proc(self, number, name):
        try:
            with open(f"/proc/{self.pids[number]}/{name}", "rb", 0) as file:
                return file.read(1024)
        except OSError:
            return b") Z"

    def state(self, number):
        return self.read_proc(number, "stat").rpartition(b") ")[2][:1]

    def settle(self):
        if SIMULATED:
            time.sleep(0.03)
            return
        before = None
        while True:
            os.sched_yield()
            now = [(self.state(one), self.read_proc(one, "schedstat")) for one in self.pids]
            if now == before and all(state in b"STZ" for state, _ in now):
                return
            before = now

    def collect(self):
        self.settle()
        for number, (index, name, arguments) in list(self.busy.items()):
            answers = self.channels[number][2]
            ready = select.select([answers, self.handles[number]], [], [], 0)[0]
            if not ready:
                continue
            del self.busy[number]
            result = marshal.loads(os.read(answers, 4096)) if answers in ready else "ended"
            if name == "fork" and answers in ready:
                self.pids[arguments[0]], self.handles[arguments[0]] = result, os.pidfd_open(result)
                self.settle()
            else:
                self.outcome[-1].append([index, result])

    def take_step(self, index, number, name, *arguments):
        self.outcome.append([])
        if number not in self.pids or number in self.busy or self.state(number) in b"TZ":
            return
        if name in ("set_group", "new_session") and any(one[1] in ("waitid", "waitpid") for one in self.busy.values()):
            return  # Linux notices that a child has changed its group only when something else wakes the parent
        if name == "set_blocking" and self.busy:
            return  # whether a call that waits already notices this depends on the kind of file
        self.busy[number] = index, name, arguments
        os.write(self.channels[number][1], marshal.dumps((self.pids, name, arguments)))
        if name != "fork" and STEPS[name].timed:
            select.select([self.channels[number][2], self.handles[number]], [], [], 10)
        self.collect()
        if len(self.busy) > 1:
            os.kill(self.pids[number], getattr(signal, INTERRUPT))
            self.collect()

    def close(self):
        for handle in self.handles.values():
            with contextlib.suppress(ProcessLookupError):
                signal.pidfd_send_signal(handle, signal.SIGKILL)
        with contextlib.suppress(ChildProcessError):
            while True:
                os.wait()
        for file in sum(self.channels, tuple(self.handles.values())):
            os.close(file)
        ipc_steps.remove_objects()


def main():
    with open(sys.argv[1]) as file:
        programs = json.load(file)
    set_child_subreaper = 36
    steps.c("prctl", set_child_subreaper, 1)
    os.umask(0o22)
    signal.signal(signal.SIGTSTP, signal.SIG_DFL)
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # not every kernel sends it to all of an orphaned group, as POSIX asks
    gc.freeze()
    if not SIMULATED:  # a process that is woken waits until its waker does
        os.sched_setaffinity(0, {steps.c("sched_getcpu")})
        os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
    for program in programs:
        os.mkdir("work")
        with contextlib.chdir("work"), contextlib.closing(Run()) as run:
            for index, one in enumerate(program):
                run.take_step(index, *one)
        shutil.rmtree("work")
        print("outcome", json.dumps(run.outcome), flush=True)


if __name__ == "__main__":
    main()
