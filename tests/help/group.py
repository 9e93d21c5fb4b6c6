"""The live group that examples talk to."""

import contextlib
import signal
import subprocess

from job import Failure, Job, run, wait_until

COMMANDS = {"status", "submit", "tail", "kv", "remove", "backup", "client"}
PORTS = {"n1": 7001, "n2": 7002, "n3": 7003, "n4": 8888}
# No node is suspected, however busy the machine is.
CONFIG = "{timing: {phi_acceptable_pause: 60s}, lights: {intersections: 1}, interval: 100ms}"


def is_serving(port, job):
    if job.has_exited():
        raise Failure(f"a node of the group has exited\n{job.output()}")
    command = ["bellwether", "kv", "put", "ready", "yes", "--to", f"127.0.0.1:{port}"]
    return subprocess.run(command, capture_output=True).returncode == 0


@contextlib.contextmanager
def live_group(directory):
    directory.mkdir()
    (directory / "node.yaml").write_text(CONFIG)
    common = f"exec bellwether node --config node.yaml --discovery beacon --expect {len(PORTS)}"
    with contextlib.ExitStack() as stack:
        jobs = {}
        for rank, (name, port) in enumerate(reversed(PORTS.items())):
            line = f"{common} --name {name} --rank {rank} --data {name} --tcp-port {port}"
            jobs[port] = stack.enter_context(Job(line, directory))
        wait_until(lambda: all(is_serving(port, job) for port, job in jobs.items()), "the group")
        yield


def record_member(directory):
    """Leaves the data directory, the recording and a backup of a group of one."""
    line = "exec bellwether node --name n2 --expect 1 --tcp-port 7100 --data stopped --record recordings"
    with Job(line, directory) as job:
        wait_until(lambda: is_serving(7100, job), "the node")
        run("bellwether backup --to 127.0.0.1:7100 -o monday.backup", directory)
        job.send(signal.SIGTERM)
        job.expect_exit({0})
