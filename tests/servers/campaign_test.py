"""Progress, removals and lost disks, and the campaign against the real node."""

import json
import sys

from lab import SHIPPED, Lab

OPERATED = SHIPPED / "operated.yaml"
# Refuses requests between two seconds of the run. It acknowledges events, and delivers none.
ADAPTER = """
import json, os, socket, sys, time
name, begin, end = socket.gethostname(), *map(float, sys.argv[1:])
def send(to, body): print(json.dumps({"src": name, "dest": to, "body": body}), flush=True)
for message in map(json.loads, sys.stdin):
    body = message["body"]
    answer = {"type": body["type"] + "_ok"} | ({"echo": body["echo"]} if "echo" in body else {})
    if name == "n1" and body["type"] != "init" and begin <= time.time() - 1_700_000_000 < end:
        answer = {"type": "error", "code": 11}
    send(message["src"], answer | {"in_reply_to": body["msg_id"]})
"""


class Campaign(Lab):
    def outage(self, begin, end, faults, test="echo", **expect):
        (self.directory / "adapter.py").write_text(ADAPTER)
        return self.write(nodes=3, duration="40s", program=f"{sys.executable} -S adapter.py {begin} {end}",
                          workload=[{"test": test, "rate": "10/s", "stop": "38s"}], faults=faults, expect=expect)

    def test_an_outage_counts_only_while_a_majority_is_at_hand(self):
        def judge(faults, code):
            file = self.outage(10, 22, faults, available_within="8s", tolerated=["not-available"])
            return self.call("run", file, code=code)

        self.assertRegex(judge([], 1), r"n1 served no request for 11\.\d+ s, from 10\.")
        judge([{"at": "9s", "isolate": "n1", "for": "6s"}], 0)
        judge([{"at": "9s", "isolate": "n1", "for": "2s"}], 1)
        judge([{"at": "9s", "isolate": "n2", "for": "20s"}], 1)
        judge([{"at": "9s", "crash": ["n2", "n3"], "for": "20s"}], 0)

    def test_disks_that_are_lost_one_after_another_excuse_nothing(self):
        faults = [fault | {"at": at} for node, at in (("n1", "2s"), ("n2", "8s"))
                  for fault in ({"disk": {"node": node, "fault": "corrupt"}}, {"crash": node, "for": "1s"})]
        run = self.replay(self.outage(0, 0, faults, test="total-order", settle="15s"), code=1)
        self.assertIn("durability", run.violated)

    def test_a_removal_runs_once_at_another_node(self):
        run = self.simulate(nodes=3, removal="sh -c 'echo out with {name}'", faults=[{"at": "1s", "remove": "n1"}])
        self.assertEqual([run.lines(node) for node in ("n1", "n2", "n3")], [[], ["out with n1"], []])

    def remove_during_recovery(self, bandwidth):
        """n1 copies 3 MB over a thin link while n2 is to go. Returns the output at n3."""
        def at_leader(time, command, **keys):
            return {"at": time, "run": {"node": "n3", "command": f"sh -c '{command} --insecure --to n3:8888'", **keys}}

        node = "{bellwether} node --insecure --data data --expect 3 --id {number} --host {address}"
        faults = [at_leader("6s", "yes $(printf %020000d 0) | head -n 150 | {bellwether} submit >/dev/null"),
                  {"at": "22s", "disk": {"node": "n1", "fault": "corrupt"}}, {"at": "22s", "crash": "n1", "for": "1s"},
                  {"at": "22s", "link": {"from": "all", "to": "n1", "bandwidth": bandwidth}},
                  at_leader("25s", "{bellwether} remove n2"),
                  at_leader("60s", "echo later | {bellwether} submit --json --timeout 5s", prints="seq")]
        return "\n".join(self.simulate(nodes=3, duration="70s", server=node + " --seed {others:{address}:8888}",
                                       faults=faults, expect={"tolerated": ["server-ended"]}).lines("n3"))

    def test_a_removal_waits_for_a_recovery_or_says_why_not(self):
        self.assertIn("n2 has no vote any more", self.remove_during_recovery("2Mbit"))
        self.assertIn("by themselves: n1 recovers its state", self.remove_during_recovery("800kbit"))

    def test_the_supervisor_restarts_a_node_only_after_its_removal(self):
        def supervised(words, exit_code, code):
            return self.simulate(f"print({words!r}, file=sys.stderr); time.sleep(3); sys.exit({exit_code})", code=code,
                                 server=f"sh '{SHIPPED}/supervise.sh' {sys.executable} -S server.py")

        removed = "n1 was removed from the group and stops"
        self.assertEqual(supervised(removed, 1, code=0).lines().count(removed), 3)
        for words, exit_code in ("n1 cannot go on", 1), (removed, 11):
            self.assertEqual(supervised(words, exit_code, code=1).violated, {"server-ended"})

    def test_the_history_survives_a_power_failure_of_all_members(self):
        self.call("run", OPERATED, "--set", "duration=30s", "--set", "workload.0.rate=30/s",
                  "--set", "workload.0.stop=18s", "--set", "faults=[{at: 13s, power_off: all, for: 1s}]")

    def log_after_power_failure(self, fault):
        run = self.replay(OPERATED, "--set", "duration=30s", "--set", "workload.0.rate=10/s", "--set",
                          "workload.0.stop=18s", "--set", f"faults=[{fault}, {{at: 15s, power_off: n1, for: 1s}}]")
        return "".join(run.lines())

    def test_a_member_gets_its_damaged_history_again(self):
        log = self.log_after_power_failure("{at: 11s, disk: {node: n1, fault: flip_bit, file: data/history/1-*}}")
        self.assertIn("is damaged; its events are copied again", log)

    def test_a_failed_sync_damages_no_history(self):
        log = self.log_after_power_failure("{at: 5s, disk: {node: n1, fault: io_error, file: data/history}, for: 7s}")
        self.assertIn("history/1-30: cannot be synced", log)
        self.assertNotIn("is damaged", log)

    def test_a_joiner_whose_clock_is_behind_recovers_from_each_lost_disk(self):
        lost = "{{at: {0}s, disk: {{node: n3, fault: corrupt}}}}, {{at: {0}s, power_off: n3, for: 3s}}".format
        faults = f"faults=[{lost(8)}, {lost(20)}, {{at: 23036ms, power_off: n3, for: 1s}}]"
        self.call("run", OPERATED, "--set", "duration=40s", "--set", "workload.0.stop=37s", "--set", faults,
                  "--store", "store")
        self.assertNotIn("gone back in time", (self.directory / "store/latest/node-logs/n3.log").read_text())

    def test_the_real_node_survives_its_operators(self):
        self.call("run", OPERATED)
        for shard in ("1/2", "2/2"):
            self.call("fuzz", OPERATED, "--shuffle", "--runs", 6, "--shard", shard, "--no-shrink", "--out", "shards")
        merged = json.loads(self.call("fuzz", "--merge", "shards", "--json"))
        self.assertEqual((merged["runs"], merged["warnings"]), (6, []))
