"""What is left of a node's files after each fault."""

import ast
import sys

from lab import SHIPPED, Lab

TOOLS = """
import ctypes, pathlib
libc = ctypes.CDLL(None)
def sync(name): os.fsync(os.open(name, os.O_RDONLY))
def put(name, text, flags=os.O_TRUNC): os.write(os.open(name, os.O_WRONLY | os.O_CREAT | flags), text.encode())
if time.time() > 1_700_000_001:
    print({str(one): one.read_text() for one in pathlib.Path().rglob("*") if one.is_file()})
    time.sleep(1000)
"""
POWER, CRASH = {"at": "5s", "power_off": "n1", "for": "1s"}, {"at": "5s", "crash": "n1", "for": "1s"}


def disk(fault, at="0s", **more):
    return {"at": at, "disk": {"node": "n1", "fault": fault} | more}


class Disk(Lab):
    def left(self, steps, *faults, **keys):
        run = self.simulate(TOOLS + steps, files={"a": "old"}, faults=faults, **keys)
        return ast.literal_eval(run.lines()[-1])

    def test_a_loss_of_power_keeps_only_what_was_synced(self):
        for steps, files in {
            "put('a', 'new')": {"a": "old"},
            "put('a', 'new'); sync('a'); put('a', '+', os.O_APPEND); put('a', 'N', 0)": {"a": "new"},
            "put('a', 'N', os.O_SYNC)": {"a": "Nld"},
            "os.truncate('a', 1); os.posix_fallocate(os.open('a', os.O_RDWR), 0, 99)": {"a": "old"},
            "put('b', 'new'); sync('b')": {"a": "old"},
            "put('b', 'new'); sync('.')": {"a": "old", "b": ""},
            "put('b', 'new'); os.sync()": {"a": "old", "b": "new"},
            "put('b', 'new'); sync('b'); os.rename('b', 'a')": {"a": "old"},
            "put('b', 'new'); os.rename('b', 'a'); sync('.')": {"a": ""},
            "put('b', 'new'); sync('b'); os.rename('b', '/node/a'); sync('.')": {"a": "new"},
            "put('a', 'new'); os.link('a', 'b'); os.remove('a')": {"a": "old"},
            "os.remove('a'); sync('.')": {},
            "os.renames('a', 'd/a'); sync('d'); os.rename('d', 'e'); os.system('rm -r e')": {"d/a": "old"},
            "os.system('cp a b; sync .; echo more >>a')": {"a": "old", "b": ""},
            "assert libc.fallocate(os.open('a', os.O_RDWR), 3, 0, 2) == 0": {"a": "old"},
            "put('b', 'new'); os.sendfile(os.open('a', os.O_WRONLY), os.open('b', os.O_RDONLY), 0, 3)": {"a": "old"},
            "put('b', 'new'); os.sync(); assert libc.renameat2(-100, b'a', -100, b'b', 2) == 0":
                {"a": "old", "b": "new"},
        }.items():
            with self.subTest(steps):
                self.assertEqual(self.left(steps, POWER), files)

    def test_a_crash_loses_nothing_and_syncs_nothing(self):
        self.assertEqual(self.left("put('a', 'new')", CRASH), {"a": "new"})
        self.assertEqual(self.left("put('a', 'new')", CRASH | {"at": "2s"}, POWER), {"a": "old"})
        self.assertEqual(self.left("put('a', 'new')", disk("lose_unsynced"), CRASH), {"a": "old"})

    def test_old_writes_are_durable(self):
        files = self.left("put('b', 'new'); time.sleep(5); put('a', 'new')", POWER | {"at": "32s"}, duration="40s")
        self.assertEqual(files, {"a": "old", "b": "new"})

    def test_a_sync_counts_when_it_ends(self):
        steps = "put('a', 'new'); sync('a')"
        for fault, text in ((disk("slow", latency="4s"), "new"), (disk("slow", latency="6s"), "old"),
                            (disk("hang") | {"for": "4s"}, "new"), (disk("hang"), "old")):
            self.assertEqual(self.left(steps, fault, POWER), {"a": text})

    def test_a_torn_write_ends_at_a_sector(self):
        steps = "put('a', 'x' * 1500, os.O_APPEND)"
        sizes = {len(self.left(steps, disk("torn_write"), CRASH, seed=seed)["a"]) for seed in range(1, 21)}
        self.assertEqual(sizes, {3, 512, 1024, 1503})

    def test_corrupt_and_rollback(self):
        steps = "put('b', '1'); time.sleep(3); put('b', '2'); put('c', ''); os.sync()"
        self.assertEqual(self.left(steps, disk("corrupt", "2s"), CRASH), {"a": "old"})
        self.assertEqual(self.left(steps, disk("rollback", "2s"), CRASH), {"a": "old", "b": "1"})
        self.assertEqual(self.left(steps, disk("rollback", "5500ms"), CRASH), {"a": "old"})

    def test_a_full_disk(self):
        run = self.simulate(TOOLS + "print(os.statvfs('.').f_bavail); put('a', 'x')", faults=[disk("full")], code=1)
        self.assertEqual(run.lines()[0], "0")
        self.assertIn("No space left", run.details)

    def test_writes_through_mmap_are_named(self):
        run = self.simulate("import mmap; mmap.mmap(os.open('a', os.O_RDWR), 1)", files={"a": "x"}, faults=[POWER])
        self.assertIn("n1 writes a through mmap", run.warnings)

    def test_a_program_on_stdin_has_the_same_disk(self):
        source = f"""
            sys.path.append("{SHIPPED}")
            import adapter
            adapter.NAME = "n1"
            file = open("set", "a", buffering=1)
            os.fsync(os.open(".", os.O_RDONLY))
            def handle(request):
                if request["type"] == "read":
                    return dict(value=[int(line) for line in open("set")])
                print(request["element"], file=file)
                if sys.argv[1] == "sync":
                    os.fsync(file)
                return dict()
            adapter.serve(handle)
        """
        for how, fault, violated in (("sync", POWER, set()), ("lazy", CRASH, set()), ("lazy", POWER, {"lost-add"})):
            run = self.simulate(source, server=None, program=f"{sys.executable} server.py {how}", duration="25s",
                                workload=[{"test": "g-set"}], faults=[fault], code=len(violated))
            self.assertEqual(run.violated, violated)
