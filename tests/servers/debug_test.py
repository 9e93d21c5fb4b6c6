"""`debug` shows the source line of a planted hang and crash in each language, to an ordinary user."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

from lab import BELLWETHER, Lab

C = """#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
int ticks, *nowhere;
void* work(void* unused) {
  for (; ticks < 3; ++ticks) sleep(1);
  puts("late");  // print
  if (*getenv("BUG") == 'c') *nowhere = 1;  // crash
  pthread_mutex_lock(&lock);  // hang
}
int main() {
  pthread_t worker;
  pthread_mutex_lock(&lock);
  pthread_create(&worker, 0, work, 0);
  pthread_join(worker, 0);
}
"""
PYTHON = """import os, threading, time
def work(lock):
    lock.acquire(), lock.acquire()  # hang
threading.Thread(target=work, args=[threading.Lock()], daemon=True).start()
time.sleep(3)
print("late")  # print
if os.environ["BUG"] == "crash":
    {}["term"]  # crash
time.sleep(99)
"""
GO = """package main
import ("os"; "time")
func work(votes map[int]int) {
  time.Sleep(3 * time.Second)
  os.Stdout.WriteString("late\\n")  // print
  if os.Getenv("BUG") == "crash" { votes[1] = 1 }  // crash
  <-make(chan int)  // hang
}
func main() {
  go work(nil)
  time.Sleep(time.Hour)
}
"""
JAVA = """public class Node {
  public static void main(String[] words) throws Exception {
    Thread.sleep(3000);
    System.out.println("late");  // print
    if (System.getenv("BUG").equals("crash")) words[1] = "";  // crash
    new java.util.concurrent.Semaphore(0).acquire();  // hang
  }
}
"""


class Debug(Lab):
    def plant(self, name, source, build, server):
        if build and not shutil.which(build[0]) and not os.environ.get("CI"):
            self.skipTest(f"{build[0]} is missing")
        (self.directory / name).write_text(source)
        if build:
            subprocess.run([*build, name], cwd=self.directory, check=True,
                           env=os.environ | {"GOCACHE": str(self.directory / "cache")})
        self.directory.chmod(0o755)
        shutil.copy(BELLWETHER, self.directory / "bellwether")
        self.write(server=server, env={"BUG": "hang"}, duration="5s")

    def debug(self, *words, code=0):
        real_root = os.getuid() == 0 and "4294967295" in pathlib.Path("/proc/self/uid_map").read_text()
        user = {"user": 65534, "group": 65534} if real_root else {}
        return self.call("debug", "test.yaml", *words, code=code, executable=self.directory / "bellwether",
                         env={"PATH": f"{self.directory}/loop:/usr/bin:/bin"}, **user)

    def check_lines(self, cause):
        self.assertRegex(self.debug("--node", "n1"), r"\d \| .* hang\n")
        self.assertRegex(self.debug("--set", "observe.never=late"), r"\d \| .* print\n")
        told = self.debug("--set", "env.BUG=crash", "--set", "observe.never=Traceback|panic|Exception")
        self.assertRegex(told, r"  (//|#) crash\n")
        self.assertRegex(told.splitlines()[0], cause)

    def test_c(self):
        self.plant("node.c", C, ["cc", "-g", "-pthread", "-o", "node"], "./node")
        self.check_lines(r"signal 11 .* in node\+0x")

    def test_python(self):
        self.plant("node.py", PYTHON, [], "python3 node.py")
        self.check_lines(r"KeyError: 'term' \(node.py, line 8\)")
        self.assertIn("# hang", self.debug("--set", "server=sh -c 'python3 {here}/node.py >log 2>&1; true'"))

    def test_go(self):
        self.plant("node.go", GO, ["go", "build", "-o", "node"], "./node")
        self.check_lines(r"panic: assignment to entry in nil map \(node.go:6\)")

    def test_go_that_was_built_elsewhere(self):
        for flags in [], ["-trimpath"]:
            self.plant("node.go", GO, [], "./node")
            (self.directory / "proc.go").write_text("// not that of the runtime\n" * 999)
            with tempfile.TemporaryDirectory() as elsewhere:
                shutil.copy(self.directory / "node.go", elsewhere)
                subprocess.run(["go", "build", *flags, "-o", self.directory / "node", "node.go"], cwd=elsewhere,
                               check=True, env=os.environ | {"GOCACHE": str(self.directory / "cache")})
            told = self.debug("--set", "observe.never=late", "--all")
            self.assertRegex(told, (" 5" if flags else " node.go:5") + r" \| .* print\n")
            self.assertNotRegex(told, "No source of yours|not that of the runtime")

    def test_a_lost_message_has_a_record_to_stop_at(self):
        sender = ("import socket, time\ntime.sleep(1)\n"
                  "socket.socket(type=socket.SOCK_DGRAM).sendto(b'news', ('n2', 7))  # send\n"
                  "time.sleep(1), print('late', flush=True), time.sleep(99)\n")
        self.plant("node.py", sender, [], "python3 node.py")
        self.write(server="python3 node.py", nodes=2, duration="5s", observe={"never": "late"},
                   network={"loss": "100%"})
        story = " ".join(self.call("explain", "test.yaml", code=1).split())
        record = re.search(r"n2 does not receive [^\[]*news[^\[]*?\[(\d+)\]", story)[1]
        self.assertRegex(self.debug("--record", record), r"\d \| .* send\n")

    def test_java(self):
        self.plant("Node.java", JAVA, ["javac"], "java -cp {here} Node")
        self.check_lines(r"ArrayIndexOutOfBoundsException: .* \(Node.java:5\)")

    def test_a_command_sees_the_node_at_any_time(self):
        self.plant("node.c", C, ["cc", "-g", "-pthread", "-o", "node"], "sh -c 'touch made; {here}/node; true'")
        for ticks in 2, 1:
            told = self.debug("--at", f"{ticks}.5s", "--", "gdb", "-batch", "-p", "{pid}", "-ex", "print ticks")
            self.assertIn(f"$1 = {ticks}", told)
        (self.directory / "loop").symlink_to("loop")  # on the PATH
        pid = self.debug("--", "sh", "-c", "test made -ef {dir}/made && echo {pid}; exit 7", code=7).strip()
        self.assertTrue(pid.isdigit())
        self.assertFalse(pathlib.Path("/proc", pid, "exe").exists())

    def test_refusals(self):
        file = self.write(faults=[{"at": "1s", "crash": "n1"}])
        for words, message in (("--node", "n9"), "no node n9"), (("--at", "1h"), "after the end"), ((), "nothing runs"):
            self.assertIn(message, self.call("debug", file, *words, code=2))
