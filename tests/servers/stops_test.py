"""For each kind of violation: the call in which `debug` stops, or its reason why there is none."""
import re
import sys

from lab import HERE, Lab

RULES = re.findall(r"^\| `(.+?)`", (HERE.parent.parent / "tools/docs/scenario-reference.md").read_text()
                   .split("### Rules of tests")[1].split("\n#")[0], re.M)
RULES += ["epoch_leader", "prefix_agreement", "no_gap", "integrity", "fifo", "causal", "durability"]
HERE_IT_STOPS = r"  thread \d+ (prints|sends).*\n(      .*\n)*? +\d+ \| .*# here\n"
WHOLE_RUN, OMISSION, NO_ANSWER = (f"since {why}; so there is no call to stop in" for why in (
    "it is about the run as a whole", "something has not happened", "an answer is missing"))

# n2 prints its line twice at once.
SECOND = """
    if NAME == "n1": print(%r)
    if NAME == "n2":
        time.sleep(1); line = %r
        print(line)  # here
        print(line)
    """
SERVERS = {
    "two-leaders": (SECOND % ("lead", "lead"), {"observe": {"leader": "lead", "follower": "follow"}}, HERE_IT_STOPS),
    "epoch_leader": (SECOND % ("1", "1"), {"observe": {"leader": "(?<epoch>.+)"}}, HERE_IT_STOPS),
    "not-a-number": (SECOND % ("1", "x"), {"observe": {"leader": "(?<epoch>.+)"}}, HERE_IT_STOPS),
    "never": (SECOND % ("a", "b"), {"observe": {"never": "b"}}, HERE_IT_STOPS),
    "exclusive": (SECOND % ("a", "a"), {"observe": {"exclusive": {"s": {"from": "a", "until": "b"}}}}, HERE_IT_STOPS),
    "prefix_agreement": (SECOND % ("a", "b"), {"observe": {"deliver": "(?<text>.)"}}, HERE_IT_STOPS),
    "no_gap": (SECOND % ("1a", "3b"), {"observe": {"deliver": "(?<seq>.)(?<text>.)"}}, HERE_IT_STOPS),
    "integrity": ("print('a')\nprint('a')  # here\nprint('a')", {"observe": {"deliver": "(?<event>.)"}}, HERE_IT_STOPS),
    "server-ended": ("sys.exit(3)", {}, "exits with code 3"),
    "crash-loop": ("sys.exit(3)", {"restart_after": "300ms"}, "exits with code 3"),
    "setup-failed": ("", {"setup": ["sh -ec 'sleep 2; echo a >a'"],
                          "faults": [{"at": "1s", "disk": {"node": "n1", "fault": "full"}}]}, "exits with code 1"),
    "output-flood": ("while True: print('x' * 500000)  # here", {"nodes": 1}, HERE_IT_STOPS),
    "runaway": ("one = socket.socket(type=2)\nwhile NAME == 'n1': one.sendto(b'a', ('10.0.0.2', 7))  # here",
                {"expect": {"at_most": {"send": 10000}}}, HERE_IT_STOPS),
    "never-ready": ("", {"observe": {"ready": "ready"}}, OMISSION),
    "not-printed": ("", {"faults": [{"at": "1s", "run": {"node": "n1", "command": "true", "prints": "a"}}]}, OMISSION),
    "pattern-unmatched": ("", {"observe": {"leader": "lead"}}, WHOLE_RUN),
    "command": ("", {"expect": {"command": "/bin/false"}}, WHOLE_RUN),
    "expect leader_within": ("time.sleep(3); print('lead')",
                             {"observe": {"leader": "lead"}, "expect": {"leader_within": "1s"}}, WHOLE_RUN),
}

PROGRAM = """import json
def send(dest, body, **more): print(json.dumps({"src": me, "dest": dest, "body": body, **more}), flush=True)
def reply(**more): send(asked["src"], {"type": kind + "_ok", "in_reply_to": body["msg_id"], **more})
def deliver(event, seq): send("judge", {"type": "deliver", "event": event, "seq": seq})
seen = []
for asked in map(json.loads, sys.stdin):
    body = asked["body"]
    kind = body["type"]
    if kind == "init": me = body["node_id"]
    if kind == IGNORED or "msg_id" not in body: continue
    if kind in ("init", "topology"): reply(); continue
    seen.append(body)
    """
ECHO = "\n    reply(echo=body['echo'])"
PROGRAMS = {
    "program-ended": ("echo", "sys.exit(3)", "exits with code 3"),
    "not-json": ("echo", "print('hello', flush=True)  # here" + ECHO, HERE_IT_STOPS),
    "malformed-message": ("echo", "print({}, flush=True)  # here" + ECHO, HERE_IT_STOPS),
    "extra-key": ("echo", "send('n1', {}, more=1)  # here" + ECHO, HERE_IT_STOPS),
    "unknown-destination": ("echo", "send('x', {})  # here" + ECHO, HERE_IT_STOPS),
    "unasked-answer": ("echo", "reply(in_reply_to=999)  # here" + ECHO, HERE_IT_STOPS),
    "malformed-answer": ("unique-ids", "reply()  # here", HERE_IT_STOPS),
    "wrong-echo": ("echo", "reply(echo='x')  # here", HERE_IT_STOPS),
    "message-storm": ("echo", "while True: send('c1', {'a': 'x' * 900000}); time.sleep(0.001)  # here", HERE_IT_STOPS),
    "no-init-answer": ("echo", "", NO_ANSWER),
    "no-topology-answer": ("broadcast", "", NO_ANSWER),
    "nothing-answered": ("echo", "", NO_ANSWER),
    "not-available": ("echo", "if len(seen) == 2: continue" + ECHO, NO_ANSWER),
    "no-recovery": ("echo", "if len(seen) > 2: continue" + ECHO, OMISSION),
    "not-decided": ("g-set", "if kind == 'add': reply()", WHOLE_RUN),
    "nothing-delivered": ("total-order", "reply()", WHOLE_RUN),
    "wrong-delivery": ("total-order", "deliver('x', 1)  # here\n    reply()", HERE_IT_STOPS),
    "agreement": ("echo", "deliver('a', 1)\n    deliver('b', 1)  # here" + ECHO, HERE_IT_STOPS),
    "fifo": ("total-order", "reply()\n    if len(seen) != 2: continue\n    deliver(body['event'], 1)\n"
             "    deliver(seen[0]['event'], 2)  # here", HERE_IT_STOPS),
    "causal": ("total-order", "reply()\n    if body['depends_on']: deliver(body['event'], 1)  # here", HERE_IT_STOPS),
    "durability": ("total-order", "deliver(body['event'], 1)  # here\n    reply()", HERE_IT_STOPS),
}


def step(kind, answer=None, to="n1", **fields):
    return to, {"type": kind, **fields}, answer or {}


def txn(text, to="n1", **answer):
    """"1+2" appends 2 to the list 1; "1=23" reads that as [2, 3]."""
    done = [["append", int(one[0]), int(one[2])] if one[1] == "+" else ["r", int(one[0]), list(map(int, one[2:]))]
            for one in text.split()]
    return step("txn", answer or {"txn": done}, to, txn=[[f, key, None if f == "r" else v] for f, key, v in done])


def sent(*offsets):
    return [step("send", {"offset": offset}, key="1", msg=i) for i, offset in enumerate(offsets)]


def polled(*offsets):
    return step("poll", {"msgs": {"1": [[one, one] for one in offsets]}}, offsets={"1": 0})


def transactions(*steps, model="serializable"):
    return ({"test": "txn-list-append", "consistency_models": model},
            [txn(one) if isinstance(one, str) else one for one in steps])


HISTORIES = {
    "duplicate-id": ({"test": "unique-ids"}, [step("generate", {"id": one}) for one in (1, 1, 2)]),
    "lost-broadcast": ({"test": "broadcast"}, [step("broadcast", message=1)]),
    "unsent-message": ({"test": "broadcast"}, [step("read", {"messages": [7]})]),
    "lost-add": ({"test": "g-set"}, [step("add", element=1)]),
    "unsent-element": ({"test": "g-set"}, [step("read", {"value": [7]})]),
    "wrong-sum": ({"test": "g-counter"}, [step("read", {"value": 7})]),
    "not-linearizable": ({"test": "lin-kv"}, [step("write", key=1, value=1), step("read", {"value": 2}, key=1)]),
    "two-holders": ({"test": "mutex"}, [step("acquire", key=1, owner=one) for one in (1, 2)]),
    "not-held": ({"test": "mutex"}, [step("acquire", {"type": "error", "code": 22}, key=1, owner=1)]),
    "wrong-total": ({"test": "bank"}, [step("read", {"value": [99]})]),
    "negative-balance": ({"test": "bank"}, [step("read", {"value": [101, -1]})]),
    "unknown-account": ({"test": "bank"}, [step("read", {"value": {"9": 100}})]),
    "wrong-balance": ({"test": "bank"}, [("n1", {"type": "transfer", "from": 0, "to": 1, "amount": 1}, {})]),
    "two-messages-at-one-offset": ({"test": "kafka"}, sent(0, 0)),
    "offsets-not-ascending": ({"test": "kafka"}, sent(1, 0)),
    "skipped-offset": ({"test": "kafka"}, [*sent(0, 1), polled(0, 1), polled(1)]),
    "lost-write": ({"test": "kafka"}, [*sent(0, 1), polled(1)]),
    "uncommitted-offset": ({"test": "kafka"}, [step("list_committed_offsets", {"offsets": {"1": 7}}, keys=["1"])]),
    "lost-commit": ({"test": "kafka"}, [step("commit_offsets", offsets={"1": 7})]),
    "unwritten-value": transactions("1=1"),
    "duplicate-element": transactions("1+1", "1=11"),
    "incompatible-order": transactions("1+1", "1+2", "1=12", "1=21"),
    "internal": transactions("1+1 1="),
    "future-read": transactions("1=1 1+1", model="read-committed"),
    "lost-update": transactions("1= 1+1", "1= 1+2", model="cursor-stability"),
    "G1a": transactions(txn("1+1", type="error", code=30), "1=1"),
    "G1b": transactions("1+1 1+2", "1=1"),
    "G0": transactions("1+1 2+1", "1+2 2+2", "1=12 2=21"),
    "G1c": transactions("1+1 2=1", "2+1 1=1"),
    "G-single": transactions("1+1 2+1", "1= 2=1", "1=1"),
    "G-nonadjacent": transactions("1+1", "2+1", "1=1 2=", "1= 2=1"),
    "G2": transactions("1= 2+1", "2= 1+1", "1=1 2=1"),
} | {
    f"{name}-{order}": transactions(*steps, model=model)
    for order, model in (("process", "strong-session-serializable"), ("realtime", "strict-serializable"))
    for name, *steps in (("G0", "1+1", "1+2", "1=21"), ("G1c", "1=1", "1+1"), ("G-single", "1+1", "1=", "1=1"),
                         ("G-nonadjacent", txn("2+1", "n2"), txn("2=1 1=", "n3"), "1+1", "2=", "1=1 2=1"),
                         ("G2", txn("2+1 1=", "n2"), "1+1", "2=", "1=1 2=1"))
}
# Only n1 answers at once. The frame of each answer has the name of its request.
SCRIPTED = """answers = [answer for to, _, answer in %r if to == me][len(seen) - 1:]
    if me != "n1": time.sleep(int(me[1]) / 4)
    reply.__code__ = reply.__code__.replace(co_name=f"{asked['src']}:{body['msg_id']}")
    reply(**(answers + [%r])[0])"""
LAST_READS = {"broadcast": {"messages": []}, "g-set": {"value": []}, "g-counter": {"value": 0}, "kafka": {"msgs": {}},
              "bank": {"value": [20] * 5}}


class Stops(Lab):
    def check(self, rule, source, keys, wanted):
        others = [one for one in RULES if one not in (rule, "not-repeatable")]
        if rule == "crash-loop":  # a file that lets servers end may have a loop too
            others.remove("server-ended")
        file = self.write(source, **keys | {"expect": keys.get("expect", {}) | {"tolerated": others}})
        told = self.call("debug", file)
        self.assertRegex(told, f"^{rule} at ")
        self.assertRegex(told, wanted)
        return told

    def check_server(self, rule):
        source, keys, wanted = SERVERS[rule]
        self.check(rule, source, {"nodes": 2} | keys, wanted)

    def check_source(self, rule, source, wanted, ignored="", **keys):
        source = PROGRAM.replace('IGNORED', repr(ignored)) + source
        keys |= {"server": None, "program": f"{sys.executable} -S server.py", "duration": "60s"}
        return self.check(rule, source, keys, wanted)

    def check_program(self, rule):
        test, source, wanted = PROGRAMS[rule]
        self.check_source(rule, source, wanted, rule.removeprefix("no-").removesuffix("-answer"),
                          workload=[{"test": test, "rate": "1/s"}])

    def check_history(self, rule):
        test, steps = HISTORIES[rule]
        requests = [{"request": body, "to": to, "at": f"{1000 + 50 * i}ms"} for i, (to, body, _) in enumerate(steps)]
        last_read = {"offsets": {}} if rule == "lost-commit" else LAST_READS.get(test["test"], {})
        told = self.check_source(rule, SCRIPTED % (steps, last_read), "completed by record",
                                 workload=[test, *requests], nodes=len({to for to, _, _ in steps}))
        named = re.findall(r"c\d+:\d+", told.splitlines()[0])
        self.assertIn(f" {max(named)} at server.py", told)

    def check_each(self, rules, check):
        for rule in rules:
            with self.subTest(rule):
                check(rule)

    def test_sample_of_stops(self):
        self.check_each(["two-leaders", "integrity", "never-ready"], self.check_server)
        self.check_program("not-json")
        self.check_history("not-linearizable")

    def test_servers(self):
        self.check_each(SERVERS, self.check_server)

    def test_programs(self):
        self.check_each(PROGRAMS, self.check_program)

    def test_histories(self):
        self.check_each(HISTORIES, self.check_history)

    def test_no_rule_is_left_out(self):
        self.assertEqual(set(RULES) - {*SERVERS, *PROGRAMS, *HISTORIES}, {"missed-fault", "not-repeatable"})
        file = self.write(faults=[{"when": {"log": "nothing"}, "crash": "n1"}])
        self.assertRegex(self.call("debug", file), f"^expect faults at .*\n.*{WHOLE_RUN}")
        self.assertRegex(self.call("debug", self.write()), "^nothing fails in this one run")  # --twice takes two
