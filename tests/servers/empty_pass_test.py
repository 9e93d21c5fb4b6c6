"""A broken server does not pass: exceptions, crash loops, and the rules of a shrunk file."""
import json

from lab import Lab

PYTHON = 'Traceback (most recent call last):\n  File "/node/a.py", line 6, in f\n    {}["term"]\nKeyError: 7'
NODE = "TypeError: x is not a function\n    at Timeout._onTimeout (/node/a.js:2:9)"
EXCEPTIONS = {
    PYTHON: "KeyError: 7 (a.py, line 6)",
    NODE: "TypeError: x is not a function (a.js:2:9)",
    "Error: read ECONNRESET\n    at TCP.onStreamRead (node:internal/stream:217:20)\n\nNode.js v18.1.0": "ECONNRESET",
    "java.lang.NullPointerException\n\tat a.Node.vote(Node.java:12)": "NullPointerException (Node.java:12)",
    'Exception in thread "t" java.net.ConnectException\n\tat a.Node.vote(Node.java:12)': "ConnectException",
    "2023/11/14 http: panic serving 10.0.0.2:4: nil map\ngoroutine 7 [running]:": "nil map",
    "thread 'a' panicked at src/a.rs:2:5:\nno quorum": "no quorum (src/a.rs:2:5)",
    "\n".join("12:00 ERROR " + line for line in PYTHON.splitlines()): "KeyError: 7 (a.py, line 6)",
    json.dumps({"error": PYTHON}): "(a.py, line 6)",
    json.dumps({"error": NODE}): "(a.js:2:9)",
}
HARMLESS = "Error: no leader\nno panic\njava.net.ConnectException: refused\n\tat a.Node.vote(Node.java:12)"


class Exceptions(Lab):
    def printing(self, text, **keys):
        return self.simulate(server="sh -c 'cat out out; sleep 99'", files={"out": text + "\n"}, **keys)

    def test_they_are_shown_and_can_be_forbidden(self):
        for text, told in EXCEPTIONS.items():
            with self.subTest(text):
                place = " (Node.java:12)" if text.startswith("Exception in thread") else ""  # it comes after the rule
                self.assertIn(told + place + "; 2 times", self.printing(text).warnings)
                self.assertIn(told, self.printing(text, observe={"never": "{exception}"}, code=1).details)

    def test_a_logged_one_is_not_called_uncaught(self):
        main = PYTHON.replace("in f", "in <module>")
        java = "java.lang.NullPointerException\n\tat a.Node.vote(Node.java:12)"
        logged = [json.dumps({"level": "error", "stack": NODE}), NODE, java, PYTHON, "ERROR:root:no term\n" + main,
                  json.dumps({"error": main}), "http: panic serving 10.0.0.2:4: nil map\ngoroutine 7 [running]:"]
        uncaught = ["/node/a.js:2\n  x();\n  ^\n\n" + NODE, 'Exception in thread "main" ' + java, main,
                    "panic: nil map\n\ngoroutine 1 [running]:", "thread 'a' panicked at src/a.rs:2:5:\nno quorum"]
        for text in logged + uncaught:
            with self.subTest(text):
                self.assertRegex(self.printing(text, observe={"never": "{exception}"}, code=1).details,
                                 "^n1 has logged .* remove '{exception}' from the scenario's line `never:`"
                                 if text in logged else "^n1 prints an uncaught exception")
        self.assertRegex(self.printing(logged[0]).warnings, "^logged exception; ")

    def test_a_logged_network_error_is_none(self):
        self.assertEqual(self.printing(HARMLESS, observe={"never": "{exception}"}).warnings, "")

    def test_debug_shows_the_traceback(self):
        file = self.write(server="sh -c 'cat out; sleep 99'", files={"out": PYTHON + "\n"},
                          observe={"never": "{exception}"})
        self.assertIn("line 6, in f", self.call("debug", file))

    def test_init_forbids_them(self):
        (self.directory / "out").write_text(PYTHON + "\n")
        (self.directory / "new.yaml").write_text(self.call("init", "--", "sh", "-c", "cat out; sleep 99"))
        self.assertIn("KeyError", self.replay("new.yaml", code=1).details)


class Numbers(Lab):
    def naming(self, arguments, **keys):
        """The servers 1 and 2 name themselves."""
        script = "[ $1 = 2 ] && echo leader 2 || echo leader 1; exec sleep 99"
        return self.write(**{"nodes": 3, "server": "sh s.sh " + arguments, "files": {"s.sh": script},
                             "observe": {"leader": r"leader (?<leader>\d+)"}, **keys})

    def test_leaders_are_counted_as_the_servers_count(self):
        for arguments, leaders in {"{number0}": "n[23] and n[23]", "{number0} 700{number} d{number}": "n[23] and n[23]",
                                   "{number} 700{number0}": "n[12] and n[12]"}.items():
            self.assertRegex(self.replay(self.naming(arguments), code=1).details, leaders + " both lead")

    def test_servers_that_count_from_zero_by_themselves_get_no_tick(self):
        script = "[ $1 = 1 ] && echo leader 0 || echo leader 2; exec sleep 99"
        output = self.call("run", self.naming("{number}", files={"s.sh": script}), code=1)
        self.assertIn("not tested: two-leaders", output)

    def test_ids_decide_if_the_servers_get_both_numbers(self):
        output = self.call("run", self.naming("{number0} {number}"), code=1)
        self.assertIn("may mean {number0}", output)
        self.assertNotRegex(output, "held: .*two-leaders")
        nodes = [{"name": f"n{i + 1}", "id": i} for i in range(3)]
        self.assertIn("both lead", self.replay(self.naming("{number0} {number}", nodes=nodes), code=1).details)


class CrashLoops(Lab):
    def restarted(self, script, **keys):
        return self.simulate(server=f"sh -ec '{script}'", restart_after="500ms", **keys)

    def test_a_server_that_never_stays_up_fails(self):
        for script in "false", "true", "sleep 2; false":
            self.assertEqual(self.restarted(script, code=1).violated, {"crash-loop"})
        self.restarted("mkdir lock; sleep 99", faults=[{"at": "1s", "crash": "n1", "for": "1s"}], code=1)

    def test_one_that_recovers_or_has_a_reason_passes(self):
        self.restarted("echo >>starts; [ $(wc -l <starts) = 6 ]; sleep 99")
        self.restarted("echo a >>log; sleep 99", faults=[{"at": "0s", "disk": {"node": "n1", "fault": "full"}}])

    def test_a_node_that_keeps_ending_on_a_damaged_disk_need_not_recover(self):
        script = "[ -e data ] || echo good >data; sync; grep -q good data; echo leader n1; sleep 999"
        damage = [{"at": "2s", "disk": {"node": "n3", "fault": "cut_file", "file": "data"}},
                  {"at": "3s", "crash": "n3", "for": "1s"}]
        run = self.restarted(script, nodes=3, faults=damage, observe={"leader": r"leader (?<leader>\w+)"})
        self.assertIn("started again", run.warnings)

    def test_files_that_let_servers_end_keep_their_verdict(self):
        self.restarted("false", expect={"tolerated": ["server-ended"]})
        self.restarted("false", expect={"violations": ["crash-loop"]})
        self.simulate(server="false", expect={"violations": ["server-ended"]},
                      faults=[{"every": "1s", "from": "1s", "until": "9s", "restart": "n1"}])


class Deliveries(Lab):
    def delivering(self, script, **keys):
        server = f"sh -c '{script}; sleep 99'"
        return self.write(nodes=2, server=server, observe={"deliver": "got (?<event>.*)"}, **keys)

    def test_those_of_a_short_run_are_judged_too(self):
        keys = {"duration": "5s", "expect": {"delivered": "all"}}
        self.assertIn("! not tested: delivered", self.call("run", self.delivering("echo got a", **keys)))
        file = self.delivering("[ {number0} = 0 ] && echo got a", **keys)
        self.assertRegex(self.call("run", file, code=1), "n2 lacks 1 of 1 event.*needs a command of its own")

    def test_overtime_does_not_let_an_empty_test_pass(self):
        file = self.delivering("true", expect={"tolerated": ["pattern-unmatched.deliver"], "overtime": "1m"})
        self.assertIn("nothing was tested", self.call("run", file, code=1))

    def test_their_order_needs_events_and_no_leader(self):
        self.assertIn("(needs events that are delivered)", self.call("run", self.delivering("true"), code=1))


class ShrunkFiles(Lab):
    def test_one_that_only_forbids_demands_some_activity(self):
        file = self.write(server="sh -c 'echo up; sleep 1; echo BAD; sleep 99'", observe={"never": "BAD"})
        self.call("shrink", file, "-o", "small.yaml", code=1)
        self.call("run", "small.yaml", "--set", "server=sleep 99", code=1)
        self.call("run", "small.yaml", "--set", "server=sh -c 'echo up; sleep 99'")

    def test_that_of_a_crash_need_test_nothing_else_and_needs_no_heading(self):
        file = self.write(server="sh -c 'sleep 1; false'", observe={"deliver": "got (?<event>.*)"})
        self.call("shrink", file, "-o", "small.yaml", code=1)
        small = self.directory / "small.yaml"
        digest = self.replay(small, code=1).result["digest"]
        small.write_text(small.read_text().replace("# Fails by", "# Failed by"))
        self.assertEqual(self.replay(small, code=1).result["digest"], digest)
        self.call("run", small, "--set", "server=sleep 999")

    def test_they_keep_the_rules_that_their_run_has_met(self):
        def shrink(delivery):
            file = self.write(nodes=2, server=f"sh -c 'echo leads; {delivery} sleep 999'",
                              observe={"leader": "leads", "follower": "follows", "deliver": "got (?<event>.*)"},
                              expect={"leader_within": "2s"})
            self.call("shrink", file, "-o", "small.yaml", code=1)

        shrink("echo got a;")
        self.assertIn("leader_within: 2s", (self.directory / "small.yaml").read_text())
        self.assertIn("observe.leader", self.replay("small.yaml", "--set", "server=sleep 99", code=1).details)
        one_leads = "server=sh -c '[ {number0} = 0 ] && echo leads; %s sleep 999'"
        self.call("run", "small.yaml", "--set", one_leads % "echo got a;")
        self.assertIn("observe.deliver", self.replay("small.yaml", "--set", one_leads % "", code=1).details)
        shrink("sleep 9; echo got a;")  # it ends before the delivery
        self.call("run", "small.yaml", "--set", one_leads % "")
