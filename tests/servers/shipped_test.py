"""The scenarios in scenarios/servers, and the other commands on them."""

import json
import os
import shutil

from lab import HERE, SHIPPED, Lab


class Shipped(Lab):
    def test_each_passes_and_repeats_from_another_directory(self):
        copy = shutil.copytree(SHIPPED, self.directory / "a copy")
        for name in ("bully", "etcd", "redis-sentinel", "nats", "postgres", "bellwether", "bellwether-kv"):
            with self.subTest(name):
                files = SHIPPED / f"{name}.yaml", copy / f"{name}.yaml"
                first, second = json.loads(self.call("run", *files, "-j", 2, "--json"))["results"]
                self.assertEqual((first["digest"], first["warnings"]), (second["digest"], []))

    def test_the_lossy_leader_is_measured_although_ip_may_change_nothing(self):
        self.call("run", SHIPPED / "lossy-leader.yaml", "--store", "out", "--set", "duration=12s",
                  "--set", "faults.1.run.command=python3 steady_load.py n1 --seconds 3")
        log = next((self.directory / "out").rglob("n1.log")).read_text()
        self.assertRegex(log, r"(?s)TCP keeps its settings.*measured \d+ new epochs; \d+ of 30 events")

    def test_redis_loses_its_base_file_after_a_failed_directory_sync(self):
        file = HERE.parent / "record/redis-directory-sync.yaml"
        self.assertIn("appendonly.aof.2.base.rdb length. stat: No such file", self.replay(file, code=1).details)
        self.replay(file, "--set", "faults.2.disk.file=other")

    def test_of_the_environment_only_the_path_counts(self):
        file, bare = SHIPPED / "bellwether.yaml", {"PATH": os.environ["PATH"]}
        full = os.environ | {"TZ": "Asia/Kathmandu", "BALLAST": "0" * 100_000}
        self.assertEqual(self.replay(file, env=bare).result["digest"], self.replay(file, env=full).result["digest"])

    def test_etcd_with_serializable_reads_is_refuted(self):
        run = self.replay(SHIPPED / "etcd.yaml", "--set", "env.READS=serializable", code=1)
        self.assertEqual(run.violated, {"not-linearizable"})

    def test_postgres_without_synchronous_commit_is_refuted(self):
        self.assertIn("lost-add", self.call("run", SHIPPED / "postgres.yaml", "--set", "env.COMMIT=off", code=1))

    def test_fuzz_finds_the_lost_writes_of_sentinel(self):
        text = self.call("fuzz", SHIPPED / "redis-sentinel.yaml", "--first", "--no-shrink", "--out", "found", code=1)
        self.assertIn("lost-add", text)

    def test_a_split_brain_is_found_shrunk_and_explained(self):
        shutil.copy(SHIPPED / "bully.py", self.directory)
        (self.directory / "calm.yaml").write_text((SHIPPED / "bully.yaml").read_text().partition("faults:")[0])
        self.call("run", "calm.yaml")
        self.call("fuzz", "calm.yaml", "--first", "--out", "found", code=1)
        (found,) = (self.directory / "found").glob("*.yaml")
        self.assertIn("4 nodes, 1 fault;", found.read_text())
        self.assertIn("../bully.py", found.read_text())
        self.assertRegex(self.call("explain", found, code=1), r"(?s)leads epoch.*receives UDP.*<-- evidence")
        self.replay(found, code=1)
        self.assertIn('"COORDINATOR"', self.call("logs", "trace.jsonl", "--kinds", "recv"))

    def test_submissions_are_graded_as_servers(self):
        self.write(nodes=2, server="{program} {number}", observe={"leader": r"term (?<epoch>\d+)"})
        (self.directory / "rubric.yml").write_text("- {scenario: test.yaml, seeds: 1..2, points: 4}\n")
        (self.directory / "class").mkdir()
        for name, term in (("right", "$1"), ("wrong", "1")):
            (self.directory / "class" / name).write_text(f"#!/bin/sh\necho term {term}; sleep 100\n")
            (self.directory / "class" / name).chmod(0o755)
        self.assertRegex(self.call("grade", "rubric.yml", "class", code=1), r"right +4 +4\s+wrong +0 +0")
