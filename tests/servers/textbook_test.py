"""Detectors, causal buffers and typed lines of users, and the way from `init` to a regression test."""
import json
import subprocess
import sys

from judge_test import status
from lab import BELLWETHER, Lab

# Heartbeats each second. `%s` decides whether `peer` is suspected after `silence` seconds.
DETECTOR = """
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("", 7000))
udp.setblocking(False)
heard = {peer: time.time() for peer in ("n1", "n2", "n3") if peer != NAME}
while True:
    for peer in heard:
        udp.sendto(NAME.encode(), (peer, 7000))
    time.sleep(1)
    try:
        while True:
            heard[udp.recv(9).decode()] = time.time()
    except BlockingIOError:
        pass
    for peer in heard:
        silence = time.time() - heard[peer]
        print(peer, "is down" if %s else "is up")
"""
SUSPICIONS = {"suspect": r"(?<peer>\w+) is down", "trust": r"(?<peer>\w+) is up"}
GONE = [{"at": "4s", "crash": "n3"}]

# n3 orders. `%s` says whether an event may be ordered now. A node offers its events one at a time, and saves none.
SEQUENCER = """
import json, os, select, time
order, held, own, shown, text, me, due = [], [], [], 0, b"", None, 0
def send(to, /, **body):
    print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)
def on(sender, body):
    global me, shown
    if body["type"] == "init":
        me = body["node_id"]
        send(sender, type="init_ok", in_reply_to=body["msg_id"])
    elif body["type"] == "submit":
        own.append(body | {"client": sender})
        send("n3", type="offer", items=own[:1])
    elif body["type"] == "offer":
        held.extend(item for item in body["items"] if item not in held)
        while ready := [item for item in held if item["event"] not in order and %s]:
            order.append(ready[0]["event"])
        send(sender, type="order", events=order)
    elif body["type"] == "order":
        for event in body["events"][shown:]:
            shown += 1
            send("judge", type="deliver", event=event, seq=shown)
            if own and own[0]["event"] == event:
                send(own[0]["client"], type="submit_ok", in_reply_to=own.pop(0)["msg_id"])
while True:
    if me and time.time() >= due:
        due = time.time() + 0.3
        send("n3", type="offer", items=own[:1])
    if select.select([0], [], [], 0.1)[0]:
        *lines, text = (text + os.read(0, 65536)).split(b"\\n")
        for message in map(json.loads, lines):
            on(message["src"], message["body"])
"""
BUFFER = 'set(item["depends_on"]) <= set(order)'


class Detectors(Lab):
    def detect(self, suspects, code=0, observe=SUSPICIONS, faults=GONE, **keys):
        return self.simulate(DETECTOR % suspects, code, nodes=3, observe=observe, faults=faults, **keys)

    def test_each_change_of_opinion_is_one_record(self):
        run = self.detect("silence > 2.5", faults=[{"at": "2s", "crash": "n3", "for": "5s"}])
        told = [(one["kind"], one["peer"]) for one in run.records
                if one["kind"] in ("suspect", "trust") and one["node"] == "n1"]
        self.assertEqual(told, [("suspect", "n3"), ("trust", "n3")])
        self.assertEqual(run.result["detector"]["detections"], 2)
        self.assertEqual(status(run, "no-recovery"), "held")

    def test_just_the_absent_must_be_suspected(self):
        self.assertIn("n1 does not suspect n3, which is down", self.detect("False", 1).details)
        self.assertIn("n1 suspects n2, which runs", self.detect("True", 1).details)
        cut = [{"at": "4s", "isolate": "n3"}]
        self.assertIn("n1 does not suspect n3, which is cut off", self.detect("False", 1, faults=cut).details)
        self.detect("silence > 2.5", faults=cut)

    def test_a_paused_node_or_one_that_was_never_heard_may_be_seen_either_way(self):
        for suspects in "False", "silence > 2.5":
            for fault in {"at": "4s", "pause": "n3"}, {"at": "1ms", "crash": "n3"}:
                self.detect(suspects, faults=[fault])

    def test_a_node_that_is_in_touch_with_nobody_fails(self):
        keys = {"nodes": 3, "observe": SUSPICIONS}
        self.assertIn("n1 has exchanged no message", self.simulate("time.sleep(999)", 1, faults=GONE, **keys).details)
        without_n3 = DETECTOR.replace(', "n3") if peer != NAME', ') if peer != NAME != "n3"') % "silence > 2.5"
        self.assertIn("n3 has exchanged no message", self.simulate(without_n3, 1, **keys).details)
        self.simulate(without_n3, **keys | {"nodes": ["n1", "n2", {"name": "n3", "server": "sleep 999"}]})

    def test_explain_shows_lasting_suspicions_and_silent_links(self):
        shuns = DETECTOR.replace("udp.sendto(", "time.time() - heard[peer] > 2.5 or udp.sendto(") % "silence > 2.5"
        file = self.write(shuns, nodes=3, observe=SUSPICIONS, faults=[{"at": "2s", "isolate": "n3", "for": "5s"}],
                          expect={"overtime": "20s"})
        self.assertRegex(self.call("explain", file, code=1),
                         r"reported last(.|\n)*n1 suspects n3(.|\n)*fallen silent(.|\n)*n1 sends UDP to n3")

    def test_a_detector_that_keeps_erring_fails(self):
        self.assertIn("n1 ", self.detect("silence > 2.5 or int(time.time()) % 7 == 0", 1).details)

    def test_without_trust_a_suspicion_may_last(self):
        observe = {"suspect": SUSPICIONS["suspect"]}
        back = [{"at": "2s", "crash": "n3", "for": "5s"}]
        self.detect("silence > 2.5", observe=observe, faults=back, expect={"suspected_within": "4s"})
        self.detect("False", 1, observe=observe)

    def test_speed_and_accuracy_can_be_demanded(self):
        self.detect("silence > 2.5", expect={"suspected_within": "4.5s", "false_suspicions": 0})
        run = self.detect("silence > 4.5", 1, expect={"suspected_within": "4.5s"})
        self.assertEqual(status(run, "expect suspected_within"), "failed")
        run = self.detect("silence > 2.5 or int(time.time()) == 1700000002", 1, expect={"false_suspicions": 0})
        self.assertEqual(status(run, "expect false_suspicions"), "failed")

    def test_a_calm_run_has_no_line_to_write_a_pattern_from(self):
        run = self.detect("False", observe={"suspect": SUSPICIONS["suspect"]}, faults=[])
        notes = json.dumps(run.result["notes"])
        self.assertIn("matched no line", notes)
        self.assertNotIn("lines like", notes)

    def test_speed_counts_from_the_fault(self):
        rarely = DETECTOR.replace("time.sleep(1)", "time.sleep(3)") % "silence > 2.5"
        for fault in "crash", "isolate":
            keys = {"nodes": 3, "observe": SUSPICIONS, "faults": [{"at": "5900ms", fault: "n3"}], "duration": "20s"}
            self.simulate(rarely, expect={"suspected_within": "3.5s"}, **keys)
            late = self.simulate(rarely, 1, expect={"suspected_within": "2.5s"}, **keys)
            self.assertEqual(status(late, "expect suspected_within"), "failed")

    def test_a_suspicion_that_is_taken_back_gets_no_advice(self):
        details = self.detect("2.5 < silence < 5", 1, expect={"overtime": "15s"}).details
        self.assertIn("n3, which is down: it has taken that back", details)

    def test_wrong_patterns_are_pointed_out(self):
        self.assertIn("(?<peer>", self.call("run", self.write(observe={"suspect": "is down"}), code=2))
        self.assertIn("add a pattern for `suspect`", self.call("run", self.write(observe={"trust": "x"}), code=2))
        file = self.write(DETECTOR % "silence > 2.5", nodes=3, faults=GONE, observe={"suspect": "(?<peer>.) has gone"})
        self.assertRegex(self.call("run", file, code=1), r"matched no line(.|\n)*lines like: n3 is down")


class Causes(Lab):
    def order(self, may_order, code=0, requests=(), faults=None, source=SEQUENCER, **load):
        (self.directory / "node.py").write_text(source % may_order)
        workload = [{"test": "total-order", "stop": "6s"} | load, *requests]
        return self.simulate(code=code, nodes=3, server=None, program=f"{sys.executable} -S node.py",
                             workload=workload, faults=faults, duration="20s")

    def written(self, *events):
        return [{"request": {"type": "submit", "event": event, "depends_on": causes}, "to": node, "at": at}
                for event, causes, node, at in events]

    def test_only_a_chain_tests_the_buffer(self):
        self.assertEqual(status(self.order("True"), "causal"), "not tested")
        self.assertEqual(self.order("True", 1, chain=3).violated, {"causal"})
        self.assertEqual(status(self.order(BUFFER, chain=3), "causal"), "held")

    def test_a_written_request_keeps_its_causes(self):
        requests = self.written(("question", [], "n1", "2s"), ("reply", ["question"], "n2", "2010ms"))
        slow = [{"at": "1900ms", "link": {"from": "n1", "to": "n3", "latency": "500ms"}, "for": "1s"}]
        self.assertEqual(self.order("True", 1, requests, slow).violated, {"causal"})
        self.assertEqual(status(self.order(BUFFER, 0, requests, slow), "causal"), "held")

    def test_it_waits_for_a_cause_whose_client_is_busy(self):
        requests = self.written(("a", [], "n1", "2s"), ("b", [], "n1", "2s"), ("c", ["b"], "n2", "2s"))
        submits = [one for one in self.order(BUFFER, 0, requests).records if one["kind"] == "submit"]
        self.assertEqual([len(one["depends_on"]) for one in submits], [0, 0, 1])

    def test_only_a_cause_that_died_with_its_node_excuses_a_stall(self):
        requests = self.written(("a", [], "n2", "1s"), ("b", [], "n1", "2s"), ("c", ["b"], "n2", "2010ms"))
        cut = {"at": "1900ms", "cut": {"from": "n1", "to": "n3"}, "for": "1s"}
        loss = [cut, {"at": "2100ms", "crash": "n1", "for": "1s"}]
        self.assertEqual(status(self.order(BUFFER, 0, requests, loss), "no-recovery"), "held")
        stops = f"{BUFFER} and time.time() < 1700000004"
        self.assertIn("no-recovery", self.order(stops, 1, requests, loss).violated)
        at_all_nodes = requests + self.written(("d", ["b"], "n3", "2010ms"), ("e", ["b"], "n1", "3500ms"))
        self.assertEqual(status(self.order(BUFFER, 0, at_all_nodes, loss), "no-recovery"), "not tested")
        stalls = 'item["depends_on"] != [order and order[-1]]'
        crash = {"at": "4s", "crash": "n1", "for": "1s"}
        self.assertIn("no-recovery", self.order(f"{BUFFER} and {stalls}", 1, requests, [cut, crash]).violated)

    def test_refused_causes_excuse_no_stall(self):
        refusal = """    elif body["type"] == "submit" and time.time() > 1700000003:
        time.sleep(0.01)
        send(sender, type="error", code=11, in_reply_to=body["msg_id"])
"""
        submit = '    elif body["type"] == "submit":'
        run = self.order(BUFFER, 1, source=SEQUENCER.replace(submit, refusal + submit), chain=3)
        self.assertIn("no-recovery", run.violated)

    def test_shrinking_makes_no_cause_early(self):
        """Only a buffer copes with an early cause, and this sequencer has none. Its bug is another one."""
        twice = SEQUENCER.replace("event=event,", 'event=event if shown != 4 else body["events"][0],')
        (self.directory / "node.py").write_text(twice % "True")
        file = self.write(nodes=3, server=None, program=f"{sys.executable} -S node.py", duration="8s",
                          workload=[{"test": "total-order", "stop": "2s"}])
        self.call("shrink", file, "-o", "small.yaml", code=1)
        self.assertNotRegex((self.directory / "small.yaml").read_text(), r'depends_on\W*: ?\[[^]]')

    def test_what_cannot_be_sent_is_pointed_out(self):
        (self.directory / "node.sh").touch()
        keys = {"server": None, "program": "sh node.sh", "nodes": 3}
        self.assertIn("have causes", self.call("validate", self.write(workload=[{"test": "echo", "chain": 3}], **keys),
                                               code=2))
        workload = [{"test": "total-order"}, *self.written(("reply", ["question"], "n1", "1s"))]
        done = subprocess.run([BELLWETHER, "validate", self.write(workload=workload, **keys)], capture_output=True)
        self.assertIn(b"no earlier request submits 'question'", done.stderr + done.stdout)


class TypedLines(Lab):
    def chat(self, loop, code=0, line="/say hello {event}", faults=(), **keys):
        typing = {"every": "1s", "from": "0s", "until": "3s", "input": {"node": "n1", "line": line}}
        return self.simulate("lines = []\nfor line in sys.stdin:\n    lines.append(line[5:-1])\n    " + loop, code,
                             observe={"deliver": "says: (?<text>.*)"}, faults=[typing, *faults], **keys)

    def test_each_has_a_token_and_is_delivered_once(self):
        run = self.chat('print("says:", lines[-1].replace("hello", "hi"))')
        self.assertEqual(run.lines(), [f"says: hi e000{number}" for number in (1, 2, 3, 4)])
        self.assertEqual(run.warnings, "")
        self.assertEqual(self.chat('print("says:", lines[0])', 1).violated, {"integrity"})

    def test_a_lost_one_fails(self):
        loses = 'len(lines) == 2 or print("says:", lines[-1])'
        self.assertIn("'/say hello e0002', which was typed at n1 at 1.000 s", self.chat(loses, 1).details)
        run = self.chat(loses, 1, duration="20s", expect={"tolerated": ["no-recovery"], "delivered": "all"})
        self.assertEqual(status(run, "expect delivered"), "failed")

    def test_a_crash_excuses_only_those_before_it(self):
        crash = [{"at": "1500ms", "crash": "n1", "for": "100ms"}]
        self.chat('"e0002" in line or print("says:", lines[-1])', faults=crash, expect={"tolerated": ["no_gap"]},
                  line="/say {event}")
        run = self.chat('"e0004" in line or print("says:", lines[-1])', 1, faults=crash, line="/say {event}")
        self.assertIn("no-recovery", run.violated)

    def test_the_verdict_names_who_lacks_most_and_quotes_the_nodes(self):
        source = 'for n, line in enumerate(sys.stdin): print("says: " + line if n < 3 - int(NAME[1]) else "stuck")'
        typing = {"every": "1s", "from": "0s", "until": "2s", "input": {"node": "all", "line": "{event}"}}
        run = self.simulate(source, 1, nodes=2, observe={"deliver": "says: (?<text>.*)"}, faults=[typing],
                            expect={"tolerated": ["prefix_agreement"]})
        self.assertRegex(run.details, r"n2 lacks 5 of 6 events(.|\n)*n2 last printed at .*: stuck")

    def test_a_node_that_need_not_deliver_gets_a_note(self):
        run = self.chat('print("says:", lines[-1])', nodes=["n1", {"name": "n2", "server": "sleep 999"}])
        self.assertIn("the deliveries of n2", json.dumps(run.result["notes"]))
        self.assertEqual(run.result["figures"]["undelivered"], 0)

    def test_a_matrix_adds_its_faults_to_them(self):
        typing = {"at": "1s", "input": {"node": "n1", "line": "{event}"}}
        file = self.write('for line in sys.stdin: print("says:", line)', observe={"deliver": "says: (?<text>.*)"},
                          faults=[typing], matrix={"faults.+": [[], {"at": "2s", "pause": "n1", "for": "1s"}]})
        self.assertRegex(self.call("run", file), r"faults.\+=\{.*pause(.|\n)*2 passed")
        both = ["--set", "faults.+={at: 2s, pause: n1, for: 1s}", "--set", "faults.+={at: 4s, crash: n1, for: 1s}"]
        self.assertRegex(self.call("run", file, *both), r"n1 is paused(.|\n)*n1 crashes")
        self.assertIn("adds to a list", self.call("run", file, "--set", "duration.+=1s", code=2))

    def test_their_order_is_judged_on_request(self):
        swaps = 'len(lines) % 2 or print("says:", lines[-1], "\\nsays:", lines[-2])'
        self.chat(swaps)
        self.assertEqual(self.chat(swaps, 1, expect={"judged": ["fifo"]}).violated, {"fifo"})
        self.chat('print("says:", lines[-1])', expect={"judged": ["fifo"]})

    def test_lost_lines_without_a_token_get_a_note(self):
        run = self.chat('len(lines) > 1 or print("says:", lines[-1])', line="/say hello")
        self.assertIn("put {event} into each line", json.dumps(run.result["notes"]))


class Steps(Lab):
    def copying(self, server="sh node.sh", **keys):
        (self.directory / "node.sh").write_text("sleep 1; echo wrong; sleep 99\n")
        return self.write(server=server, copy=".", **keys)

    def test_a_rule_of_ones_own_lies_beside_the_copies(self):
        (self.directory / "check.py").write_text("raise SystemExit(1)\n")
        run = self.replay(self.copying(expect={"command": f"{sys.executable} check.py"}), code=1)
        self.assertEqual(run.violated, {"command"})

    def test_a_finding_with_copies_can_be_moved(self):
        (self.directory / "tests/found").mkdir(parents=True)
        (self.directory / "main.py").write_text("import time\nprint('wrong', flush=True)\ntime.sleep(99)\n")
        for number, server in enumerate(("sh node.sh", f"{sys.executable} -S -B -m main")):
            file = self.copying(server, observe={"never": "wrong"})
            self.call("fuzz", file, "--out", f"found{number}", code=1)
            self.call("shrink", file, "-o", "small.yaml", code=1)
            for saved in min(self.directory.glob(f"found{number}/*.yaml")), self.directory / "small.yaml":
                moved = saved.rename(self.directory / "tests/found/moved.yaml")
                self.assertEqual(self.replay(moved, code=1).violated, {"never"})

    def test_a_failure_as_written_counts_as_a_run(self):
        self.assertRegex(self.call("fuzz", self.copying(observe={"never": "wrong"}), code=1), r"(?m)^1 run as written$")

    def test_a_rule_that_each_run_tests_still_fails_under_judged(self):
        keys = {"observe": {"exclusive": {"busy": {"from": "in", "until": "out"}}},
                "expect": {"judged": ["server-ended"], "tolerated": ["pattern-unmatched"]}}
        self.simulate("time.sleep(99)", **keys)
        self.assertEqual(self.simulate("time.sleep(1); sys.exit(1)", 1, **keys).violated - {"pattern-unmatched"},
                         {"server-ended"})

    def test_an_unmatched_pattern_shows_the_commonest_lines(self):
        run = self.simulate('print("ready")\nfor n in range(3): print(f"12:0{n} chief is n{n}")', 1,
                            observe={"deliver": "got (?<text>.*)"})
        self.assertRegex(run.details, "3 lines like: 12:00 chief is n0\n  1 line like: ready")

    def test_a_datagram_to_a_closed_port_is_a_drop(self):
        source = """
            udp = socket.socket(type=socket.SOCK_DGRAM)
            time.sleep(NAME == "n2")
            udp.bind(("", 6000 + int(NAME[1])))
            for text in b"early", b"late":
                NAME == "n1" and udp.sendto(text, (%r, 6002))
                time.sleep(2)
        """
        for host, localhost in ("n2", None), ("127.0.0.1", "shared"):
            run = self.simulate(source % host, nodes=2, localhost=localhost)
            fates = [(one["kind"], one["body"]["text"], one.get("reason")) for one in run.records if "body" in one]
            self.assertEqual(fates, [("send", "early", None), ("drop", "early", "nobody listens on port 6002"),
                                     ("send", "late", None), ("recv", "late", None)])

    def test_shrinking_turns_no_delay_into_a_cut(self):
        source = """
            udp = socket.socket(type=socket.SOCK_DGRAM)
            udp.bind(("", 7000))
            udp.settimeout(3)
            time.sleep(1)
            udp.sendto(b"hello", ("n2", 7000)) if NAME == "n1" else udp.recv(9)
        """
        delay = [{"at": "500ms", "link": {"from": "n1", "to": "n2", "latency": "5s"}, "for": "1s"}]
        self.call("shrink", self.write(source, nodes=2, network=None, faults=delay), "-o", "small.yaml", code=1)
        self.assertRegex((self.directory / "small.yaml").read_text(), r"- \{at: .*link: .*latency")
