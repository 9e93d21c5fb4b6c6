#!/usr/bin/env python3
"""Programs and servers under `live`. Faults wait for what the nodes print, so no test depends on the machine's speed.

usage: tests/tools/live_servers.py BELLWETHER [Quick | Slow]
"""

import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import until

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
SHIPPED = pathlib.Path(__file__).resolve().parents[2] / "scenarios"
NOBODY = {"user": 65534, "group": 65534, "extra_groups": []} if os.geteuid() == 0 else {}
GREETER = """
import socket, sys
me = socket.socket(type=socket.SOCK_DGRAM)
me.bind(("", 7000))
me.settimeout(0.02)
heard = set()
while True:
    for peer in ("n1", "n2", "n3"):
        me.sendto(b"hello", (peer, 7000))
    try:
        while True:
            heard.add(me.recvfrom(10)[1][0])
            print(socket.gethostname(), "hears", *sorted(heard))
    except TimeoutError:
        pass
"""
INTRODUCTION = ("echo I am $$ $(uname -n) "
                "$(cat /sys/class/net/eth0/address /etc/machine-id /proc/sys/kernel/random/boot_id)")


def distinct_identities(log):
    """For each word of the introduction, how many values it had."""
    starts = [line.split() for line in re.findall("I am (.*)", log)]
    return [len(set(values)) for values in zip(*starts, strict=True)]


def on_localhost(task, **scenario):
    source = pathlib.Path(__file__).with_name("localhost_peer.py").read_text()
    return {"localhost": "shared", "server": f"python3 -S peer.py {task}", "files": {"peer.py": source}, **scenario}


def processes_with(word):
    found = []
    for file in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            if word.encode() in file.read_bytes():
                found.append(file)
        except OSError:
            continue
    return found


def loop_devices_in(directory):
    listing = subprocess.getoutput("cat /sys/block/loop*/loop/backing_file")
    return [line for line in listing.splitlines() if directory.name in line]


class LiveCase(unittest.TestCase):
    def setUp(self, parent=None):
        self.here = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir=parent)))
        self.here.chmod(0o777)
        self.temporary = self.here / "tmp"
        self.temporary.mkdir()
        self.temporary.chmod(0o777)
        self.program = PROGRAM
        self.prefix = []

    def share_with_nobody(self):
        if subprocess.call(["test", "-x", self.here], **NOBODY) != 0:  # TMPDIR is private
            self.setUp("/tmp")
        self.program = shutil.copy(PROGRAM, self.here)

    def start(self, scenario, *flags, first_line="", **user):
        file = self.here / "test.yaml"
        file.write_text(first_line + json.dumps({"version": 1, "nodes": 1, "duration": "200ms", **scenario}))
        return subprocess.Popen([*self.prefix, self.program, "live", file, *flags], cwd=self.here, text=True, **user,
                                env={"PATH": "/usr/bin:/bin", "TMPDIR": self.temporary},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def live(self, scenario, *flags, code=0, **options):
        process = self.start(scenario, *flags, **options)
        output = process.communicate()[0]
        if process.returncode == 2 and "privileged" in output:
            self.skipTest(output)
        self.assertEqual(process.returncode, code, output)
        return output

    def printed(self, scenario, **options):
        self.verdict = self.live(scenario, "--store", "out", **options)
        return next((self.here / "out").rglob("run.log")).read_text()

    def run_script(self, script, **scenario):
        files = {"s.sh": f"{script}\necho done; exec sleep 1000"}
        return self.printed({"server": "sh -e s.sh", "files": files, "observe": {"ready": "done"}, **scenario})


class Quick(LiveCase):
    def test_nodes_have_their_names_and_addresses_for_an_ordinary_user(self):
        self.share_with_nobody()
        ready = "hears 10.0.0.1 10.0.0.2 10.0.0.3"
        log = self.printed({"nodes": 3, "server": "python3 g.py", "files": {"g.py": GREETER},
                            "observe": {"ready": ready}}, **NOBODY)
        self.assertIn("n2 " + ready, log)
        self.assertNotRegex(self.verdict, "digest|virtual")

    def test_an_ordinary_users_node_writes_to_private_copies(self):
        self.share_with_nobody()
        script = f"touch /var/tmp/{self.here.name} {self.here}/new && echo written; echo done; exec sleep 1000"
        log = self.printed({"server": "sh s.sh", "files": {"s.sh": script}, "observe": {"ready": "done"}}, **NOBODY)
        self.assertIn("written", log)
        self.assertFalse((self.here / "new").exists())

    def test_a_node_writes_below_usr_to_a_private_copy(self):
        self.share_with_nobody()
        storage = pathlib.Path("/usr/src", self.here.name)
        script = f"mkdir {storage} && echo 1 >{storage}/term && echo written; echo done; exec sleep 1000"
        for user in {}, NOBODY:
            self.live({"server": "sh s.sh", "files": {"s.sh": script},
                       "observe": {"ready": "written", "never": "mkdir"}}, **user)
            self.assertFalse(storage.exists())
            (self.here / "test.yaml").unlink()

    def test_a_timed_fault_during_the_start_is_not_tested(self):
        slow = {"server": "sh -c 'echo begun; sleep 0.3; echo up; sleep 99'", "observe": {"ready": "up"}}
        timed = self.live({**slow, "faults": [{"at": "100ms", "crash": "n1"}]})
        self.assertIn("not tested: faults during the start", timed)

    def test_no_packet_passes_a_partition(self):
        self.live({"nodes": 3, "server": "python3 g.py", "files": {"g.py": GREETER}, "duration": "1s",
                   "observe": {"ready": "hears 10.0.0.1 10.0.0.2 10.0.0.3"},
                   "faults": [{"at": "100ms", "isolate": "n3"}]}, "--trace", "trace.jsonl")
        records = [json.loads(line) for line in (self.here / "trace.jsonl").read_text().splitlines()]
        of_n3 = {one["kind"] for one in records if one.get("at", 0) > 100e6 and "n3" in one.values()}
        self.assertIn("drop", of_n3)
        self.assertNotIn("recv", of_n3)

    def test_a_node_changes_no_real_file_and_reaches_no_real_socket(self):
        tcp = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.enterContext(socket.create_server(str(self.here / "unix"), family=socket.AF_UNIX))
        (self.here / "kept").write_text("old")
        script = f"""
import socket, time
print("it was", open("{self.here}/kept").read())
for name in ("kept", "new"):
    try:
        print("changed", file=open("{self.here}/" + name, "w"), flush=True)
    except OSError:
        pass
print("tcp", socket.socket().connect_ex({tcp.getsockname()}) != 0)
print("unix", socket.socket(socket.AF_UNIX).connect_ex("{self.here}/unix") != 0)
print("devices", *(name for _, name in socket.if_nameindex() if name[0] in "el"), "done")
time.sleep(1000)
"""
        log = self.printed({"server": "python3 s.py", "files": {"s.py": script}, "observe": {"ready": "done"}})
        for line in ("it was old", "tcp True", "unix True", "eth0 done"):
            self.assertIn(line, log)
        self.assertEqual((self.here / "kept").read_text(), "old")
        self.assertFalse((self.here / "new").exists())

    def mount_first(self, script):
        """In a namespace of the command's own. `overlay LOWER PLACE` mounts one."""
        overlay = ("overlay() { mkdir -p $1 $2 $2.u $2.w; "
                   "mount -t overlay o -o lowerdir=$1,upperdir=$2.u,workdir=$2.w $2; }")
        self.prefix = ["unshare", "--mount", *([] if NOBODY else ["--map-root-user"]), "sh", "-ec",
                       f'{overlay}; mkdir -p m; mount -t tmpfs t m; {script}; exec "$@"', "sh"]

    def test_nodes_are_confined_if_the_temporary_directory_is_an_overlay(self):
        self.mount_first("overlay m/l m/tmp; export TMPDIR=$PWD/m/tmp")
        self.live({"server": "sh -ec 'mktemp -p /var/tmp; echo up; sleep 99'", "observe": {"ready": "up"}})
        self.check_sockets_are_hidden("plain")

    def test_sockets_are_hidden_beside_a_deep_mount_and_under_any_name(self):
        self.mount_first("mkdir a/b/c/d; mount -t tmpfs t a/b/c/d")
        self.check_sockets_are_hidden("a/b/c", "with,comma:colon")

    def check_sockets_are_hidden(self, *names):
        script = "import socket, time\n"
        for directory in (self.here / name for name in names):
            directory.mkdir(parents=True)
            (directory / "file").write_text("visible")
            self.enterContext(socket.create_server(str(directory / "unix"), family=socket.AF_UNIX))
            script += f"assert open('{directory}/file').read() == 'visible'\n"
            script += f"assert socket.socket(socket.AF_UNIX).connect_ex('{directory}/unix') != 0\n"
        script += "print('done')\ntime.sleep(1000)\n"
        self.live({"server": "python3 s.py", "files": {"s.py": script}, "observe": {"ready": "done"}})

    def test_a_directory_that_takes_no_overlay_is_left_out_or_refused(self):
        self.mount_first("overlay m/l m/one; overlay m/one m/two; touch m/two/file")  # Linux stacks no third
        self.assertRegex(self.live({"server": "sleep 9"}), r"m/two\s+as\s+empty")
        self.assertIn("cannot be confined", self.live({"server": f"tail -f {self.here}/m/two/file"}, code=2))

    def test_only_a_nodes_processes_are_writable_in_proc(self):
        log = self.run_script("printf worker > /proc/$$/task/$$/comm; echo named $(cat /proc/$$/comm)\n"
                              "echo writable: $(find /proc/1/ /proc/[a-z]* -type f -writable 2>/dev/null).")
        self.assertIn("named worker", log)
        self.assertIn("writable: .", log)

    def test_files_in_etc_may_be_links_or_missing(self):
        self.mount_first("mount -t tmpfs t /etc; ln -s $PWD/target /etc/hosts")
        self.assertIn("10.0.0.1 n1 node", self.run_script("echo $(getent hosts n1) $(id -un)"))
        self.assertFalse((self.here / "target").exists())

    def test_without_a_loop_device_the_loss_of_writes_is_not_tested(self):
        if NOBODY:
            self.mount_first("mkdir -p m/dev/pts; mount --bind /dev/pts m/dev/pts; "
                             "find /dev -maxdepth 1 -type c,l -exec cp -a -t m/dev {} +; mount --rbind m/dev /dev")
        output = self.live({"server": "sleep 9", "faults": [{"at": "50ms", "power_off": "n1"}]})
        self.assertIn("not tested: the loss of unsynced writes", output)

    def test_a_prompt_is_a_line_and_a_slow_line_stays_whole(self):
        answer = {"when": {"log": "your id"}, "input": {"node": "n1", "line": "7"}}
        log = self.run_script("printf 'your id? '; read id; printf 'got '; sleep 0.2; echo $id", faults=[answer])
        self.assertIn("got 7", log)

    def test_nodes_have_identities_of_their_own(self):
        log = self.run_script(INTRODUCTION, nodes=2)
        self.assertEqual(distinct_identities(log), [2, 2, 2, 2, 2], log)
        self.assertIn("n2 02:02:0a:00:00:02", log)

    def test_nodes_share_a_localhost_for_an_ordinary_user(self):
        self.share_with_nobody()
        log = self.printed(on_localhost("meet", nodes=2, observe={"ready": "met all"}), **NOBODY)
        self.assertEqual(log.count("met all"), 2, log)

    def test_two_leaders_count_before_the_nodes_are_ready(self):
        server = "sh -c 'echo I lead; sleep 2; echo I follow; echo up; sleep 99'"
        observe = {"ready": "up", "leader": "I lead", "follower": "I follow", "handover": "300ms"}
        self.assertIn("both lead", self.live({"nodes": 2, "server": server, "observe": observe}, code=1))

    def test_nothing_survives_the_command(self):
        self.live({"server": "sleep 9"})
        mark = f"1000.{os.getpid()}"
        for ending in (signal.SIGINT, signal.SIGKILL):
            process = self.start({"nodes": 2, "duration": "100s", "server": "sh s.sh",
                                  "files": {"s.sh": f"setsid sleep {mark} & exec sleep {mark}"},
                                  "faults": [{"at": "90s", "power_off": "n1"}]})
            until(lambda: len(processes_with(mark)) == 4, 60)
            self.assertNotIn(self.here.name, pathlib.Path("/proc/self/mounts").read_text())
            process.send_signal(ending)
            process.communicate()
            until(lambda: not (processes_with(mark) or processes_with(self.here.name)
                               or loop_devices_in(self.here) or any(self.temporary.iterdir())), 60)

    def test_a_power_loss_takes_what_was_not_synced_or_is_not_tested(self):
        script = "test -e a || { echo synced > a; sync a .; echo unsynced > b; }; echo done; exec sleep 1000"
        output = self.live({"server": "sh s.sh", "files": {"s.sh": script}, "observe": {"ready": "done"},
                            "faults": [{"at": "50ms", "power_off": "n1"}],
                            "expect": {"command": "sh -c 'echo found $(cat n1/[ab]).; exit 1'"}}, code=1)
        untested = "not tested: the loss of unsynced writes" in output
        self.assertIn("found synced unsynced." if untested else "found synced.", output)

    def test_what_cannot_be_played_is_named_and_alone_it_is_refused(self):
        clock = {"at": "50ms", "clock": {"node": "n1", "step": "1h"}}
        pause = {"at": "50ms", "pause": "n1", "for": "50ms"}
        self.assertIn("not tested: the fault clock", self.live({"server": "sleep 9", "faults": [clock, pause]}))
        self.assertIn("would test no fault", self.live({"server": "sleep 9", "faults": [clock]}, code=2))

    def test_a_finding_is_counted_over_seeds(self):
        scenario = {"server": "sh -c 'echo BAD; echo up; sleep 9'", "observe": {"never": "BAD", "ready": "up"}}
        output = self.live(scenario, "--seeds", "1..2", code=1, first_line="# Fails by never: BAD\n")
        self.assertIn("never recurred in 2 of 2 runs", output)
        self.assertIn("refutes nothing", output)

    def test_a_stdin_program_is_judged(self):
        output = self.live({"nodes": 2, "duration": "3s", "program": f"python3 {SHIPPED}/programs/broadcast_once.py",
                            "workload": [{"test": "broadcast", "rate": "50/s", "start": "100ms", "stop": "600ms"}],
                            "network": {"loss": "100%"}}, code=1)
        self.assertIn("lost-broadcast", output)


class Slow(LiveCase):
    """The scenario's time does not wait for the nodes after a fault, so each step gets seconds."""

    def test_process_ids_go_on_and_only_a_power_loss_changes_the_boot_id(self):
        faults = [{"at": "1s", "crash": "n1", "for": "10ms"}, {"at": "1s", "power_off": "n2", "for": "10ms"}]
        log = self.run_script(INTRODUCTION, nodes=2, duration="6s", faults=faults)
        self.assertEqual(distinct_identities(log), [4, 2, 2, 2, 3], log)

    def test_faults_strike_on_a_shared_localhost(self):
        faults = [{"at": "1s", "crash": "n2", "for": "10s"}, {"at": "1s", "power_off": "n3", "for": "10s"},
                  {"at": "1s", "isolate": "n4", "for": "10s"}]
        for at, expected in (("2s", "n1 refused silent silent"), ("16s", "n1 n2 n3 n4")):
            for protocol in ("tcp", "udp"):
                command = f"python3 -S peer.py {protocol}"
                faults.append({"at": at, "run": {"node": "n1", "command": command, "prints": expected}})
        scenario = on_localhost("serve", nodes=4, duration="21s", network={"loss": "0%"}, observe={"ready": "up"})
        self.live({**scenario, "faults": faults}, "--trace", "trace.jsonl")
        trace = (self.here / "trace.jsonl").read_text()
        self.assertRegex(trace, '"drop".*127.0.0.1:7004')
        self.assertRegex(trace, '"recv".*127.0.0.1:7004')
        self.assertNotIn("127.0.0.1:7001", trace)
        subprocess.run([PROGRAM, "run", self.here / "test.yaml"], check=True, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    unittest.main(verbosity=2)  # names what is skipped, for tests/runner/summary
