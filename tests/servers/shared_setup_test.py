"""With `program_seed`, a `setup` runs beforehand, so that the runs of a search can share its files."""
import json
import subprocess

from lab import Lab

NOTICE = "[supervisor] setup has run beforehand, because of program_seed"
SECRET = "head -c 8 /dev/urandom | od -An -tx8 >secret"
STATUS = "stat -c %n:%i:%a:%y:%z:%w data data/old secret link /var/tmp/outside"
ASKS = """
import socket
socket.socket(type=socket.SOCK_DGRAM).sendto(b"hello", ("n2", 9))
"""


class SharedSetup(Lab):
    def scenario(self, setup, server="true", **keys):
        return self.write(setup=f"sh -ec '{setup}'", server=f"sh -ec '{server}; exec sleep 1000'",
                          **{"program_seed": 1} | keys)

    def test_it_depends_on_the_node_and_program_seed_but_not_on_the_seed(self):
        file = self.scenario(SECRET, "cat secret", nodes=2)
        first = self.replay(file)
        self.assertEqual(first.lines()[0], NOTICE)
        self.assertNotEqual(first.lines(), first.lines("n2"))
        self.assertEqual(first.lines(), self.replay(file, "--seed", 2).lines())
        self.assertNotEqual(first.lines(), self.replay(file, "--set", "program_seed=2").lines())

    def test_the_server_draws_other_numbers_even_if_both_seeds_are_equal(self):
        lines = self.replay(self.scenario(SECRET, f"{SECRET}2; cat secret secret2"), "--seed", 1).lines()
        self.assertEqual(len(set(lines)), 3, lines)

    def test_the_server_finds_the_same_files_even_after_a_power_loss(self):
        setup = (f"mkdir -m 700 data; touch -d 2020-01-01 data/old; sleep 2; {SECRET}; ln -s /node/secret link;"
                 f"cp secret /var/tmp/outside; {STATUS} >status; sleep 1")
        server = f"{STATUS} | diff status -; cmp link /var/tmp/outside; touch new; test new -nt status; echo same"
        file = self.scenario(setup, server, faults=[{"at": "5s", "power_off": "n1", "for": "1s"}])
        self.assertEqual(self.replay(file).lines(), [NOTICE, "same", "same"])

    def test_the_server_finds_what_the_same_commands_leave_on_linux(self):
        setup = "mkdir -m 1777 a; mkdir -m 770 b; echo text >c; chmod 666 c; ln -s c d; touch -hd @86400 a b c d"
        server = "stat -c %n:%a:%Y a b c d; readlink d; cat d"
        real = subprocess.check_output(["sh", "-ec", f"mkdir real; cd real; {setup}; {server}"], cwd=self.directory)
        self.assertEqual(self.replay(self.scenario(setup, server)).lines(), [NOTICE, *real.decode().splitlines()])

    def test_a_setup_that_leaves_more_than_plain_files_stays_in_the_run(self):
        for setup in ["mkfifo pipe", "touch a; ln a b", "ipcmk -M 9", "python3 -S asks.py", "truncate -s 1G large"]:
            with self.subTest(setup):
                file = self.scenario(f"echo begun; {setup}", nodes=2, files={"asks.py": ASKS})
                self.assertEqual(self.replay(file).lines()[0], "begun")

    def test_shared_memory_that_was_removed_again_does_not_count(self):
        self.assertEqual(self.replay(self.scenario("ipcmk -M 9; ipcrm -m 1")).lines(), [NOTICE])

    def test_an_early_fault_meets_the_real_setup(self):
        file = self.scenario("echo begun; sleep 2", faults=[{"at": "1s", "crash": "n1", "for": "1s"}])
        self.assertEqual(self.replay(file).lines(), ["begun", "begun"])

    def test_a_new_disk_is_set_up_anew(self):
        faults = [{"at": "2s", "disk": {"node": "n1", "fault": "corrupt"}}, {"at": "3s", "crash": "n1", "for": "1s"}]
        self.assertEqual(self.replay(self.scenario("echo begun", faults=faults)).lines(), [NOTICE, "begun"])

    def test_a_failure_is_reported_with_its_output(self):
        self.assertIn("No such file", self.call("run", self.scenario("cat nothing"), code=2))

    def test_its_warnings_are_those_of_the_run(self):
        run = self.replay(self.scenario('perl -e "syscall(999)"', nodes=2))
        self.assertEqual(run.lines(), [NOTICE])
        self.assertRegex(run.warnings, r"^n1 makes the unknown system call 999[^\n]*; also on n2$")

    def test_a_search_is_the_same_for_all_ways_to_start(self):
        file = self.scenario(SECRET, "echo more >>secret; cat secret", nodes=2, program_seed=None)
        search = "fuzz", file, "--power-loss", "--runs", 20, "--json"
        self.assertEqual(len({self.call(*search, flag) for flag in ["-j1", "-j3", "--fresh-starts"]}), 1)

    def test_a_found_failure_repeats_alone(self):
        file = self.scenario(SECRET, "rm secret", program_seed=None)
        failure, = json.loads(self.call("fuzz", file, "--crashes", "--json", code=1))["failures"]
        run = self.replay(failure["first"][0]["file"], code=1)
        self.assertEqual(run.violated, {"server-ended"})
        self.assertEqual(run.lines()[0], NOTICE)

    def test_a_search_keeps_a_program_seed_of_zero(self):
        file = self.scenario(f"echo begun; {SECRET}", "rm secret", program_seed=None)
        report = self.call("fuzz", file, "--set", "program_seed=0", "--crashes", "--json", code=1)
        failure, = json.loads(report)["failures"]
        self.assertEqual(self.replay(failure["first"][0]["file"], code=1).lines()[0], "begun")
