"""A shell command in a process group of its own."""

import contextlib
import os
import pathlib
import signal
import subprocess
import tempfile

from support.lab import Wrong, until

HANG_SECONDS = 300  # only ends a test that would never finish


def shell_for(line):
    if "completion fish" in line:
        return ["fish", "--no-config", "-c", line + "; test (math (string join + $pipestatus)) = 0"]
    if "completion zsh" in line:
        return ["zsh", "-fec", f"autoload compinit; compinit -uD; {line}; whence _bellwether"]
    if "completion bash" in line:
        return ["bash", "-ec", f"{line}; complete -p bellwether"]
    # The trap lets the shell outlive Ctrl-C, and report the command's own exit code.
    return ["bash", "-o", "pipefail", "-c", f"trap : INT; {line}"]


class Job:
    def __init__(self, line, directory):
        self.line = line
        self.directory = directory
        self.log = tempfile.NamedTemporaryFile()
        self.process = subprocess.Popen(
            shell_for(line), cwd=directory, stdin=subprocess.PIPE, stdout=self.log, stderr=self.log,
            start_new_session=True,
        )

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.send(signal.SIGKILL)
        self.process.communicate()
        self.log.close()

    def output(self):
        return pathlib.Path(self.log.name).read_text(errors="replace")

    def type(self, text):
        self.process.stdin.write(text.encode())
        self.process.stdin.flush()

    def has_exited(self):
        return self.process.poll() is not None

    def send(self, number):
        if not self.has_exited():
            os.killpg(self.process.pid, number)

    def statuses(self):
        """/proc/PID/status of each of its processes."""
        for path in pathlib.Path("/proc").glob("[0-9]*/status"):
            with contextlib.suppress(ProcessLookupError, FileNotFoundError):
                if os.getpgid(int(path.parent.name)) == self.process.pid:
                    yield dict(line.split(":\t", 1) for line in path.read_text().splitlines() if ":\t" in line)

    def expect_exit(self, codes):
        until(self.has_exited, HANG_SECONDS, "it exits")
        if self.process.returncode not in codes:
            raise Wrong(f"exit code {self.process.returncode}\n{self.output()[-1500:]}")


def run(line, directory):
    with Job(line, directory) as job:
        job.expect_exit({0})
