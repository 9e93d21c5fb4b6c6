"""The faults of `fuzz` last long enough for a failover, even if heartbeats are far more frequent."""
import json
import re
import subprocess

from lab import BELLWETHER, SHIPPED, Lab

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
MAY_BOTH_LEAD = {"tolerated": ["no-recovery"]}  # n1 does not listen for a higher epoch


def longest_pause(files):
    lengths = re.findall(r"pause: .*for: (\d+)(m?)s", "".join(files))
    return max(int(number) / (1000 if milli else 1) for number, milli in lengths)


class Failover(Lab):
    def standby(self, wait, epoch=2, source=STANDBY, expect=None, **patterns):
        return self.write(source, nodes=2, duration="40s", env={"WAIT": str(wait), "EPOCH": str(epoch)}, expect=expect,
                          observe={"leader": r"leads in (?<epoch>\d+)"} | patterns)

    def search(self, file, runs=3, faults="partition", code=0):
        flags = ["--faults", faults, "--runs", runs, "--no-shrink", "--json"]
        return json.loads(self.call("fuzz", file, *flags, code=code))

    def timeout_of(self, file):
        done = subprocess.run([BELLWETHER, "fuzz", file, "--runs", "1", "--no-shrink"], cwd=self.directory,
                              capture_output=True, text=True, timeout=500, check=True)
        return re.search(r"timeout of (\w+)", done.stderr)[1]

    def test_a_bug_of_a_slow_failover_is_found_and_the_right_twin_passes(self):
        for faults in "partition", "pause":
            with self.subTest(faults):
                failure, = self.search(self.standby(12.5, epoch=1), runs=10, faults=faults, code=1)["failures"]
                self.assertEqual(failure["signature"], "epoch_leader")
                self.search(self.standby(12.5), runs=10, faults=faults)

    def test_the_timeout_follows_the_failover_within_its_limits(self):
        for wait, timeout in [(0.6, "1s"), (6.5, "6s"), (13.5, "10s"), (18, "1s"), (999, "1s")]:
            with self.subTest(wait):
                self.assertEqual(self.timeout_of(self.standby(wait)), timeout)

    def test_a_new_epoch_of_the_same_leader_is_no_failover(self):
        source = STANDBY.replace("if not leads and", 'if NAME == "n1" and')
        file = self.standby(6.5, source=source)
        self.assertEqual(self.timeout_of(file), "1s")
        self.assertIn("no other node led", str(self.search(file, runs=1)["warnings"]))

    def test_pauses_vary_their_backlog_and_are_long_beside_restarts(self):
        (self.directory / "echo.py").write_text("from adapter import serve\nserve(lambda one: {'echo': one['echo']})")
        file = self.write(STANDBY, nodes=2, duration="40s", program="python3 -S echo.py",
                          env={"WAIT": "6.5", "EPOCH": "2", "PYTHONPATH": str(SHIPPED)},
                          workload=[{"test": "echo", "rate": "1/s"}], observe={"leader": "leads", "never": "leads"})
        self.call("fuzz", file, "--faults", "pause,crash", "--runs", 27, "--keep", 27, "--no-shrink", code=1)
        runs = [one.read_text() for one in (self.directory / "fuzz-out").glob("*.yaml")]
        self.assertEqual({"concurrency: 16" in run for run in runs if "style pauses" in run}, {False, True})
        self.assertGreater(longest_pause(run for run in runs if "crash:" in run), 12)

    def test_a_probe_without_a_failover_is_reported(self):
        self.assertNotIn("failover", str(self.search(self.standby(3), runs=1)["warnings"]))
        self.assertIn("no other node led within 15s", str(self.search(self.standby(999), runs=1)["warnings"]))
        late = self.standby(3, source="\n    time.sleep(35)" + STANDBY)
        self.assertIn("saw no leader", str(self.search(late, runs=1)["warnings"]))

    def test_a_follower_pattern_need_not_match_in_each_run(self):
        source = STANDBY + '    NAME == "n1" and time.monotonic() - heard > 3 and print("steps down", flush=True)'
        file = self.standby(3, source=source, follower="steps down", expect=MAY_BOTH_LEAD)
        report = self.search(file, runs=20, faults="partition,clock")
        self.assertIn(report["notes"]["not tested: `observe.follower` matched no line"], range(1, 20))
        self.assertEqual(report["tested"]["epoch_leader"], 20)

    def test_a_follower_pattern_that_never_matches_fails(self):
        report = self.search(self.standby(3, follower="misspelled"), runs=20, code=1)
        text = self.call("run", report["failures"][0]["first"][0]["file"], code=1)
        self.assertRegex(text, "(?s)✗ no-recovery .*n1 and n2 both lead.*`observe.follower` matched no line")

    def test_an_unmatched_follower_pattern_hides_no_other_failure(self):
        failure, = self.search(self.standby(3, epoch=1, follower="absent", expect=MAY_BOTH_LEAD), code=1)["failures"]
        self.assertEqual(failure["signature"], "epoch_leader")
        self.call("run", failure["first"][0]["file"], "--set", "env.EPOCH=2")
        file = self.standby(3, follower="absent", deliver="got (?<event>.*)")
        failure, = self.search(file, code=1)["failures"]
        self.assertEqual(failure["signature"], "pattern-unmatched")
