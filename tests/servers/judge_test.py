"""Groups that have stopped working fail, and a rule that judged nothing says so."""

import json
import sys

from lab import Lab

LEADERS = {"leader": "lead", "follower": "follow"}
NODE = """
import json, sys, time
began = time.monotonic()
def send(to, **body):
    print(json.dumps({"src": message["dest"], "dest": to, "body": body}), flush=True)
for count, message in enumerate(map(json.loads, sys.stdin)):
    body, age = message["body"], time.monotonic() - began
    answer = {} if body["type"] == "init" else %s
    if answer is not None:
        send(message["src"], **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]} | answer)
"""
SYNCING = """
import contextlib, os
FILE = os.open("log", os.O_WRONLY | os.O_CREAT)
def tried(call, *arguments):
    with contextlib.suppress(OSError):
        call(*arguments)
"""
GIVES_UP = '{"id": [message["dest"], time.time()]} if age < 5 else {"type": "error", "code": 11}'


def status(run, name):
    return next(rule["status"] for rule in run.result["rules"] if rule["name"] == name)


class Programs(Lab):
    def file(self, answer, test="unique-ids", stop=30, **keys):
        (self.directory / "node.py").write_text(NODE % answer)
        keys.setdefault("duration", f"{stop + 3}s")
        return self.write(server=None, program=f"{sys.executable} -S node.py",
                          workload=[{"test": test, "rate": "5/s", "stop": f"{stop}s"}], **keys)

    def test_a_dead_group_fails(self):
        self.assertEqual(self.replay(self.file(GIVES_UP), code=1).violated, {"no-recovery"})
        self.assertEqual(status(self.replay(self.file(GIVES_UP, stop=4)), "no-recovery"), "held")
        short = self.file(GIVES_UP, stop=10)
        self.assertRegex(self.replay(short, code=1).details, r'no "generate" succeeded after 4\.')
        self.assertIn("no-recovery: 1 run", self.call("fuzz", short, "--first", "--no-shrink", code=1))

    def test_a_program_cannot_be_a_standby(self):
        file = self.file(GIVES_UP, nodes=[{"name": "n1", "standby": True}])
        self.assertIn("standby: only built-in nodes", self.call("run", file, code=2))

    def test_only_a_lost_majority_excuses_a_dead_group(self):
        run = self.replay(self.file(GIVES_UP, nodes=3, faults=[{"at": "4s", "crash": "n1"}]), code=1)
        self.assertRegex(run.details, 'no "generate" succeeded after .* stop by design without n1')
        run = self.replay(self.file(GIVES_UP, nodes=3, faults=[{"at": "4s", "crash": ["n1", "n2"]}]))
        self.assertEqual(status(run, "no-recovery"), "not tested")

    def test_a_slow_disk_excuses_an_outage_until_it_is_well_again(self):
        faults = [{"at": "4s", "disk": {"node": "n1", "fault": "slow", "latency": "20ms"}, "for": "20s"}]
        returns = GIVES_UP.replace("age < 5", "not 5 < age < 25")
        self.replay(self.file(returns, stop=24.5, faults=faults))
        self.assertEqual(self.replay(self.file(GIVES_UP, stop=70, faults=faults), code=1).violated, {"no-recovery"})

    def test_an_error_that_strikes_once_excuses_only_that_moment(self):
        syncs = "(os.write(FILE, b'x'), tried(os.fsync, FILE)) and "
        faults = [{"at": "4s", "disk": {"node": "n1", "fault": "io_error", "once": True}}]
        returns = GIVES_UP.replace("age < 5", "not 4 < age < 10")
        for answer, code in (returns, 0), (GIVES_UP, 1):
            file = self.file(f"({syncs}({answer}))", nodes=1, faults=faults)
            (self.directory / "node.py").write_text(SYNCING + (self.directory / "node.py").read_text())
            run = self.replay(file, code=code)
            self.assertEqual(status(run, "no-recovery"), "failed" if code else "held")
            self.assertEqual(sum(record["kind"] == "loss" for record in run.records), 1)

    def test_a_small_jump_of_a_clock_excuses_no_outage(self):
        faults = [{"every": "3s", "clock": {"node": "n1", "step": "1ms"}}]
        self.assertEqual(self.replay(self.file(GIVES_UP, faults=faults), code=1).violated, {"no-recovery"})

    def test_a_node_may_wait_as_long_as_its_clock_has_jumped(self):
        faults = [{"at": "5s", "clock": {"node": "n1", "step": "-40s"}}]
        self.replay(self.file(GIVES_UP.replace("age < 5", "not 5 < age < 45"), faults=faults, stop=10))
        self.assertEqual(self.replay(self.file(GIVES_UP, faults=faults, stop=10), code=1).violated, {"no-recovery"})

    def test_a_server_that_ends_itself_excuses_no_outage(self):
        def run(source, code, **keys):
            (self.directory / "node.py").write_text(NODE % source)
            load = {"test": "unique-ids", "rate": "5/s", "stop": "57s"}
            return self.replay(self.write("time.sleep(11); sys.exit(1)", restart_after="1s", duration="60s",
                                          program=f"{sys.executable} -S node.py", workload=[load], **keys), code=code)

        gives_up = GIVES_UP.replace("age < 5", "time.time() < 1_700_000_005")
        self.assertEqual(run(gives_up, 1).violated, {"no-recovery"})
        full = {"at": "4s", "disk": {"node": "n1", "fault": "full"}}
        run(gives_up, 0, faults=[full], expect={"available_within": "15s"})
        run('{"id": time.time()}', 0)

    def test_a_later_fault_excuses_no_overdue_recovery(self):
        file = self.file(GIVES_UP, nodes=3, faults=[{"at": "28s", "isolate": "n1", "for": "1s"}])
        self.assertEqual(self.replay(file, code=1).violated, {"no-recovery"})

    def test_one_dead_node_is_named_in_each_report(self):
        file = self.file(GIVES_UP.replace("age < 5", "age < 5 or message['dest'] != 'n2'"), nodes=3)
        failure = "n2 served no"
        self.assertIn(failure, self.call("run", file, "--seeds", "1..2", "--junit", "junit.xml", code=1))
        self.assertIn(failure, (self.directory / "junit.xml").read_text())

    def test_a_harmless_fault_hides_no_outage(self):
        for fault in ({"at": "4s", "link": {"from": "n1", "to": "n2", "latency": "11ms"}},
                      {"every": "9s", "pause": "n1", "for": "1ms"}, {"at": "1s", "crash": "all", "for": "1s"}):
            file = self.file(GIVES_UP, nodes=3, faults=[fault], group={"storage": "volatile"},
                             expect={"available_within": "10s"})
            self.assertEqual(status(self.replay(file, code=1), "expect available_within"), "failed", fault)

    def test_a_bad_link_excuses_only_its_node(self):
        link = {"from": "n2", "to": "all", "latency": "1s"}
        for written in ({"faults": [{"at": "1s", "link": link}]}, {"network": {"links": [link]}}):
            for dead, code in (("n2", 0), ("n1", 1)):
                answer = GIVES_UP.replace("age < 5", f"not 5 < age < 33 or message['dest'] != '{dead}'")
                run = self.replay(self.file(answer, nodes=3, expect={"available_within": "10s"}, **written), code=code)
                self.assertEqual(status(run, "expect available_within"), "failed" if code else "held", written)

    def test_a_node_without_a_bad_link_must_serve(self):
        for fault in {"link": {"from": "n3", "to": "n1", "loss": "100%"}}, {"cut": {"from": "n3", "to": "n1"}}:
            for dead, code in ("n1", 0), ("n2", 1):
                answer = GIVES_UP.replace("age < 5", f"age < 5 or message['dest'] != '{dead}'")
                file = self.file(answer, nodes=3, expect={"available_within": "10s"}, faults=[{"at": "1s", **fault}])
                self.assertEqual(status(self.replay(file, code=code), "expect available_within"),
                                 "failed" if code else "held", fault)

    def test_a_barely_tested_expectation_gets_no_tick(self):
        faults = [{"at": "1s", "link": {"loss": "50%"}}]
        file = self.file(GIVES_UP, nodes=3, expect={"available_within": "10s"}, faults=faults)
        output = self.call("run", file, code=1)
        self.assertIn("✗ no-recovery", output)  # overtime mends the links
        self.assertRegex(output, "barely tested: .*available_within")
        self.assertNotIn("✓ available_within", output)

    def test_events_after_a_lost_quorum_are_durable(self):
        answer = '(count < 3 and send("judge", type="deliver", event=body["event"], seq=count)) or {}'
        file = self.file(answer, "total-order", group={"storage": "volatile"},
                         faults=[{"at": "1ms", "crash": "n1", "for": "1s"}])
        self.assertIn("durability", self.replay(file, code=1).violated)

    def test_clients_ask_right_after_a_restart(self):
        file = self.file('{"id": count}', stop=7, faults=[{"at": "3s", "crash": "n1", "for": "1s"}])
        self.assertEqual(self.replay(file, code=1).violated, {"duplicate-id"})

    def test_a_lost_request_does_not_prevent_the_final_read(self):
        answer = 'None if 9 < age < 11 else {"value": 1000 * (age > 11)} if body["type"] == "read" else {}'
        self.assertEqual(self.replay(self.file(answer, "g-counter", stop=10), code=1).violated, {"wrong-sum"})


class Servers(Lab):
    def election(self, heir, **expect):
        return self.write(f"""
            print("lead" if NAME == "n3" else "follow")
            time.sleep(7)
            print("lead" if NAME == {heir!r} else "waiting")
        """, nodes=3, duration="40s", observe=LEADERS, faults=[{"at": "5s", "crash": "leader"}], expect=expect)

    def test_a_group_without_an_heir_fails(self):
        self.assertIn("no leader among n1 and n2", self.replay(self.election(None), code=1).details)
        self.assertEqual(self.replay(self.election(None, tolerated=["no-recovery"])).result["longest_leaderless_s"], 35)

    def test_expected_leaders(self):
        for key, value in (("leader_within", "3s"), ("final_leader", "highest"), ("leader_at", {"9s": "n2"})):
            self.replay(self.election("n2", **{key: value}))
            run = self.replay(self.election(None, **{key: value}), code=1)
            self.assertEqual(status(run, f"expect {key}"), "failed")
        self.replay(self.election("n1", final_leader="highest"), code=1)
        text = self.call("fuzz", self.election(None, leader_within="3s", leader_at={"1s": "n3"}), "--no-shrink", code=1)
        self.assertIn("✗ expect leader_within", text)
        self.assertIn("tested only as written: leader_at of `expect`", text)

    def test_expected_deliveries(self):
        for silent, code in (("n2", 1), (None, 0)):
            run = self.simulate(f"print('got a'), NAME == {silent!r} or print('got b')", code, nodes=2, duration="20s",
                                observe={"deliver": "got (?<text>.)"}, expect={"delivered": "all"})
            self.assertEqual([rule["name"] for rule in run.result["rules"]],
                             ["prefix_agreement", "expect delivered"] + ["no-recovery"] * (not silent))

    def test_a_dead_thread_is_shown(self):
        run = self.simulate("import threading; threading.Timer(2, int, ['x']).start()")
        self.assertRegex(run.warnings, "n1 printed at 2.0.*ValueError: invalid literal")

    def test_a_storm_is_stopped_and_saved(self):
        file = self.write("""
            udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            udp.bind(("", 5000))
            while True:
                for _ in range(50):
                    udp.sendto(b"ELECTION", ("10.0.0.1" if NAME == "n2" else "10.0.0.2", 5000))
                udp.recv(99)
        """, nodes=2)
        failure = json.loads(self.call("fuzz", file, "--runs", 1, "--json", code=1))["failures"][0]
        self.assertEqual(failure["signature"], "runaway")
        self.assertIn("ELECTION", failure["first"][0]["detail"])
        self.assertIn("✗ runaway", self.call("run", failure["first"][0]["file"], code=1))


class BuiltIn(Lab):
    def file(self, **keys):
        return self.write(server=None, nodes=3, **keys)

    def test_a_missed_deadline_stays_missed(self):
        for duration in ("40s", "90s"):
            file = self.file(duration=duration, timing={"retransmit": "40s"},
                             workload=[{"event": "late", "from": "n1", "at": "20s"}],
                             messages=[{"from": "n1", "to": "n3", "type": "SUBMIT", "nth": 1, "drop": True}],
                             faults=[{"at": "2s", "clock": {"node": "n1", "drift": "1%"}}])
            self.assertIn("✗ liveness", self.call("run", file, code=1))

    def test_what_is_not_required_gets_no_tick(self):
        file = self.file(duration="60s", workload=[{"dispatch": {"ambulances": 1, "leg": "1h", "stop": "30s"}}],
                         faults=[{"at": "50s", "pause": "n1", "for": "1ms"}], expect={"completed": "all"})
        text = self.call("run", file, "--junit", "junit.xml")
        self.assertIn("! not tested: completed", text)
        self.assertNotIn("✓ completed", text)
        self.assertIn("expect completed: not tested", (self.directory / "junit.xml").read_text())

    def test_idle_time_is_not_progress(self):
        self.assertRegex(self.call("run", self.file(), "--details"), "progress judged +nothing")

    def test_a_sync_ends_with_its_fault(self):
        for latency in ("2500ms", "4s", "42s"):
            self.call("run", self.file(duration="60s", workload=[{"submit": "10/s", "stop": "12s"}], faults=[
                {"at": "5s", "disk": {"node": "n3", "fault": "slow", "latency": latency}, "for": "2s"}]))
