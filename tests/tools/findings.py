#!/usr/bin/env python3
"""A finding names its cause, is the bug that was found, and survives the way into CI.

usage: tests/tools/findings.py BELLWETHER
"""

import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
import xml.etree.ElementTree

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())

# `handle` comes before it. It gets the body of each message, and returns the fields of the answer, or None.
LOOP = """
import json, sys
me, peers = None, []
def send(to, body):
    print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        me, peers = body["node_id"], body["node_ids"]
    if (answer := handle(body)) is not None:
        send(message["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **answer})
"""
SAME_ID = """
def handle(body):
    return {"id": [me, body["msg_id"], message["src"]] if "fixed" in sys.argv else 1}
"""
ARRIVAL = """
held = []
def handle(body):
    if body["type"] == "submit":
        send(next(peer for peer in peers if peer != me), {"type": "copy", "event": body["event"]})
    if "event" in body:
        held.append(body["event"])
    for seq, event in enumerate(held if len(held) == 2 else [], 1):
        send("judge", {"type": "deliver", "event": event, "seq": seq})
    return None if body["type"] == "copy" else {}
"""
RUST = """thread '<unnamed>' (7) panicked at library/core/src/time.rs:1136:31:
overflow when subtracting durations
stack backtrace:
   0: __rustc::rust_begin_unwind
             at /rustc/59807616e/library/std/src/panicking.rs:689:5
   1: <core::time::Duration as core::ops::arith::Sub>::sub
             at /rustc/59807616e/library/core/src/time.rs:1136:31
   2: node::count
             at ./src/main.rs:2:31
   3: node::serve
             at ./src/main.rs:3:9
note: Some details are omitted, run with `RUST_BACKTRACE=full` for a verbose backtrace.

thread 'main' (1) panicked at src/main.rs:9:5:
called `Result::unwrap()` on an `Err` value: PoisonError { .. }
"""


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return name

    def node(self, handler):
        return "python3 " + self.write("node.py", handler + LOOP)

    def scenario(self, **keys):
        keys = {"version": 1, "duration": "20s", "nodes": 1, "workload": [{"test": "echo"}], **keys}
        return self.write("test.yaml", json.dumps({key: value for key, value in keys.items() if value is not None}))

    def call(self, command, code, **variables):
        done = subprocess.run([PROGRAM, *shlex.split(command)], cwd=self.folder, env=os.environ | variables, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr + done.stdout)
        return done.stderr + done.stdout

    def find(self, arguments):
        return re.search(r"file: (\S+)", self.call("fuzz " + arguments, 1))[1]


class Crashes(Case):
    def check(self, program, message, *frames, build=None):
        if build and not shutil.which(build.split()[0]) and not os.environ.get("CI"):
            self.skipTest(build.split()[0] + " is missing")
        if build:
            subprocess.run(build.split(), cwd=self.folder, check=True)
        output = self.call("run " + self.scenario(program=program), 1)
        self.assertRegex(output, "✗ program-ended .*" + message)
        self.assertEqual(re.findall(r"^  in (.*)", output, re.MULTILINE), list(frames), output)

    def test_c(self):
        self.write("a.c", "#include <string.h>\nint count(char *p) { return strlen(p); }\n"
                          "int main(int n, char **words) { return count(words[n]); }")
        self.check("./a", "signal 11", "count (a.c:2)", "main (a.c:3)", build="cc -g a.c -o a")

    def test_cpp_with_inlined_functions(self):
        self.write("a.cpp", "#include <map>\nstatic int count(int key) { return std::map<int, int>{}.at(key); }\n"
                            "int main(int n, char**) { return count(n); }")
        self.check("./a", "map::at", "count (a.cpp:2)", "main (a.cpp:3)", build="c++ -g -O2 a.cpp -o a")

    def test_a_call_through_a_null_pointer(self):
        self.write("a.c", "void (*handler)(void);\nint main(void) { handler(); return 0; }")
        self.check("./a", "signal 11", "main (a.c:2)", build="cc -g a.c -o a")

    def test_functions_in_a_namespace_of_clang(self):
        self.write("a.cpp", "namespace app { void count() { __builtin_trap(); } }\nint main() { app::count(); }")
        self.check("./a", "signal 4", "count (a.cpp:1)", "main (a.cpp:2)", build="clang++-19 -g a.cpp -o a")

    def test_a_shared_object(self):
        self.call("init --node node", 0)
        self.write("a.cpp", """#include <bellwether/node.hpp>
            struct Mine : bellwether::Node {
              void on_start() override {
                if (arguments().size() == 1) log(arguments().at(9));
                if (arguments().size() == 2) log(arguments()[9]);
                if (arguments().size() == 3) throw std::runtime_error("my own");
              } };
            BELLWETHER_NODE(Mine)""")
        build = "c++ -std=c++20 -O1 -g1 -D_GLIBCXX_ASSERTIONS -Inode -shared -fPIC a.cpp -o a.so"
        self.check("./a.so throws", "_M_range_check", "on_start (a.cpp:4)", build=build)
        self.check("./a.so throws its own", "my own", "on_start (a.cpp:6)")
        self.check("./a.so fails assertion", r"in on_start \(a.cpp:5\)")

    def test_go_without_paths(self):
        self.write("a.go", 'package main\nimport "sync"\nfunc main() { new(sync.Mutex).Unlock() }\n')
        self.check("./a", r"unlocked mutex \(a.go:3\)", "main.main (a.go:3)", build="go build -trimpath -o a a.go")

    def test_a_group_of_python(self):
        self.write("a.py", "def count(): {}[1]\ntry: count()\nexcept KeyError as error: first = error\n"
                           "raise ExceptionGroup('tasks', [first])")
        self.check("python3 a.py", "KeyError: 1", "count (a.py, line 1)", "<module> (a.py, line 2)")

    def test_the_cause_in_node_js(self):
        self.write("a.js", "function count(a) { return a.b.c; }\nsetTimeout(function tick() {\n"
                           "try { count({}); } catch (cause) {\nthrow new Error('handler', {cause}); } }, 1);")
        self.check("node a.js", "TypeError", "count (a.js:1)", "Timeout.tick [as _onTimeout] (a.js:3)",
                   build="node --check a.js")

    def test_a_module_that_is_not_found(self):
        self.assertIn("{here}", self.call("run " + self.scenario(program="python3 -m mine"), 1))

    def test_go(self):
        self.write("a.go", "package main\nvar table map[int]int\nfunc count() { table[1]++ }\n"
                           "func serve() { count() }\nfunc main() { go serve(); select {} }\n")
        self.check("./a", "nil map", "main.count (a.go:3)", "main.serve (a.go:4)", build="go build -o a a.go")

    def test_python(self):
        self.write("a.py", "import json\ndef count(): json.loads('')\ncount()")
        self.check("python3 a.py", "JSONDecodeError", "count (a.py, line 2)", "<module> (a.py, line 3)")

    def test_java(self):
        self.write("A.java", 'class A {\nstatic void count() { Integer.parseInt(""); }\n'
                             "public static void main(String[] words) { count(); } }")
        self.check("java -cp {here} A", "NumberFormatException", "A.count (A.java:2)", "A.main (A.java:3)",
                   build="javac A.java")

    def test_node_js(self):
        self.write("a.js", "function count(a) { return a.b.c; }\nsetTimeout(function tick() { count({}); }, 1);")
        self.check("node a.js", "TypeError", "count (a.js:1)", "Timeout.tick [as _onTimeout] (a.js:2)",
                   build="node --check a.js")

    def test_the_first_panic_of_rust_is_the_cause(self):
        self.write("report", RUST)
        self.write("a.sh", '[ "$RUST_BACKTRACE" = 1 ] && cat "$1" >&2; exit 101')
        with unittest.mock.patch.dict(os.environ):
            os.environ.pop("RUST_BACKTRACE", None)
            self.check("sh a.sh report", "subtracting durations", "node::count (main.rs:2)", "node::serve (main.rs:3)")

    def test_a_server_with_its_own_panic_hook(self):
        report = "loading\npanicked at src/keys.rs:25:4:\nthe key file is empty\nBACKTRACE:\n" + "  0: <unknown>\n" * 9
        file = self.scenario(server="sh -c 'cat report; exit 101'", files={"report": report}, workload=None,
                             observe={"never": "impossible"})
        output = self.call(f"run {file}", 1)
        self.assertIn("the key file is empty (src/keys.rs:25)", output)
        self.assertNotIn("<unknown>", output)

    def test_a_broken_line_has_the_place_of_its_mistake(self):
        self.write("a.py", "print('{\"src\": \"' + 'n' * 400 + '\"}{}', flush=True); input(); input()")
        self.assertIn("The mistake is at column 412", self.call("run " + self.scenario(program="python3 a.py"), 1))

    def test_a_number_beyond_floating_point_is_named(self):
        self.write("a.py", "print('{\"src\": 1e999}', flush=True); input(); input()")
        self.assertIn("A number is too large", self.call("run " + self.scenario(program="python3 a.py"), 1))


class Outages(Case):
    STOPS = """
count, elements = 0, []
def handle(body):
    global count
    count += 1
    if count < 20:
        elements.extend([body["element"]] if "element" in body else [])
        return {"value": elements}
    return {"type": "error", "code": 11, "text": "read-only"} if "refuses" in sys.argv else None
"""

    def verdict(self, arguments, **keys):
        file = self.scenario(program=f"{self.node(self.STOPS)} {arguments}", duration="45s",
                             workload=[{"test": "g-set", "rate": "5/s"}], **keys)
        return self.call(f"run {file}", 1)

    def test_the_last_answer_is_quoted(self):
        output = self.verdict("refuses", expect={"available_within": "5s"})
        for rule in "no-recovery", "not-decided", "available_within":
            self.assertRegex(output, "✗ " + rule + r'.*the last, {"type":.* to n1 at .*, got .*"text":"read-only"')

    def test_explain_has_the_exception_that_ended_a_thread(self):
        handler = self.STOPS.replace("    return {\"type\": \"error\"", """    if count == 20:
        __import__("threading").Thread(target=lambda: {}["term"]).start()
    return {"type": "error\"""")
        output = self.call("explain " + self.scenario(program=self.node(handler), workload=[{"test": "g-set"}]), 1)
        self.assertRegex(output, r"uncaught exceptions:\n.*node.py\", line \d+(.*\n){1,2}.*KeyError: 'term'")

    def test_a_timeout_is_named(self):
        self.assertRegex(self.verdict(""), "✗ no-recovery.*the last, .* timed out")


class Events(Case):
    def submitting(self, *events):
        requests = [{"request": {"type": "submit", "event": event, "depends_on": []}, "to": node, "at": "100ms"}
                    for event, node in zip(events, ("n1", "n2"), strict=True)]
        return self.scenario(program=self.node(ARRIVAL), nodes=2, network={"latency": "5ms", "loss": "0%"},
                             workload=[{"test": "total-order"}, *requests])

    def test_explain_has_their_names_and_messages(self):
        file = self.submitting("apple", "pear")
        output = self.call(f"explain {file}", 1)
        self.assertRegex(output, r"delivers \w+ \(c\d:1\) at number 1, where another node delivered \w+ \(c\d:1\)")
        self.assertRegex(output, r'first carried .*pear \(c2:1\):\n(    .*\n)*.* n1 receives copy from n2; .*"c2:1"')

    def test_a_shrunk_file_has_no_names_that_belong_to_others(self):
        self.call(f"shrink {self.submitting('c2:1', 'c7:3')} -o small.yaml", 1)
        self.assertEqual(re.findall(r"event: (\S+),", (self.folder / "small.yaml").read_text()), ["a", "b"])


class Types(Case):
    GOSSIP = """
def handle(body):
    if body["type"] == "echo":
        send(next(peer for peer in peers if peer != me), {"type": "gossip"})
    return None if body["type"] == "gossip" else {"echo": body["echo"]} if "echo" in body else {}
"""

    def run_with(self, code, **keys):
        output = self.call("run " + self.scenario(nodes=2, program=self.node(self.GOSSIP), **keys), code)
        return " ".join(output.split())

    def test_a_limit_on_a_type_that_was_never_sent(self):
        self.assertIn("did you mean 'gossip'?", self.run_with(1, expect={"sent_at_most": {"gosip": 1000}}))
        self.assertIn("did you mean 'gossip'?", self.run_with(1, expect={"at_most": {"Gossip": 0}}))
        output = self.run_with(0, expect={"sent_at_most": {"election": 3}})
        self.assertIn("not tested: the limit on election", output)
        self.assertNotIn("✓ sent_at_most", output)
        output = self.run_with(0, expect={"sent_at_most": {"gossips": 3, "gossip": 1000}})
        self.assertIn("not tested: the limit on gossips", output)

    def test_a_link_fault_on_such_a_type(self):
        def fault(types):
            return [{"at": "1s", "link": {"type": types, "loss": "100%"}, "for": "5s"}]

        self.assertIn("every fault found its target", self.run_with(0, faults=fault(["gossip", "vote"])))
        self.assertIn("did you mean 'gossip'?", self.run_with(1, faults=fault("gosip")))
        self.assertIn("no message of the type vote", self.run_with(1, faults=fault("vote")))


class Shrinking(Case):
    def check(self, handler, cause):
        program = self.node(handler)
        found = self.find(f"--program '{program} bug' -w echo --node-count 3")
        self.assertIn(cause, self.call(f"run {found}", 1))
        self.call(f"run {found} --program '{program}'", 0)

    def test_a_crash_is_not_replaced_by_another(self):
        self.check("""
def handle(body):
    if len(peers) < 3:
        sys.exit("too few nodes")
    if body["type"] == "echo" and "bug" in sys.argv:
        sys.exit("the real bug")
    return {"echo": body.get("echo")}
""", "the real bug")

    def test_the_first_names_stay(self):
        self.check("""
def handle(body):
    if body["type"] == "echo":
        assert "bug" not in sys.argv or me == "n0", "the real bug"
        assert peers[int(me[1:])] == me, "no index"
    return {"echo": body.get("echo")}
""", "the real bug")

    def test_single_requests_and_lost_messages_stay_readable(self):
        requests = [{"request": {"type": "echo", "echo": 1}, "to": "n1", "at": at} for at in ("1s", "2s")]
        program = self.node("""
got = []
def handle(body):
    if body["type"] == "echo":
        send("n2", {"type": "copy", "number": len(got)})
    got.append(body)
    assert body.get("number", 0) in (0, len(got) - 1), "a gap"
    return None if body["type"] == "copy" else {"echo": body.get("echo")}
""")
        file = self.scenario(program=program, nodes=2, workload=[{"test": "echo"}, *requests], network={"loss": "0%"},
                             messages=[{"from": "n1", "to": "n2", "type": "copy", "nth": 1, "drop": True}])
        self.call(f"shrink {file} -o small.yaml", 1)
        self.assertIn("a gap", self.call("run small.yaml", 1))


class Moved(Case):
    def move(self, found, to):
        return self.write(f"{to}/bug.yaml", (self.folder / found).read_text())

    def test_within_its_project_it_shows_its_bug(self):
        program = self.node(SAME_ID)
        for out in "fuzz-out", ".":
            moved = self.move(self.find(f"--program '{program}' -w unique-ids --out {out}"), "tests/bugs")
            self.assertIn("✗ duplicate-id", self.call(f"run {moved}", 1))
            self.call(f"run {moved} --program '{program} fixed'", 0)

    def test_without_its_program_it_is_refused(self):
        moved = self.move(self.find(f"--program '{self.node(SAME_ID)}' -w unique-ids"), "tests")
        (self.folder / "node.py").rename(self.folder / "other.py")
        line = re.search(r"change `\.\./node.py` in line (\d+), .* --program", self.call(f"run {moved}", 2))[1]
        self.assertEqual((self.folder / moved).read_text().splitlines()[int(line) - 1], "program: python3 ../node.py")
        self.assertIn("✗ duplicate-id", self.call(f"run {moved} --program 'python3 other.py'", 1))

    def test_it_does_not_guess_between_two_programs(self):
        moved = self.move(self.find(f"--program '{self.node(SAME_ID)}' -w unique-ids"), "tests/bugs/old")
        self.write("tests/node.py", "")
        self.assertIn("Has this saved failure been moved?", self.call(f"run {moved}", 2))

    def test_a_missing_script_is_no_crash(self):
        self.assertIn("no file ../node.py", self.call("run " + self.scenario(program="python3 -u ../node.py"), 2))

    def test_a_server_finds_its_script_and_its_copies(self):
        self.write("server.sh", "cat motto; sleep 99")
        self.write("motto", "wrong\n")
        file = self.scenario(server="sh server.sh", copy="motto", workload=None, observe={"never": "wrong"})
        moved = self.move(self.find(f"{file} --no-shrink"), "tests/bugs")
        self.assertIn("✗ never", self.call(f"run {moved}", 1))
        self.write("motto", "right\n")
        self.call(f"run {moved}", 0)


class ContinuousIntegration(Case):
    def cases(self):
        return list(xml.etree.ElementTree.parse(self.folder / "r.xml").iter("testcase"))

    def test_a_failure_names_its_shrunk_file(self):
        output = self.call(f"fuzz --program '{self.node(SAME_ID)}' -w unique-ids --junit r.xml", 1,
                           GITHUB_ACTIONS="true")
        [case] = self.cases()
        self.assertEqual(case.find("failure").get("type"), "duplicate-id")
        self.assertIn(f"::error file={case.get('classname')},line=1::duplicate-id with seed 1", output)
        self.assertIn("✗ duplicate-id", self.call(case.find("failure").text.split(PROGRAM)[-1], 1))

    def test_a_search_without_a_failure_is_one_passed_case(self):
        self.call("fuzz --runs 2 --shard 1/1 --junit r.xml", 0)
        self.assertEqual([case.find("failure") for case in self.cases()], [None])

    def test_different_crashes_are_different_cases(self):
        program = self.node('def handle(body):\n    assert len(peers) % 2, "even"\n    assert False, "odd"\n')
        self.call(f"fuzz --program '{program}' -w echo --keep 6 --no-shrink --junit r.xml", 1)
        self.assertEqual(sorted(case.get("name").split()[-1] for case in self.cases()), ["even", "odd"])

    def test_shards_are_merged(self):
        self.call(f"fuzz --program '{self.node(SAME_ID)}' -w unique-ids --runs 2 --no-shrink --shard 1/1", 1)
        self.call("fuzz --merge fuzz-out --junit r.xml", 1)
        self.assertEqual([case.get("name") for case in self.cases()], ["duplicate-id"])

    def test_the_scenario_is_not_replaced(self):
        file = self.scenario(program=self.node(SAME_ID))
        self.assertIn("--junit", self.call(f"fuzz {file} --junit {file}", 2))


class Matrices(Case):
    def test_another_build_gets_the_arguments(self):
        self.node(SAME_ID)
        file = self.scenario(workload=[{"test": "unique-ids"}],
                             matrix={"program": ["python3 missing.py wrong", "python3 missing.py fixed"]})
        self.assertRegex(self.call(f"run {file} --program node.py", 1), r"✗ .*wrong(.|\n)*✓ .*fixed")
        self.assertIn("missing.py wrong\"'\n      file: ",
                      self.call(f"fuzz {file} --program node.py --no-shrink --keep 2 --runs 2", 1))
        self.assertIn("would replace", self.call(f"fuzz {file} --program 'python3 node.py'", 2))

    def test_a_key_may_have_dots(self):
        file = self.scenario(server="sh -c 'cat *.conf; sleep 99'", files={"a.conf": "engine = a\n"}, workload=None,
                             observe={"never": "engine = c"}, matrix={"files.a.conf": ["engine = b\n", "engine = c\n"]})
        self.assertIn("1 passed, 1 failed", self.call(f"run {file}", 1))
        self.assertIn("0 passed, 2 failed", self.call(f"run {file} --set 'files.new.conf=engine = c'", 1))


if __name__ == "__main__":
    unittest.main()
