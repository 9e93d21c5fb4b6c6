"""The live group that examples talk to."""

import contextlib
import shutil
import signal
import subprocess

from job import HANG_SECONDS, Job, run
from support.lab import Lab, require, until

COMMANDS = {"status", "submit", "tail", "kv", "remove", "backup", "client"}
PORTS = {1: 7001, 2: 7002, 3: 7003, 4: 8888}
# No node is suspected, however busy the machine is.
CONFIG = "{timing: {phi_acceptable_pause: 60s}, lights: {intersections: 1}, interval: 100ms}"


def is_serving(port, process, output):
    require(process.poll() is None, f"a node of the group has exited\n{output}")
    command = ["bellwether", "kv", "put", "ready", "yes", "--to", f"127.0.0.1:{port}"]
    return subprocess.run(command, capture_output=True).returncode == 0


@contextlib.contextmanager
def live_group():
    with Lab(shutil.which("bellwether"), ports=iter(PORTS.values())) as lab:
        lab.configure(CONFIG)
        for i in PORTS:
            flags = f"--discovery beacon --expect {len(PORTS)} --name n{i} --rank {len(PORTS) - i}"
            lab.start(i, flags=flags, seeds=())
        until(lambda: all(is_serving(lab.port(i), lab.nodes[i], lab.log(i)) for i in PORTS), HANG_SECONDS, "all serve")
        yield


def record_member(directory):
    """Leaves the data directory, the recording and a backup of a group of one."""
    line = "exec bellwether node --name n2 --expect 1 --tcp-port 7100 --data stopped --record recordings"
    with Job(line, directory) as job:
        until(lambda: is_serving(7100, job.process, job.output()), HANG_SECONDS, "the node serves")
        run("bellwether backup --to 127.0.0.1:7100 -o monday.backup", directory)
        job.send(signal.SIGTERM)
        job.expect_exit({0})
