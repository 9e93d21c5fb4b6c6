"""Scenarios written with the habits of other tools."""

import re

from desk import SCENARIOS, Desk, DeskWithPrograms

BASE = {"version": "1", "duration": "8s", "nodes": "3", "workload": "[{submit: 20/s, start: 1s, stop: 5s}]"}
# A key, a short or foreign form of its value, and the form that means the same.
SAME = [
    ("nodes", "[a, b]", "[{name: a}, {name: b}]"),
    ("duration", "1m30s", "90s"),
    ("duration", "9 seconds", "9s"),
    ("seed", "0x1F", "31"),
    ("faults", "", "[]"),
    ("expect", "", "{}"),
    ("network", "{default: {bandwidth: 1Mbps, latency: 500µs}}", "{default: {bandwidth: 1Mbit, latency: 500us}}"),
    ("faults", "[{at: +2s, until: 3s, isolate: n1}]", "[{at: 2s, for: 1s, isolate: n1}]"),
    ("faults", "[{at: 2s, partition: halves, for: 1s}]", "[{at: 2s, partition: {shape: halves}, for: 1s}]"),
    ("faults", "[{at: 2s, partition: n1 | n2 n3, for: 1s}]", "[{at: 2s, partition: [[n1], [n2, n3]], for: 1s}]"),
    ("faults", "[{at: 2s, link: {loss: 30%}, for: 1s}]", "[{at: 2s, link: {from: all, to: all, loss: 30%}, for: 1s}]"),
]
# A key, a wrong value, and the advice.
ADVICE = [
    ("network", "{default: {loss: 0.3}}", "write 30%"),
    ("network", "{default: {latency: 10..50ms}}", "write 10ms..50ms"),
    ("network", "{default: {delay: 5ms}}", "use 'latency'"),
    ("faults", "[{at: 1s, isolate: n1}, {at: +2s, heal: all}]", "counts from the start"),
    ("faults", "[{at: 1s, kill: n1}]", "use 'crash'"),
    ("faults", "[{at: 1s, latency: 50ms}]", "use 'link'"),
    ("faults", "[{at: 1s, crash: n1, duration: 1s}]", "use 'for'"),
]


class Written(Desk):
    def scenario(self, **keys):
        return self.save("story.yaml", "".join(f"{key}: {value}\n" for key, value in (BASE | keys).items()))

    def test_forms_with_one_meaning_run_alike(self):
        for key, short, long in SAME:
            with self.subTest(short):
                self.assertEqual(*(self.result(self.scenario(**{key: form}))["digest"] for form in (short, long)))

    def test_advice_keeps_the_meaning(self):
        for key, value, advice in ADVICE:
            with self.subTest(value):
                self.assertIn(advice, self.call("validate", self.scenario(**{key: value}), code=2))

    def test_a_partition_that_cuts_all_links_gets_a_warning(self):
        output = self.call("validate", self.scenario(faults="[{at: 1s, partition: [leader]}]"))
        self.assertIn("cuts all links", output + self.stderr)

    def test_the_examples_of_faults_in_the_reference_are_valid(self):
        section = self.call("schema", "--reference").split("Faults by example")[1].split("\n#")[0]
        examples = re.findall(r"\{(?:at|every|when):.*\}", section)
        self.assertGreater(len(examples), 10)
        for example in examples:
            with self.subTest(example):
                server = {"server": "sleep 100", "removal": "'true'", "workload": "[]"}
                keys = server if re.search("power_off|disk|remove", example) else {}
                self.call("validate", self.scenario(nodes=5, duration="60s", faults=f"[{example}]", **keys))


class Verdicts(DeskWithPrograms):
    def test_a_load_without_a_stop_covers_a_late_fault(self):
        self.save("late.yaml", "version: 1\nduration: 30s\nnodes: 3\nnetwork: {default: {loss: 0%}}\n"
                  "workload: [{test: broadcast, rate: 10/s}]\nfaults: [{at: 16s, isolate: n1, for: 5s}]\n")
        self.call("run", "late.yaml", "--program", SCENARIOS / "programs/broadcast_once.py", code=1)

    def test_a_violation_has_the_time_of_the_wrong_answer(self):
        faults = ", ".join(f"{{at: {5 + 6 * i}s, isolate: n{i + 1}, for: 5s}}" for i in range(3))
        self.save("stale.yaml", "version: 1\nduration: 40s\nnodes: 3\n"
                  f"workload: [{{test: lin-kv, rate: 20/s, concurrency: 6}}]\nfaults: [{faults}]\n")
        result = self.result("stale.yaml", "--program", SCENARIOS / "programs/stale_reads.py", code=1)
        self.assertEqual(result["violations"][0]["invariant"], "not-linearizable")
        self.assertLess(result["violations"][0]["at"], 25e9)
