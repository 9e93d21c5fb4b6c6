"""Every answer is judged, and what was written is read back after the last fault."""

import json
import shutil
import sys

from judge_test import status
from lab import HERE, Lab
from second_chance_test import RETRIES

# The last node has the data, in the model of its workload, and the others refuse their clients.
STORE = """
    import json, pickle
    from models import MODELS, error
    WORKLOAD, WAY = sys.argv[1:]
    model = pickle.load(open("saved", "rb")) if os.path.exists("saved") else MODELS[WORKLOAD]()
    began, old_keys = time.monotonic(), set(model.keys)
    for message in map(json.loads, sys.stdin):
        body, age = message["body"], time.monotonic() - began
        if body["type"] == "init":
            answer, last = {}, body["node_ids"][-1]
        elif message["dest"] != last or (WAY == "hides" and body["key"] in old_keys):
            answer = error(11)
        elif WAY == "aborts" and age > 3:
            answer = error(30)
        elif WAY == "only-reads" and age > 3 and any(step[0] != "r" for step in body["txn"]):
            answer = error(30)
        elif WAY == "declines" and body["type"] == "cas" and body["key"] in model.keys:
            answer = error(11)
        else:
            answer = model.apply(body)
        if WAY != "forgets":
            with open("new", "wb") as file:
                pickle.dump(model, file)
            os.replace("new", "saved")
        answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]} | answer
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
    """
LATE_CRASH = [{"at": "15s", "crash": "all", "for": "2s"}]


class Stores(Lab):
    def file(self, workload, way, load=None, **keys):
        shutil.copy(HERE.parent / "wrong/models.py", self.directory)
        keys = {"duration": "30s", "faults": LATE_CRASH} | keys
        return self.write(STORE, server=None, program=f"{sys.executable} -SB server.py {workload} {way}",
                          workload=[{"test": workload, **(load or {})}], **keys)

    def failures(self, file, seeds):
        results = json.loads(self.call("run", file, "--seeds", f"1..{seeds}", "--json", code=1))["results"]
        return [{one["invariant"] for one in result["violations"]} for result in results]

    def loses(self, workload, rule, seeds=8, **keys):
        for violated in self.failures(self.file(workload, "forgets", **keys), seeds):
            self.assertRegex(" ".join(sorted(violated)), rule)
        self.call("run", self.file(workload, "right", **keys), "--seeds", f"1..{seeds}")

    def test_sample_of_losses(self):
        self.loses("lin-kv", "not-linearizable", seeds=2)

    def test_what_the_last_crash_destroys_is_missed(self):
        for workload, rule in {"lin-kv": "not-linearizable", "unique-ids": "duplicate-id", "mutex": "two-holders",
                               "txn-list-append": "^G", "txn-rw-register": "G.*realtime"}.items():
            with self.subTest(workload):
                self.loses(workload, rule)

    def test_no_write_hides_a_loss(self):
        self.loses("lin-kv", "not-linearizable", seeds=30, load={"stop": "8s"}, duration="10s",
                   faults=[{"at": "4s", "crash": "all", "for": "1s"}])

    def test_old_keys_are_read_again(self):
        self.loses("lin-kv", "not-linearizable", nodes=3, duration="60s", seeds=3,
                   faults=[{"at": "20s", "crash": "n3", "for": "10s"}])

    def test_an_old_key_that_nobody_serves_is_no_recovery(self):
        run = self.replay(self.file("lin-kv", "hides", load={"rate": "50/s", "stop": "25s"}), code=1)
        self.assertRegex(run.details, "no node has served a read of key 0")

    def test_aborts_for_good_are_no_recovery(self):
        run = self.replay(self.file("txn-list-append", "aborts", faults=None), code=1)
        self.assertRegex(run.details, 'txn" succeeded after .*"code":30')

    def test_reads_do_not_stand_in_for_transactions_that_write(self):
        for workload in "txn-list-append", "txn-rw-register":
            run = self.replay(self.file(workload, "only-reads", faults=None), code=1)
            self.assertRegex(run.details, 'no "txn" succeeded after .*`expect.settle` can raise')

    def test_followers_that_refuse_get_no_blame(self):
        self.call("run", self.file("lin-kv", "right", nodes=5, duration="60s", faults=None), "--seeds", "1..40")
        self.call("maelstrom", "test", "-w", "lin-kv", "--test-count", 10, "--bin", sys.executable, "--", "-SB",
                  "server.py", "lin-kv", "right")

    def test_a_type_that_is_declined_by_design_is_not_owed(self):
        self.call("fuzz", self.file("lin-kv", "declines", load={"rate": "50/s"}), "--runs", 5, "--no-shrink")

    def test_a_minority_that_stays_away_excuses_nothing(self):
        for gone, code in ("n1", 0), ("n3", 1):
            run = self.replay(self.file("lin-kv", "right", nodes=3, faults=[{"at": "5s", "crash": gone}]), code=code)
            self.assertEqual(status(run, "no-recovery"), "failed" if code else "held")

    def test_a_short_run_has_a_load(self):
        run = self.replay(self.file("lin-kv", "right", duration="4s", faults=None))
        self.assertEqual(status(run, "lin-kv"), "held")

    def test_a_test_without_requests_blames_nobody(self):
        file = self.file("echo", "right", load={"start": "30s"}, faults=None)
        self.assertIn("the test makes no request", self.call("run", file, code=1))
        (self.directory / "rubric.yml").write_text("[{scenario: test.yaml, points: 1}]")
        self.assertIn("tests nothing", self.call("grade", "rubric.yml", "server.py", code=2))
        self.file("echo", "right", faults=[{"at": "0s", "crash": "all"}])
        self.assertIn("tests nothing", self.call("grade", "rubric.yml", "server.py", code=2))
        node = ["--bin", sys.executable, "--", "-SB", "server.py", "echo", "right"]
        self.assertIn("seed 1: not tested", self.call("maelstrom", "test", "-w", "echo", "--rate", 0, *node, code=1))


class Sets(Lab):
    def run_of(self, code, gives_up, fault):
        return self.replay(self.write(RETRIES, server=None, program=f"python3 -S server.py 1 {gives_up}", nodes=2,
                                      duration="40s", workload=[{"test": "g-set", "stop": "20s"}], faults=[fault]),
                           code=code)

    def test_a_read_need_not_show_what_the_other_side_has_got(self):
        self.run_of(0, 9999, {"at": "15s", "isolate": "n2"})

    def test_it_must_show_what_the_other_side_had_long_before(self):
        file = self.write(RETRIES.replace('known.update(body.get("all", []))', "pass"), server=None, nodes=2,
                          program="python3 -S server.py 1 9999", duration="40s", workload=[{"test": "g-set"}],
                          faults=[{"at": "15s", "isolate": "n2"}])
        self.assertEqual(self.replay(file, code=1).violated, {"lost-add"})

    def test_final_reads_wait_for_a_fault_that_ends_late(self):
        late = {"at": "15s", "isolate": "n2", "for": "30s"}
        self.run_of(0, 9999, late)
        self.assertEqual(self.run_of(1, 5, late).violated, {"lost-add"})
