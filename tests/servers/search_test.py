"""`fuzz` strikes servers at the moments that matter, and only with the faults that are allowed."""
import json

from lab import SHIPPED, Lab

STORE = """
    from adapter import serve
    BUG = os.environ["BUG"]
    assert os.path.getsize("index") if os.path.exists("index") else True
    log = os.open("log", os.O_CREAT | os.O_RDWR | os.O_APPEND)
    items = [int(word) for word in os.pread(log, 99999, 0).split()]
    os.sync()

    def write_index(in_place):
        with open("index" if in_place else "new", "w") as file:
            file.write("header"), file.flush(), os.fsync(file)
        in_place or os.rename("new", "index")

    def handle(request):
        if request["type"] == "read":
            return {"value": items}
        os.write(log, b"%d " % request["element"])
        BUG == "answers" or os.fsync(log)
        items.append(request["element"])
        len(items) % 8 or write_index(BUG == "calls")
        return {}

    items and write_index(BUG == "recovery")
    serve(handle, poll=lambda: os.fsync(log))
    """


class Search(Lab):
    def search(self, bug, *flags, code):
        file = self.write(STORE, server="sleep 999", program="python3 -S server.py", disk={"latency": "100us"},
                          env={"BUG": bug, "PYTHONPATH": str(SHIPPED)}, workload=[{"test": "g-set", "stop": "8s"}],
                          faults=[{"at": "4s", "power_off": "n1", "for": "1s"}])
        return json.loads(self.call("fuzz", file, "--runs", 30, "--no-shrink", "--json", *flags, code=code))

    def test_narrow_moments_are_found_and_the_right_twin_passes(self):
        for bug, rule, *flags in [("answers", "lost-add"), ("calls", "program-ended"),
                                  ("recovery", "program-ended", "--faults", "crash")]:  # a power loss undoes that one
            with self.subTest(bug):
                failure, = self.search(bug, *flags, code=1)["failures"]
                self.assertEqual(failure["signature"], rule)
                self.call("run", failure["first"][0]["file"], "--set", "env.BUG=none")
        self.search("none", code=0)

    def test_only_allowed_kinds_are_drawn(self):
        report = self.search("answers", "--faults", "crash", code=0)
        self.assertEqual(set(report["faults"]) - {"rolling_restart"}, {"crash", "calm"})
        self.assertRegex(" ".join(report["warnings"]), "left out: .*power_off.* --faults")
        self.assertIn("did you mean 'crash'", self.call("fuzz", "test.yaml", "--faults", "crahs", code=2))

    def test_kinds_that_cannot_strike_are_refused(self):
        file = self.write("", server="sleep 999")
        for kinds, why in ("slow,hang", "synced no file"), ("loss", "no links"), ("torn_write", "only at a restart"):
            self.assertIn(why, self.call("fuzz", file, "--faults", kinds, code=2))
        self.call("fuzz", file, "--faults", "slow,pause", "--runs", 2)

    def test_flags_allow_more_kinds_than_the_file(self):
        file = self.write("", server="sleep 999")
        self.assertIn("crash", json.loads(self.call("fuzz", file, "--crashes", "--runs", 20, "--json"))["faults"])
        self.assertIn("without --shuffle", self.call("fuzz", SHIPPED.parent / "chain.yaml", "--crashes", code=2))

    def test_no_run_is_idle_with_only_disk_errors(self):
        file = self.write("while True: os.system('date >file'), time.sleep(1)")
        report = json.loads(self.call("fuzz", file, "--faults", "full", "--runs", 10, "--json"))
        self.assertGreaterEqual(report["faults"]["disk full"], 6)

    def test_damage_that_can_prove_nothing_is_pointed_out(self):
        report = self.call("fuzz", self.write("", server="sleep 999"), "--faults", "flip_bit", "--runs", 1)
        self.assertIn("show at a restart", report)
        self.assertIn("the only copy", report)

    def test_a_full_disk_in_the_setup_is_no_error_of_the_file(self):
        run = self.simulate(server="sleep 999", setup=["sh -ec 'sleep 2; echo a >a'"], code=1,
                            faults=[{"at": "1s", "disk": {"node": "n1", "fault": "full"}}])
        self.assertIn("setup-failed", run.violated)

    def test_more_time_excuses_a_slow_recovery_but_no_loss(self):
        source = """
            from adapter import serve
            items, whole_at = [], time.time() + int(os.environ["LATE"])
            def handle(request):
                if request["type"] == "read":
                    return {"value": items if time.time() > whole_at else []}
                return items.append(request["element"]) or {}
            serve(handle)
            """
        file = self.write(source, server="sleep 999", program="python3 -S server.py",
                          env={"LATE": "60", "PYTHONPATH": str(SHIPPED)}, workload=[{"test": "g-set", "stop": "8s"}])
        search = ["fuzz", file, "--faults", "pause", "--runs", 1, "--keep", 2, "--no-shrink"]
        self.assertRegex(self.call(*search, code=1), "(?s)lost-add: 1 run\n    as written.*slow recovery")
        self.assertIn("lost-add: 2 runs", self.call(*search, "--set", "env.LATE=999", code=1))

    def test_no_fault_of_the_file_is_moved_into_the_setup(self):
        setup = "sh -ec 'for i in 1 2 3 4 5 6 7 8 9; do sleep 1; echo $i >$i; done'"
        file = self.write("", server="sleep 999", setup=[setup], duration="30s",
                          faults=[{"at": "9.5s", "disk": {"node": "n1", "fault": "full"}, "for": "5s"}])
        self.assertEqual(json.loads(self.call("fuzz", file, "--runs", 150, "--json"))["failures"], [])

    def test_a_tolerated_missed_fault_hides_nothing_else(self):
        faults, tolerant = [{"when": {"log": "absent"}, "crash": "n1"}], {"tolerated": ["missed-fault"]}
        self.assertIn("✗ faults", self.call("run", self.write("", server="sleep 999", faults=faults), code=1))
        self.call("run", self.write("", server="sleep 999", faults=faults, expect=tolerant))
        file = self.write("", server="sleep 1", faults=faults, expect=tolerant)
        self.assertIn("✗ server-ended", self.call("run", file, code=1))
