"""What replaces scripts around a server: copy, setup, restart_after, log files, readiness and actions."""
import json

from lab import Lab

IDLE = "sleep 999"


def times(run, kind):
    return [round(one["at"] / 1e9) for one in run.records if one["kind"] == kind]


class FirstStart(Lab):
    def test_init_prints_scenarios_that_run(self):
        for server in [], ["--", "sh", "-c", "echo '{name}: #1'; sleep 99"]:
            (self.directory / "new.yaml").write_text(self.call("init", *server))
            run = self.replay("new.yaml")
        self.assertEqual(run.lines("n2"), ["n2: #1"])

    def test_each_node_has_its_own_copy(self):
        (self.directory / "conf/empty").mkdir(parents=True)
        (self.directory / "conf/a").write_bytes(b"\xff{name}")
        source = "open(sys.argv[1], 'a').write(NAME); print(open('conf/a', 'rb').read(), sorted(os.listdir('conf')))"
        for copy in "conf/", ".":
            run = self.simulate(source, nodes=2, copy=copy, server="python3 -S server.py conf/a")
            self.assertEqual(run.lines("n2"), [r"b'\xff{name}n2' ['a', 'empty']"])
        self.assertIn("copy: there is no cnof", self.call("run", self.write(copy="cnof"), code=2))
        self.assertIn("`copy: [conf/a]`, or `copy: .`", self.simulate("open('conf/a')", code=1).warnings)

    def test_setup_runs_once_for_each_disk_and_is_synced(self):
        faults = [{"at": "1s", "crash": "n1", "for": "100ms"}, {"at": "4s", "power_off": "n1", "for": "100ms"},
                  {"at": "5s", "disk": {"node": "n1", "fault": "corrupt"}}, {"at": "5s", "crash": "n1", "for": "1s"}]
        run = self.simulate("print(*os.listdir('data'))", setup=["mkdir data", "sleep 2", "touch data/a", "echo made"],
                            faults=faults)
        self.assertEqual(run.lines(), ["made", "a", "a", "made", "a"])

    def test_a_setup_that_fails_or_goes_on(self):
        told = self.call("run", self.write(setup="sh -c 'echo no room; exit 3'"), code=2)
        self.assertRegex(told, r"setup: sh on n1 ended by itself with exit code 3.*\n +no room")
        self.assertIn("n1 has not ended its `setup`", self.simulate(setup=IDLE, code=1).details)

    def test_nodes_and_clients_wait_until_the_others_are_ready(self):
        keys = dict(nodes=2, after="n1", program={"echo": "echo {echo}"}, workload=[{"test": "echo", "stop": "7s"}])
        run = self.simulate("time.sleep(3); print(NAME, 'is up')", observe={"ready": "{name} is up"}, **keys)
        self.assertEqual((times(run, "log"), times(run, "request")[2]), ([3, 6], 6))
        self.assertEqual(self.simulate(observe={"ready": "is up"}, code=1, **keys).violated, {"never-ready"})

    def test_drawn_faults_wait_for_the_setup_but_not_for_readiness(self):
        prepare, serve = "mkdir data && sleep 9 && touch data/ok", f"cat data/ok; echo up; {IDLE}"
        keys = dict(observe={"ready": "up"}, duration="20s", faults=[{"at": "10s", "crash": "n1", "for": "1s"}])
        self.call("fuzz", self.write(server=f"sh -ec '{prepare}; {serve}'", **keys), "--no-shrink", code=1)
        file = self.write(setup=[f"sh -ec '{prepare}'"], server=f"sh -ec '{serve}'", **keys)
        self.assertNotIn("too few", self.call("fuzz", file, "--runs", 20))


class Ends(Lab):
    def test_a_server_is_started_again(self):
        run = self.simulate("print('up'); time.sleep(3); 1 / 0", restart_after="1s")
        self.assertEqual((run.lines().count("up"), times(run, "crash"), times(run, "restart")), (3, [3, 7], [4, 8]))
        self.assertEqual(run.warnings.count("ZeroDivisionError"), 2)

    def test_the_other_servers_go_on(self):
        servers = ["sh -c 'echo a; sleep 3'", f"sh -c 'sleep 5; echo b; {IDLE}'"]
        lines = self.simulate(server=servers, restart_after="1s").lines()
        self.assertEqual([line for line in lines if len(line) == 1], list("aaba"))
        self.assertEqual(self.simulate(server=servers, expect={"tolerated": ["server-ended"]}).lines(), list("ab"))

    def test_terminate(self):
        source = "import signal\nsignal.signal(15, lambda *_: (time.sleep(%d), print('bye'), sys.exit()))"
        for takes, lasts, crash, lines in (1, 3, 2, ["bye"]), (5, 3, 4, []), (50, 20, 11, []):
            run = self.simulate(source % takes, duration="30s", server="sh -c 'python3 -S {here}/server.py; true'",
                                restart_after="1s", faults=[{"at": "1s", "terminate": "n1", "for": f"{lasts}s"}])
            self.assertEqual((times(run, "crash"), times(run, "restart"), run.lines()), ([crash], [1 + lasts], lines))


class Actions(Lab):
    def test_run(self):
        def cat(prints):
            return [{"every": "20ms", "from": "1s", "until": "9s" if prints == "^n1$" else "1s",
                     "run": {"node": "n1", "command": "cat {name}.txt", "prints": prints}}]
        self.assertEqual(len(self.simulate(files={"n1.txt": "n1"}, faults=cat("^n1$")).lines()), 401)
        run = self.simulate(files={"n1.txt": "n1"}, faults=cat("^n2$"), code=1)
        self.assertEqual((run.violated, times(run, "crash")), ({"not-printed"}, []))

    def test_commands_do_not_excuse_a_missing_leader(self):
        self.simulate("NAME == 'n1' and print('I lead')", nodes=3, observe={"leader": "I lead"}, code=1,
                      faults=[{"at": "1s", "crash": "n1"}, {"every": "1s", "run": {"node": "n2", "command": "true"}}],
                      expect={"leader_within": "3s"})

    def test_input(self):
        source = "print(input('id? '), input('more? '))"
        run = self.simulate(source)
        self.assertEqual(run.lines(), ["id? "])
        self.assertIn("waits for stdin", json.dumps(run.result))
        run = self.simulate(source, faults=[{"at": "0s", "input": {"node": "all", "line": "{number}"}},
                                            {"when": {"log": "more"}, "input": {"node": "it", "line": "leader"}}])
        self.assertEqual(run.lines()[-1], "1 leader")

    def test_first_input_comes_at_each_start(self):
        faults = [{"at": "0s", "input": {"node": "n1", "line": "I lead"}},
                  {"when": {"log": "lead"}, "crash": "leader", "for": "1s"}]
        run = self.simulate("print(input())", faults=faults, observe={"leader": "lead"}, expect={"final_leader": "n1"})
        self.assertEqual(run.lines(), 2 * ["I lead"])

    def test_a_fault_strikes_right_after_a_line(self):
        run = self.simulate("print(os.listdir())\nfor i in 'abc': print('making', i); os.makedirs(i, exist_ok=True)",
                            faults=[{"when": {"log": "^making", "nth": 2}, "crash": "it", "for": "1s"}])
        self.assertEqual(run.lines()[:4], ["[]", "making a", "making b", "['a']"])


class Output(Lab):
    def test_log_files_are_followed(self):
        run = self.simulate("""
            for name in "a.log", "a.log", "/tmp/n1.txt":
                print("new", name, file=open(name, "w"))
            time.sleep(1)
            print("last", file=open("a.log", "a"))
            os.rename("a.log", "old.log")
            print("rotated", file=open("a.log", "w"))
            """, observe={"files": ["*.log", "/tmp/{name}.txt", "typo"]},
            faults=[{"at": "5s", "crash": "n1", "for": "1s"}])
        self.assertEqual(run.lines(), 2 * ["new a.log", "new a.log", "new /tmp/n1.txt", "last", "rotated"])
        self.assertIn("no node has a file like typo", json.dumps(run.result))

    def test_never_and_sometimes(self):
        self.assertEqual(self.simulate("print('PANIC')", observe={"never": "x|PANIC"}, code=1).violated, {"never"})
        file = self.write("print('saved')", observe={"sometimes": ["saved", "loaded"]})
        for told in self.call("run", file, "--seeds", "1..3"), self.call("fuzz", file, "--runs", 3):
            self.assertIn("sometimes 'saved' occurred in 3 of 3 runs", told)
            self.assertIn("not tested: sometimes 'loaded' occurred in 0 of 3 runs", told)

    def test_a_line_names_the_leader(self):
        observe = {"leader": r"coordinator is (?<leader>\S+)"}
        for nodes, name in ((["a", "b"], "2"), (["n0", "n1"], "1"), (["a", "b"], "10.0.0.2:80"),
                            (["a", {"name": "b", "id": 5001}], "localhost:5001")):
            run = self.simulate(f"print('coordinator is {name}')", nodes=nodes, observe=observe)
            self.assertIn([one["node"] for one in run.records if one["kind"] == "role"], (["b"], ["n1"]))
        run = self.simulate("print('coordinator is', NAME)", nodes=2, observe=observe, code=1)
        self.assertEqual((run.violated, times(run, "violation")), ({"two-leaders"}, [1]))

    def test_no_step_down_is_invented(self):
        run = self.simulate("print('I lead')", nodes=3, observe={"leader": "I lead"}, expect={"leader_changes": 2})
        self.assertEqual([one["role"] for one in run.records if one["kind"] == "role"], 3 * ["leader"])


class CommandLines(Lab):
    def test_a_set(self):
        keys = dict(server=IDLE, setup="mkdir set", program={"add": "touch set/{element}", "read": "ls set"},
                    workload=[{"test": "g-set", "stop": "4s"}])
        self.simulate(faults=[{"at": "2s", "crash": "n1", "for": "1s"}], **keys)
        run = self.simulate(faults=[{"at": "2s", "power_off": "n1", "for": "1s"}], code=1, **keys)
        self.assertEqual(run.violated, {"lost-add"})

    def test_registers(self):
        keys = dict(server=IDLE, workload=[{"test": "lin-kv", "rate": "20/s", "stop": "4s", "concurrency": 4}],
                    program={"write": "ln -sf {value} {key}", "read": "find -name {key} -printf %l"})
        self.simulate(**keys)
        self.assertEqual(self.simulate(nodes=2, code=1, **keys).violated, {"not-linearizable"})

    def test_values_are_arguments(self):
        request = {"request": {"type": "echo", "echo": "a  'b; $(c) {name}"}, "to": "n1", "at": "1s"}
        run = self.simulate(server=IDLE, program={"echo": "echo {echo}"},
                            workload=[{"test": "echo", "stop": "2s"}, request])
        answers = [one["body"] for one in run.records if one["kind"] == "answer"]
        self.assertEqual(answers[-1]["echo"], "a  'b; $(c) {name}")

    def test_wrong_commands(self):
        workload = [{"test": "g-set", "stop": "2s"}]
        file = self.write(program={"add": "touch {value}", "read": "ls"}, workload=workload)
        self.assertIn("add {element}", self.call("run", file, code=2))
        run = self.simulate(program={"add": "touch {element}", "read": "ls -l"}, workload=workload, code=1)
        self.assertIn("one number a line", run.warnings)


class Habits(Lab):
    def test_clear_forms(self):
        run = self.simulate(server=None, nodes=5, network={"latency": "20ms", "loss": "2%"},
                            faults=[{"at": "5s", "crash": "follower"}, {"at": "6s", "heal": True}])
        self.assertEqual([one["node"] != "n5" for one in run.records if one["kind"] == "crash"], [True])
        self.assertEqual(run.records[0]["config"]["network"]["default"]["loss"], "2%")
        run = self.simulate(server=None, nodes=["a", "b", "follower"], faults=[{"at": "5s", "crash": "follower"}])
        self.assertEqual([one["node"] for one in run.records if one["kind"] == "crash"], ["follower"])

    def test_hints(self):
        told = self.call("run", self.write(server=["python3", "server.py"], env={"A": "{id} ${B} {name}"},
                                           setup="true && true"), code=2)
        self.assertIn("'&&' is an argument", told)
        self.assertIn("a list means several servers", told)
        self.assertIn("gets {id} unchanged", told)
        self.assertNotIn("apt-file", told)
