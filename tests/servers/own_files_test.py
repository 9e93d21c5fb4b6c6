"""Whatever a program or server writes, anywhere, is on the disk of its node."""

import os
import pathlib
import sys
import textwrap

from lab import Lab

# It calls `start` before its first line on stdout, and `later` at its first request.
PROGRAM = """import json, os, shutil, socket, subprocess, sys, time
HERE = os.path.dirname(os.path.abspath(__file__))
def say(*words): print(*words, file=sys.stderr)
def write(path, text, mode="w"):
    with open(path, mode) as file: file.write(text)
def read(path): return open(path).read() if os.path.exists(path) else None
def start(): pass
def later(name): pass
{source}
start()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "echo":
        later(message["dest"])
        later = lambda name: None
    answer = {{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}}
    print(json.dumps({{"src": message["dest"], "dest": message["src"], "body": answer}}), flush=True)
"""
CRASH = [{"at": "1s", "crash": "n1", "for": "100ms"}]
POWER_OFF = [{"at": "1s", "power_off": "n1", "for": "100ms"}]


class OwnFiles(Lab):
    def program(self, source, *flags, **keys):
        """Runs it, and checks that the real files below `home` stay as they are."""
        home = self.real("node.py", PROGRAM.format(source=textwrap.dedent(source))).parent
        keys = {"server": None, "program": f"{sys.executable} -S home/node.py", "duration": "3s",
                "workload": [{"test": "echo", "rate": "20/s", "stop": "2s"}]} | keys
        before = {one: one.lstat().st_ctime_ns for one in [home, *home.rglob("*")]}
        run = self.replay(self.write(**keys), *flags)
        self.assertEqual({one: one.lstat().st_ctime_ns for one in [home, *home.rglob("*")]}, before)
        return run

    def real(self, name, text):
        file = self.directory / "home" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def test_no_place_is_shared_by_nodes_or_runs(self):
        name = f"bellwether-test-{os.getpid()}"
        places = ["HERE", "'..'", "'../..'", "'/tmp'", "'/dev/shm'", "'/'", "'/proc/self/root' + HERE + '/sub'",
                  "'/dev/fd/%d' % os.open(HERE + '/sub/sub', os.O_RDONLY)"]
        self.real("sub/sub/file", "")
        source = f"""
            def later(name):
                for number, place in enumerate([{", ".join(places)}]):
                    write(f"{{place}}/{name}-{{number}}", name, "a")
                    say(read(f"{{place}}/{name}-{{number}}"))
        """
        for faults in None, None, POWER_OFF:
            run = self.program(source, nodes=3, faults=faults)
            self.assertEqual(run.lines("n2") + run.lines("n3"), ["n2"] * len(places) + ["n3"] * len(places))
        for place in "/tmp", "/dev/shm", "/":
            self.assertEqual(list(pathlib.Path(place).glob(name + "*")), [])

    def test_a_killed_program_leaves_no_shared_memory_to_its_next_run_and_that_of_others_stays(self):
        name = f"/bellwether_test{os.getpid()}"
        others = pathlib.Path(f"/dev/shm{name}others")
        others.touch()
        self.addCleanup(others.unlink)
        for _ in range(2):
            run = self.program(f"""
                import ctypes
                c, new = ctypes.CDLL(None), os.O_CREAT | os.O_EXCL
                say(c.sem_open(b"{name}s", new, 0o600, 1) != 0, c.shm_open(b"{name}", new | os.O_RDWR, 0o600) >= 0,
                    c.shm_open(b"{name}others", os.O_RDWR, 0) >= 0)
            """)
            self.assertEqual(run.lines(), ["True True True"])
        self.assertEqual(list(pathlib.Path("/dev/shm").glob(f"*{name[1:]}*")), [others])

    def test_the_directories_of_other_nodes_are_missing(self):
        run = self.program("""
            def start(): write("mine", "x")
            def later(name): say(os.listdir(".."), [read(f"../{number}/mine") for number in (1, 2)])
        """, nodes=2)
        self.assertEqual(run.lines("n1") + run.lines("n2"), ["['1'] ['x', None]", "['2'] [None, 'x']"])

    def test_files_survive_a_crash_and_only_synced_ones_a_power_loss(self):
        source = """
            def start():
                say(read(HERE + "/synced"), read(HERE + "/unsynced"), read(HERE + "/old"), read("../above"))
                write(HERE + "/synced", "s")
                for path in HERE + "/synced", HERE: os.fsync(os.open(path, os.O_RDONLY))
                write(HERE + "/unsynced", "u"), write(HERE + "/old", "+", "a"), write("../above", "a")
        """
        self.real("old", "old")
        self.assertEqual(self.program(source, faults=CRASH).lines(), ["None None old None", "s u old+ a"])
        run = self.program(source, "--twice", faults=POWER_OFF)
        self.assertEqual(run.lines(), ["None None old None", "s None old None"])
        for fault, found in ("corrupt", "None None old None"), ("rollback", "s u old+ a"):
            faults = [{"at": "500ms", "disk": {"node": "n1", "fault": fault}}, *CRASH]
            self.assertEqual(self.program(source, faults=faults).lines()[1], found)

    def test_a_process_finds_what_another_has_written_while_it_slept(self):
        run = self.program("""
            def start():
                if os.fork() == 0: time.sleep(0.001), write(HERE + "/note", "seen"), time.sleep(99)
                time.sleep(0.002)
                say(read(HERE + "/note"))
        """)
        self.assertEqual(run.lines(), ["seen"])

    def test_each_kind_of_change_is_private(self):
        for name in "abcdef":
            self.real(name, "real")
        run = self.program("""
            def start():
                os.chdir(HERE)
                os.close(os.open("a", os.O_RDONLY | os.O_TRUNC))
                os.rename("b", "moved"), os.link("c", "second"), write("second", "linked")
                os.chmod("d", 0o600), os.utime("d", (1, 1)), os.chown("e", os.getuid(), -1), os.remove("f")
                write("/proc/self/fd/%d" % os.open("e", os.O_RDONLY), "reopened")
                os.mkdir("new"), os.chdir("new"), os.symlink("../moved", "link")
                write("script", '#!/bin/sh\\necho ran $0 >&2\\n'), os.chmod("script", 0o755)
                subprocess.run([HERE + "/new/script"])
                say(os.getcwd() == HERE + "/new", sorted(os.listdir("..")), os.stat("../d").st_mtime)
                say([read("../" + name) for name in "abce"], read("link"))
                write("/dev/stderr", "logged\\n"), write("/dev/null", "lost")
        """)
        self.assertEqual(run.lines(), [f"ran {self.directory}/home/new/script",
                                       "True ['a', 'c', 'd', 'e', 'moved', 'new', 'node.py', 'second'] 1.0",
                                       "['', None, 'linked', 'reopened'] real", "logged"])

    def test_a_socket_with_a_path_belongs_to_its_node(self):
        run = self.program("""
            def later(name):
                server, client = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in "ab")
                server.bind(HERE + "/s")
                client.sendto(b"1", HERE + "/s"), client.sendmsg([b"2"], [], 0, HERE + "/s")
                client.connect(server.getsockname()), client.send(b"3")
                say(b"".join(server.recv(1) for _ in "123").decode())
        """, nodes=2)
        self.assertEqual(run.lines("n1") + run.lines("n2"), ["123", "123"])

    def test_a_listing_goes_on_when_its_directory_changes(self):
        for number in range(1500):
            self.real(f"many/file-with-a-long-name-{number}", "")
        run = self.program("""
            def start():
                names = [os.remove(entry) or entry.name for entry in os.scandir(HERE + "/many")]
                say(len(names), len(set(names)), os.listdir(HERE + "/many"))
        """)
        self.assertEqual(run.lines(), ["1500 1500 []"])

    def test_a_real_directory_can_be_removed_renamed_and_changed(self):
        source = f"""
            import errno, shutil
            def start():
                os.chdir("{self.directory}/home")
                found = [os.path.exists("gone/sub/log"), os.path.exists("moved/log")]
                for refused in os.rmdir, os.unlink:
                    try: refused("kept")
                    except OSError as error: found.append(errno.errorcode[error.errno])
                inside = os.open("gone/sub", os.O_RDONLY)
                shutil.rmtree("gone"), os.rename("moved", "there"), os.chmod("kept", 0o700)
                try: os.open("new", os.O_CREAT, dir_fd=inside)
                except FileNotFoundError: os.mkdir("gone")
                print(*found, os.listdir("gone"), os.path.exists("moved"), open("there/log").read(),
                      oct(os.stat("kept").st_mode), open("kept/log").read(), file=sys.stderr)
        """
        for name in "gone/sub/log", "moved/log", "kept/log":
            self.real(name, "old")
        expected = ["True True ENOTEMPTY EISDIR [] False old 0o40700 old"] * 2
        self.assertEqual(self.program(source, faults=POWER_OFF).lines(), expected)
        self.assertEqual(self.simulate(source + "    start()", faults=POWER_OFF).lines(), expected)
        self.assertEqual(len(list((self.directory / "home").rglob("log"))), 3)

    def test_a_directory_that_is_too_large_to_copy_is_named(self):
        for number in range(1001):
            self.real(f"many/{number}", "")
        run = self.program("""
            try: os.rename(HERE + "/many", HERE + "/other")
            except OSError as error: say(error.strerror)
        """)
        self.assertEqual(run.lines(), ["Read-only file system"])
        self.assertIn(f"cannot rename the real directory {self.directory}/home/many", run.warnings)

    def test_the_output_says_where_a_log_went_and_the_store_has_it(self):
        run = self.program("def later(name): write(f'{HERE}/{name}.log', name)", "--store", "out", nodes=3)
        self.assertEqual(run.warnings.count(f"writes in {self.directory}/home, "), 1)
        self.assertIn("--store", run.warnings)
        self.assertNotIn("starts with", run.warnings)
        kept = self.directory / f"out/latest/outside/n2{self.directory}/home/n2.log"
        self.assertEqual(kept.read_text(), "n2")
        self.assertEqual(self.call("run", "test.yaml", "--seeds", "1..3").count("writes in"), 1)
        self.assertEqual(self.program("def later(name): write('log', name)").warnings, "")
        self.real("logs/old", "")
        run = self.program("write('/tmp/scratch', ''), shutil.rmtree(HERE + '/logs'), os.mkdir(HERE + '/logs')")
        self.assertIn(f"writes in {self.directory}/home, ", run.warnings)
        self.assertIn(f"writes in {self.directory}, ", self.simulate("open(__file__ + '.log', 'w')").warnings)
        self.assertEqual(self.simulate("open('/var/log/own.log', 'w')").warnings, "")

    def test_the_output_names_a_real_file_with_which_a_node_starts(self):
        state = self.real("state", "old")
        for change in "write(state, 'x', 'a')", "write(state, read(state))", "write('a', ''), os.rename('a', state)":
            run = self.program(f"state = '{state}'\n{change}")
            self.assertIn(f"starts with the contents of the real file {state},", run.warnings)
        self.assertIn(f"the real file {state},", self.simulate(f"open('{state}', 'a')").warnings)
