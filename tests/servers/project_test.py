"""A project as it is: its first scenario, its probe, and runs that take long."""
import json
import signal
import subprocess
import time

from lab import BELLWETHER, SHIPPED, Lab

# n2 leads. n1 claims the lead briefly at its start, and after each silence of the next length in WAITS.
FLICKER = """
    link, waits = socket.socket(type=socket.SOCK_DGRAM), os.environ["WAITS"].split()
    link.bind(("", 7000))
    time.sleep(NAME == "n1")
    print("I lead")
    while NAME == "n2":
        link.sendto(b"alive", ("n1", 7000))
        time.sleep(0.25)
    for wait in waits:
        print("I follow")
        link.settimeout(float(wait))
        try:
            while True: link.recv(9)
        except TimeoutError:
            print("I lead")
        link.settimeout(None)
        link.recv(9)
    print("I follow")
    """
ROLES = {"leader": "I lead", "follower": "I follow"}
POLLING = "while True: os.stat('.'), os.stat('.'), time.sleep(0.0001)"


class Project(Lab):
    def start(self, *words):
        process = self.enterContext(subprocess.Popen([BELLWETHER, *map(str, words)], cwd=self.directory, text=True,
                                                     stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(process.terminate)
        return process

    def test_init_copies_a_directory_that_the_command_uses(self):
        (self.directory / "ring").mkdir()
        for name in "Node.class", "peers.txt", "etcd.yaml":
            (self.directory / name).touch()
        for command in "python3 -m ring.main", "java Node", "serve --peers=peers.txt", "./a", "npm start":
            self.assertIn("\ncopy: .", self.call("init", "--", command), command)
        self.assertNotIn("\ncopy: .", self.call("init", "--", "etcd --name {name}"))
        with open(self.directory / "large", "w") as file:
            file.truncate(300 << 20)
        self.assertNotIn("\ncopy: .", self.call("init", "--", "java Node"))

    def test_init_links_node_modules(self):
        files = {"node_modules/one": "top", "my lib/node_modules/two": "nested", "my lib/true: a": "data",
                 "stored/.bellwether-results": "",
                 "start.sh": "echo $(cat node_modules/one my*/node_modules/two my*/true*); exec sleep 99"}
        for name, text in files.items():
            (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
            (self.directory / name).write_text(text)
        for name in "node_modules", "my lib/node_modules", "stored":
            with open(self.directory / name / "large", "w") as file:
                file.truncate(300 << 20)
        (self.directory / "new.yaml").touch()
        scenario = self.call("init", "--", "sh start.sh")
        self.assertNotIn("new.yaml", scenario)
        (self.directory / "new.yaml").write_text(scenario)
        self.assertIn("topnesteddata", self.call("run", "new.yaml", "--trace", "-"))

    def test_findings_are_not_copied(self):
        file = self.write(server="ls", copy=".")
        self.call("fuzz", file, "--out", "found", "--no-shrink", code=1)
        self.assertNotIn("found", str(self.replay(file, code=1).lines()))

    def test_no_cas_is_asked_without_its_command(self):
        program = {"write": "sh -c 'echo $1 >$$; mv $$ k$0' {key} {value}", "read": "sh -c 'cat k$0; true' {key}"}
        run = self.simulate(server="sleep 99", program=program, workload=[{"test": "lin-kv", "stop": "6s"}])
        self.assertNotIn("'cas'", str(run.records))

    def test_the_probe_takes_the_median_of_its_failovers(self):
        for waits in "5.5 5.5 5.5", "2.5 5.5 8.5":
            file = self.write(FLICKER, nodes=2, env={"WAITS": waits}, observe=ROLES)
            out, told = self.start("fuzz", file, "--runs", 1, "--no-shrink").communicate()
            self.assertIn("timeout of 5s", told)
            self.assertNotIn("failover", out)

    def test_a_failure_of_the_probe_is_a_finding_if_its_faults_are_allowed(self):
        source = FLICKER.replace('except TimeoutError:\n            print("I lead")', 'except OSError: print("BAD")')
        file = self.write(source, nodes=2, env={"WAITS": "23"}, observe=ROLES | {"never": "BAD"})
        self.call("fuzz", file, "--runs", 1, "--no-shrink", code=1)
        found, = (self.directory / "fuzz-out").glob("never-*.yaml")
        self.assertIn("The calibration run", found.read_text())
        self.call("run", found, code=1)
        self.call("run", found, "--set", "env.WAITS=99")
        self.call("fuzz", file, "--runs", 1, "--faults", "clock")

    def test_an_endless_probe_names_its_thread_and_is_saved(self):
        search = self.start("fuzz", self.write("print('up')\n" + POLLING, duration="9h", observe={"ready": "up"}))
        self.assertRegex(search.stderr.readline(), r"slow run: .* python.* on n1 makes most .*stat")
        search.send_signal(signal.SIGINT)
        self.assertEqual(search.wait(20), 130)
        self.call("validate", "fuzz-out/unfinished-seed-1.yaml")

    def test_shrinking_stops_in_an_endless_run_and_keeps_its_best(self):
        faults = [{"at": "1s", "pause": "n1", "for": "1s"}, {"at": "3s", "crash": "n1", "for": "1s"}]
        file = self.write("os.mkdir('lock'); time.sleep(60)\n" + POLLING, duration="9h", faults=faults,
                          expect={"settle": "1h"})
        self.assertEqual(self.start("shrink", file, "--time", "4s", "-o", "timed.yaml").wait(20), 1)
        shrink = self.start("shrink", file, "-o", "small.yaml")
        deadline, small = time.time() + 20, self.directory / "small.yaml"
        while not small.exists() or "pause" in small.read_text():
            self.assertLess(time.time(), deadline)
            time.sleep(0.05)
        shrink.send_signal(signal.SIGINT)
        self.assertEqual(shrink.wait(20), 130)
        for name in "timed.yaml", "small.yaml":
            self.assertNotIn("pause", (self.directory / name).read_text())
            self.assertEqual(self.replay(name, code=1).violated, {"server-ended"})

    def test_a_timed_shrink_counts_the_seeds(self):
        faults = [{"at": "1s", "pause": "n1", "for": "1s"}, {"at": "3s", "crash": "n1", "for": "1s"}]
        file = self.write("os.mkdir('lock'); time.sleep(60)", faults=faults)
        self.assertEqual(self.start("shrink", file, "--time", "60s", "-o", "timed.yaml").wait(90), 1)
        self.assertIn("It fails with 10 of the seeds 1..10", (self.directory / "timed.yaml").read_text())

    def test_the_time_of_a_search_limits_its_shrinking(self):
        self.assertIn("not shrunk", self.call("fuzz", self.write("sum(range(10**7)) / 0"), "--time", "100ms", code=1))

    def test_a_split_brain_shrinks_in_few_runs(self):
        self.call("fuzz", SHIPPED / "bully.yaml", "--set", "expect=null", "--no-shrink", code=1)
        found, = (self.directory / "fuzz-out").glob("*.yaml")
        report = json.loads(self.call("shrink", found, "--json", code=1))
        self.assertEqual((report["to"]["faults"], report["one_minimal"]), (1, True))
        self.assertLess(report["tried"], 16)
