"""Input past a limit is refused with that limit, and in little memory."""

import subprocess

from desk import BELLWETHER, Desk, within_a_gigabyte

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

    def test_a_group_that_does_not_fit_into_memory(self):
        self.refused("run", "version: 1\nnodes: 10000\n", r"needs at least .* GB")

    def test_many_faults_are_no_burden(self):
        faults = "".join(f"  - {{at: {i}s, crash: n1, for: 200ms}}\n" for i in range(1, 20_000))
        self.call("validate", self.save("many.yaml", f"{HEAD}duration: 6h\nfaults:\n{faults}"),
                  preexec_fn=within_a_gigabyte)
