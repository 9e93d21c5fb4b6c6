"""The faults of `fuzz` last long enough for a failover, even if heartbeats are far more frequent."""
import json
import re
import subprocess

from lab import BELLWETHER, Lab

STANDBY = """
    link = socket.socket(type=socket.SOCK_DGRAM)
    link.bind(("", 7000))
    link.setblocking(False)
    leads, heard = NAME == "n1", time.monotonic()
    leads and print("leads in 1", flush=True)
    while True:
        link.sendto(b"heartbeat", ("n2" if NAME == "n1" else "n1", 7000))
        time.sleep(0.25)
        try:
            while link.recv(99):
                heard = time.monotonic()
        except BlockingIOError:
            pass
        if not leads and time.monotonic() - heard > float(os.environ["WAIT"]):
            leads = True
            print("leads in", os.environ["EPOCH"], flush=True)
    """


class Failover(Lab):
    def standby(self, wait, epoch, source=STANDBY):
        return self.write(source, nodes=2, duration="40s", env={"WAIT": str(wait), "EPOCH": str(epoch)},
                          observe={"leader": r"leads in (?<epoch>\d+)"})

    def timeout_of(self, file):
        done = subprocess.run([BELLWETHER, "fuzz", file, "--runs", "1", "--no-shrink"], cwd=self.directory,
                              capture_output=True, text=True, timeout=500)
        return re.search(r"timeout of (\w+)", done.stderr)[1]

    def test_a_bug_of_a_slow_failover_is_found_and_the_right_twin_passes(self):
        flags = ["--faults", "partition", "--runs", 3, "--no-shrink", "--json"]
        failure, = json.loads(self.call("fuzz", self.standby(12.5, epoch=1), *flags, code=1))["failures"]
        self.assertEqual(failure["signature"], "epoch_leader")
        self.call("fuzz", self.standby(12.5, epoch=2), *flags)

    def test_the_timeout_follows_the_failover_within_its_limits(self):
        for wait, timeout in [(0.6, "1s"), (6.5, "6s"), (13.5, "10s"), (18, "1s"), (999, "1s")]:
            with self.subTest(wait):
                self.assertEqual(self.timeout_of(self.standby(wait, epoch=2)), timeout)

    def test_a_new_epoch_of_the_same_leader_is_no_failover(self):
        source = STANDBY.replace("if not leads and", 'if NAME == "n1" and')
        self.assertEqual(self.timeout_of(self.standby(6.5, epoch=2, source=source)), "1s")
