"""The runs of a search get overtime, but no request in it may repair a loss."""
import json

from lab import SHIPPED, Lab

# The adapter is the store. With CURE, it sends all elements again that many seconds after the last add.
GOSSIP = """
    import json, threading
    from adapter import serve
    link = socket.socket(type=socket.SOCK_DGRAM)
    link.bind(("", 7000))
    known, changed = set(), [0]

    def spread():
        for peer in "n1", "n2":
            link.sendto(json.dumps(sorted(known)).encode(), (peer, 7000))

    def listen():
        while True:
            known.update(json.loads(link.recv(65536)))

    def poll():
        if "CURE" in os.environ and time.monotonic() > changed[0] + float(os.environ["CURE"]):
            spread()

    def handle(request):
        if request["type"] == "read":
            return {"value": sorted(known)}
        known.add(request["element"])
        changed[0] = time.monotonic()
        return spread() or {}

    threading.Thread(target=listen).start()
    serve(handle, poll=poll)
    """
# It sends all elements after each add, and again every few seconds, until it gives up. These times are its arguments.
RETRIES = """
    import json, select
    every, gives_up = map(float, sys.argv[1:])
    known, changed, sent, text = set(), 0, 0, b""

    def send(to, **body):
        print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)

    while True:
        if select.select([0], [], [], 1)[0]:
            text += os.read(0, 1 << 20)
        *lines, text = text.split(b"\\n")
        for message in map(json.loads, lines):
            me, body = message["dest"], message["body"]
            known.update(body.get("all", []))
            if body["type"] == "add":
                known.add(body["element"])
                changed, sent = time.monotonic(), 0
            if "msg_id" in body:
                value = {"value": sorted(known)} if body["type"] == "read" else {}
                send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **value)
        if changed and (not sent or sent + every < time.monotonic() < changed + gives_up):
            sent = time.monotonic()
            send("n2" if me == "n1" else "n1", type="gossip", all=sorted(known))
    """
# It never takes a write again after a pause that came before its first one.
NEVER_WRITES = """
    from adapter import error, serve
    seen, stuck, items = [time.monotonic()], [], []

    def poll():
        if time.monotonic() > seen[0] + 1 and not items:
            stuck.append(True)
        seen[0] = time.monotonic()

    def handle(request):
        poll()
        if request["type"] == "read":
            return {"value": items}
        if stuck and "RIGHT" not in os.environ or time.time() < 1_700_000_003:
            return error(11, "read-only")
        return items.append(request["element"]) or {}

    serve(handle, poll=poll)
    """


class SecondChance(Lab):
    def file(self, source, nodes, load=None, faults=None, **env):
        return self.write(source, server="sleep 99999", program="python3 -S server.py", nodes=nodes, duration="25s",
                          env={"PYTHONPATH": str(SHIPPED), **env}, faults=faults,
                          workload=[{"test": "g-set", "rate": "10/s", "stop": "12s", **(load or {})}])

    def retrying(self, every, gives_up):
        return self.write(RETRIES, server=None, program=f"python3 -S server.py {every} {gives_up}", nodes=2,
                          duration="25s", group={"storage": "volatile"},
                          workload=[{"test": "g-set", "rate": "5/s", "stop": "12s"}])

    def search(self, file, *flags, code, runs=20):
        return json.loads(self.call("fuzz", file, "--runs", runs, "--no-shrink", "--json", *flags, code=code))

    def test_after_stop_writes_the_clients_only_read(self):
        run = self.replay(self.file(GOSSIP, 2, {"stop_writes": "5s"}))
        last = {one["type"]: one["at"] for one in run.records if one["kind"] == "request" and one["at"] < 12e9}
        self.assertTrue(4e9 < last["add"] < 5e9 and last["read"] > 11e9, last)
        self.assertIn("has no final reads", self.call("run", "test.yaml", "--set", "workload.0.test=lin-kv", code=2))

    def test_a_loss_that_any_write_would_repair_is_found(self):
        failure, = self.search(self.file(GOSSIP, 2), code=1)["failures"]
        self.assertEqual(failure["signature"], "lost-add")
        self.call("run", failure["first"][0]["file"], "--set", "env.CURE=1")

    def test_a_late_repair_is_only_slow(self):
        report = self.search(self.file(GOSSIP, 2, CURE="16"), "--faults", "partition", code=0)
        self.assertIn("slow recovery", " ".join(report["notes"]))

    def test_a_program_that_retries_slowly_is_only_slow(self):
        report = self.search(self.retrying(every=40, gives_up=9999), "--faults", "partition", code=0)
        self.assertIn("slow recovery", " ".join(report["notes"]))

    def test_a_program_that_gives_up_is_found_though_later_writes_would_repair_it(self):
        file = self.retrying(every=1, gives_up=20)
        failure, = self.search(file, "--first", runs=200, code=1)["failures"]
        self.assertEqual(failure["signature"], "lost-add")
        self.call("run", failure["first"][0]["file"], "--program", "python3 -S server.py 1 9999")

    def test_writes_that_never_succeed_after_the_faults_are_not_excused(self):
        failure, = self.search(self.file(NEVER_WRITES, 1), "--faults", "pause", code=1)["failures"]
        self.assertEqual(failure["signature"], "nothing-answered")
        self.search(self.file(NEVER_WRITES, 1, RIGHT="1"), "--faults", "pause", code=0)
