"""Input past a limit is refused with that limit, and in little memory."""

import json
import resource
import select
import subprocess

from desk import BELLWETHER, ECHO, SANITIZED, Desk, DeskWithPrograms, within_a_gigabyte

HEAD = "version: 1\nnodes: 3\n"


class Limits(Desk):
    def setUp(self):
        super().setUp()
        if subprocess.run([BELLWETHER, "--version"], capture_output=True, preexec_fn=within_a_gigabyte).returncode != 0:
            self.skipTest("a sanitizer needs more address space")

    def refused(self, command, content, limit):
        self.assertRegex(self.call(*command.split(), self.save("big", content), code=2, preexec_fn=within_a_gigabyte),
                         limit)

    def test_yaml(self):
        aliases = "".join(f"x-{i}: &a{i} [{', '.join([f'*a{i - 1}'] * 10)}]\n" for i in range(1, 5))
        self.refused("validate", f"{HEAD}x-0: &a0 {'0' * 200_000}\n{aliases}", "64 MiB of text, aliases")
        self.refused("validate", "[" * 20_000_000, "32 levels")
        self.refused("validate", f"{HEAD}x-0: [{'1,' * 10_000_000}]", "one value for every 4 bytes")
        self.refused("validate", "#" * 40_000_000, "32 MiB")

    def test_lines(self):
        self.call("run", self.save("story.yaml", HEAD + "duration: 1s\n"), "--trace", "run.jsonl", "--csv", "runs.csv")
        self.refused("logs", self.read("run.jsonl").splitlines()[0] + "\n" + "x" * 70_000_000, "big:2: .*64 MiB")
        self.refused("compare runs.csv", self.read("runs.csv") + "x" * 70_000_000, r"big:3: .*\d+ [kM]i?B")

    def test_endless_files(self):
        for command in "validate {}", "compare {} {}", "history {} -w rw-register", "grade {} .", "node --config {}":
            with self.subTest(command):
                self.assertRegex(self.call(*command.replace("{}", "/dev/zero").split(), code=2,
                                           preexec_fn=within_a_gigabyte), r"\d+ [kM]i?B")

    def test_histories(self):
        self.refused("history -w rw-register", '{"value": ' + "[" * 20_000_000, r"\d+ levels")

    def test_the_memory_for_a_history(self):
        def within(megabytes):
            return lambda: resource.setrlimit(resource.RLIMIT_AS, (megabytes << 20,) * 2)

        entry = "{{:type :{}, :f :write, :value {}, :process 0}}\n"
        self.save("h.edn", "".join(entry.format(kind, n) for n in range(100_000) for kind in ("invoke", "ok")))
        self.call("history", "h.edn", "-w", "lin-kv", preexec_fn=within(200))
        self.assertIn("judge parts of it", self.call("history", "h.edn", "-w", "lin-kv", code=2, preexec_fn=within(80)))

    def test_a_group_that_does_not_fit_into_memory(self):
        self.refused("run", "version: 1\nnodes: 10000\n", r"needs at least .* GB")

    def test_many_faults_are_no_burden(self):
        faults = "".join(f"  - {{at: {i}s, crash: n1, for: 200ms}}\n" for i in range(1, 20_000))
        self.call("validate", self.save("many.yaml", f"{HEAD}duration: 6h\nfaults:\n{faults}"),
                  preexec_fn=within_a_gigabyte)

    def test_a_long_run_shows_progress(self):
        file = self.save("long.yaml", HEAD + "duration: 9999h\nnetwork: {default: {loss: 0%}}\n")
        command = [BELLWETHER, "run", file, "--set", "nodes=50"]
        with subprocess.Popen(command, cwd=self.directory, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as run:
            shown = select.select([run.stderr], [], [], 120)[0] and run.stderr.readline().decode()
            run.kill()
        self.assertRegex(shown or "", r"of \S+ simulated \(\d+%\)")


class Output(DeskWithPrograms):
    def test_of_much_stderr_the_begin_and_the_end_are_kept(self):
        self.save("loud.py", "import os\nos.write(2, b''.join(b'%d %s\\n' % (i, b'x' * 1000) for i in range(5000)))\n"
                  + ECHO)
        self.call("run", "echo.yaml", "--program", "python3 loud.py", "--store", "store")
        log = self.read("store/latest/node-logs/n1.log")
        self.assertEqual([i for i in (1, 2500, 4999) if f"\n{i} x" in log], [1, 4999])
        self.assertIn("left out", log)

    def test_seconds_of_logging_take_no_virtual_time(self):
        self.save("loud.py", "import os\nfor i in range(1_500_000): os.write(2, b'%699d\\n' % i)\n" + ECHO)
        report = self.call("run", "echo.yaml", "--program", "python3 loud.py", "--store", "store")
        self.assertNotIn("computes", report + self.stderr)
        log = self.read("store/latest/node-logs/n1.log")
        self.assertEqual([i for i in (1, 750_000, 1_499_999) if f" {i}\n" in log], [1, 1_499_999])
        self.assertNotIn("\0", log)

    def test_a_servers_short_lines_are_a_flood(self):
        self.save("loud.py", "import os, time\nos.write(1, b'ok\\n' * 20_000_000)\ntime.sleep(9)\n")
        into_file = "sh -c 'yes ok | head -c 60000000 > new; mv new log; sleep 9'"
        command = {"at": "1s", "run": {"node": "n1", "command": "python3 {here}/loud.py"}}
        for keys in ({"server": into_file, "observe": {"files": ["log"]}}, {"server": "python3 loud.py"},
                     {"server": "sleep 9", "faults": [command]}):
            with self.subTest(keys):
                self.save("s.json", json.dumps({"version": 1, "duration": "3s", "nodes": 1} | keys))
                limit = None if SANITIZED else within_a_gigabyte
                self.assertIn("output-flood", self.call("run", "s.json", code=1, preexec_fn=limit))

    def test_a_flood_on_stdout_fails_the_run(self):
        message = '{"src": "n1", "dest": "n1", "body": {"type": "x", "x": "%s"}}'
        for source, limit in (("print('x\\n' * 2_000_000, flush=True)\n", "64 MB at once"),
                              (f"while True: print({message!r} % ('x' * 100_000))\n", "128 MB within a second")):
            self.save("flood.py", source + ECHO)
            self.assertIn(limit, self.call("run", "echo.yaml", "--program", "python3 flood.py", code=1))
