"""Patterns, the judging command, and servers that end."""

import sys

from lab import Lab

DELIVER = {"deliver": r"#(?<seq>\w+) (?<event>.*)"}
LEADERS = {"leader": "lead", "follower": "follow"}
GREEN = {"exclusive": {"green": {"from": "green", "until": "red"}}}


class Verdict(Lab):
    def judge(self, observe, n1, n2, violated=(), **keys):
        """Each node prints one of its comma-separated lines each second, n2 half a second later."""
        run = self.simulate(f"""
            time.sleep(0.5 * (NAME == "n2"))
            for line in dict(n1={n1!r}, n2={n2!r})[NAME].split(",")[int(time.time() % 100):]:
                print(line), time.sleep(1)
        """, nodes=2, observe=observe, code=int(bool(violated)), **keys)
        self.assertEqual(run.violated, set(violated))
        return run

    def test_deliveries(self):
        self.judge(DELIVER, "#1 a,#2 b", "#1 a", ["no-recovery"])
        self.judge(DELIVER, "#1 a,#2 b", "#1 a", expect={"tolerated": ["no-recovery"]})
        self.judge(DELIVER, "#0 a,#1 b", "#0 a,#1 b")
        self.judge(DELIVER, "#0 a,#1 b", "#0 a", ["no-recovery"])
        self.assertIn("'c' at number 2, where another node delivered 'b'",
                      self.judge(DELIVER, "#1 a,#2 b", "#1 a,#2 c", ["prefix_agreement"]).details)
        self.judge(DELIVER, "#1 a,#900000000000 b", "", ["no_gap"])
        self.judge(DELIVER, "#1 a,#2 a", "", ["integrity"])
        self.judge(DELIVER, "#one a", "", ["not-a-number"])
        self.judge({"deliver": "(?<text>.+)"}, "a,a,b", "a,a", ["no-recovery"])
        self.judge({"deliver": "(?<text>.+)"}, "a,a,b", "a,a,b")
        self.judge({"deliver": "(?<text>.+)"}, "a,a,b", "a,b", ["prefix_agreement"])

    def test_a_restart_may_repeat_deliveries_but_not_skip_them(self):
        crash = [{"at": "1500ms", "crash": "n1", "for": "500ms"}]
        for observe in (DELIVER, {"deliver": " (?<event>.+)"}):
            for then, violated in (("#1 a,#2 b,#3 c,#4 d", []), ("#3 c,#4 d", []), (",,#4 d", ["no_gap"])):
                self.judge(observe, "#1 a,#2 b," + then, "#1 a,#2 b,#3 c,#4 d", violated, faults=crash)

    def test_sample_of_advice_on_a_state_transfer(self):
        self.assertRegex(self.judge(DELIVER, "#1 a,#2 b,#3 c", ",,#3 c", ["no_gap"]).details,
                         "state transfer.*list `no_gap` under `expect.tolerated`")
        self.call("run", "test.yaml", "--set", "duration=20s", "--set", "expect={delivered: all, tolerated: [no_gap]}")
        self.assertNotIn("state transfer", self.judge(DELIVER, "#1 a,#1 a", "", ["no_gap", "integrity"]).details)

    def test_sample_of_advice_on_a_state_transfer_of_programs(self):
        run = self.simulate("""
            import json
            for message in map(json.loads, sys.stdin):
                body = message["body"]
                answers = {message["src"]: {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}}
                if "event" in body:
                    answers["judge"] = {"type": "deliver", "event": body["event"], "seq": 3}
                for to, answer in answers.items():
                    print(json.dumps({"src": message["dest"], "dest": to, "body": answer}), flush=True)
            """, code=1, server=None, program=f"{sys.executable} -S server.py",
                            workload=[{"test": "total-order", "stop": "2s"}])
        self.assertRegex(run.details, "state transfer.*must report a delivery for each")

    def test_sample_of_how_far_each_node_got(self):
        file = self.write("for seq in (1, 4, 5)[:dict(n2=1, n3=0).get(NAME)]: print(f'#{seq} v{seq}')", nodes=4,
                          duration="15s", observe=DELIVER, expect={"delivered": "all", "tolerated": ["no_gap"]})
        told = " ".join(self.call("explain", file, code=1).split())
        self.assertIn("n3 has 0 of 5 events, and lacks 'v1' first; n2 has 1 of 5 events, and lacks 'v4' first; "
                      "n1 and n4 have 5 of 5 events", told)
        self.assertRegex(told, "What became of 'v1'.*What each node delivered last.*n2 delivers @0:1 ")
        self.assertNotIn("expect.tolerated", told)

    def test_leaders_with_epochs(self):
        observe = {"leader": r"term (?<epoch>\d+)"}
        self.judge(observe, "term 1", "term 1", ["epoch_leader"])
        run = self.judge(observe, "term 7", "term 0", faults=[{"at": "5s", "crash": "leader"}])
        self.assertEqual([one["node"] for one in run.records if one["kind"] == "crash"], ["n1"])

    def test_leaders_without_epochs(self):
        self.judge(LEADERS, "lead,follow", "lead")
        self.judge(LEADERS | {"handover": "0s"}, "lead,follow", "lead", ["two-leaders"])
        self.judge(LEADERS, "lead,lead,follow", "lead", ["two-leaders"])
        self.judge(LEADERS, "lead", "follow,lead", ["two-leaders"])
        pause = [{"at": "300ms", "pause": "n1", "for": "5s"}]
        self.judge(LEADERS, "lead,follow", "lead", faults=pause)
        self.judge(LEADERS, "lead,,,follow", "lead", ["two-leaders"], faults=pause)

    def test_an_old_leader_without_a_majority_gets_the_remedy(self):
        def details(**fault):
            source = """
                time.sleep(dict(n1=0, n2=2, n3=99)[NAME])
                print("lead")
            """
            observe = {"leader": "(?<leader>n1)|lead"}
            return self.simulate(source, nodes=3, observe=observe, faults=[{"at": "1s"} | fault], code=1).details

        remedy = r"old leader n1 had no majority.*print its term.*\(\?<epoch>"
        self.assertRegex(details(isolate="n1"), remedy)
        self.assertRegex(details(isolate="n1", **{"for": "1500ms"}), remedy)
        self.assertRegex(details(link={"from": "n1", "loss": "100%"}), remedy)
        for fault in {"isolate": "n2"}, {"isolate": "n3"}, {"partition": "n1 | n2 | n3"}:
            self.assertRegex(details(**fault), "n1 and n2 both lead .* may take 1.000 s. If the election has no quorum")

    def test_exclusive_states(self):
        self.judge(GREEN, "green,green,red", "red,,green")
        self.judge(GREEN, "green", "red,green", faults=[{"at": "1s", "crash": "n1"}])
        self.judge(GREEN, "green,red", "red,green", ["exclusive"], faults=[{"at": "500ms", "pause": "n1"}])

    def test_a_pattern_that_never_matches_fails(self):
        self.assertIn("exclusive.green.until", self.judge(GREEN, "green", "", ["pattern-unmatched"]).details)

    def test_wrong_patterns_are_refused(self):
        for observe, words in (({"leader": "a("}, "no regular expression"), ({"deliver": "x"}, "does not capture"),
                               ({"leader": "(?<epoc>.)"}, "did you mean 'epoch'")):
            for command in ("run", "validate"):
                self.assertIn(words, self.call(command, self.write(observe=observe), code=2))

    def test_validate_checks_the_patterns_of_starts_and_faults(self):
        for keys, words in (({"observe": {"ready": "a(", "never": "x"}}, "observe.ready: 'a('"),
                            ({"observe": GREEN, "faults": [{"when": {"log": "[a"}, "crash": "it"}]}, "when.log: '[a'")):
            self.assertIn(words + " is no regular expression", self.call("validate", self.write(**keys), code=2))

    def test_a_server_that_ends_fails(self):
        run = self.simulate("print('bye'); sys.exit()", code=1)
        self.assertEqual(run.violated, {"server-ended"})
        self.assertIn("bye", run.details)

    def test_a_run_without_rules_says_so(self):
        self.assertIn("not tested", self.call("run", self.write()))

    def test_a_command_gets_the_trace_and_the_directories(self):
        (self.directory / "check.py").write_text(
            "import sys\n"
            "assert 'hello' in open(sys.argv[1]).read()\n"
            "states = sorted({open(node + '/state').read() for node in sys.argv[2:]})\n"
            "sys.exit(f'they differ: {states}' if len(states) > 1 else 0)\n")
        keys = {"nodes": 2, "expect": {"command": f"{sys.executable} check.py"}}
        self.simulate("print('hello'); open('state', 'w').write('same')", **keys)
        run = self.simulate("print('hello'); open('state', 'w').write(NAME)", code=1, **keys)
        self.assertIn("they differ: ['n1', 'n2']", run.details)
        self.assertIn("executable", self.call("run", self.write(expect={"command": "./check.py"}), code=2))
