#!/usr/bin/env python3
"""Every command with files that are missing, unwritable, full, piped or its own input; and in terminals and shells.

usage: tests/isolated tests/tools/command_line.py BELLWETHER [flags of unittest]
"""

import csv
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

PASS = """version: 1
duration: 12s
nodes: 3
workload: [{submit: 2/s, start: 2s, stop: 7s}]
faults: [{at: 4s, isolate: leader, for: 5s}]
"""
FILES = {
    "pass.yaml": PASS,
    "fails.yaml": "include: pass.yaml\ngroup: {quorum: none}\n",
    "matrix.yaml": "include: pass.yaml\nmatrix: {group: [{quorum: majority}, {quorum: none, takeover: never}]}\n",
    "live.yaml": "version: 1\nduration: 200ms\nnodes: 1\n",
    "test.yaml": "version: 1\nduration: 1s\nnodes: 1\nworkload: [{test: echo, start: 0s, stop: 1s}]\n",
    "ops.json": '{"type": "ok", "value": [["w", 1, 1]]}\n',
    "rubric.yml": "[{scenario: test.yaml, seeds: 1..1, points: 1}]\n",
}

# The command, with {} for the input; and a good input.
INPUTS = [
    ("run {}", "pass.yaml"), ("explain {}", "pass.yaml"), ("validate {}", "fails.yaml"), ("shrink {} -o x", "pass.yaml"),
    ("fuzz {} --runs 1", "pass.yaml"), ("check {} --max-states 100", "pass.yaml"), ("live {}", "live.yaml"),
    ("logs {}", "run.jsonl"), ("view {}", "run.jsonl"), ("view --compare run.jsonl {} -o -", "run.jsonl"),
    ("diff run.jsonl {}", "run.jsonl"), ("export {} --to perfetto", "run.jsonl"),
    ("export {} --to mermaid --around n1:1", "run.jsonl"), ("compare runs.csv {}", "runs.csv"),
    ("history {} -w rw-register", "ops.json"),
]
# These cannot be pipes.
FILE_INPUTS = ["replay {}", "grade {} wrong", "maelstrom test -w echo --bin ./{}", "node --config {}",
               "status 127.0.0.1:1 --key {}", "submit --to 127.0.0.1:1 --key {}", "tail --to 127.0.0.1:1 --key {}",
               "remove n1 --to 127.0.0.1:1 --key {}", "client --type car --server 127.0.0.1:1 --token {}",
               "kv get x --to 127.0.0.1:1 --key {}", "restore {} --data restored",
               "backup --to 127.0.0.1:1 -o x --key {}", "debug {}"]
TRACE, PAGE, XML, YAML = r"(\{[^\n]*\}\n)+", r"<!doctype html>.*</html>\n", r"<\?xml.*</testsuites>\n", r"#.*\nversion: 1\n.*"
# The command, with {} for the output; one of its inputs; and what all of the output looks like.
OUTPUTS = [
    ("run fails.yaml --trace {}", "pass.yaml", TRACE), ("run pass.yaml --report {}", "pass.yaml", PAGE),
    ("run matrix.yaml --report {}", "matrix.yaml", PAGE), ("run pass.yaml --junit {}", "pass.yaml", XML),
    ("run matrix.yaml --csv {}", "pass.yaml", r"scenario,[^\n]*\n(matrix,[^\n]*\n){2}"),
    ("live live.yaml --trace {}", "live.yaml", TRACE), ("shrink fails.yaml -o {}", "fails.yaml", YAML),
    ("check fails.yaml -o {}", "fails.yaml", YAML), ("view run.jsonl -o {}", "run.jsonl", PAGE),
    ("export run.jsonl --to perfetto -o {}", "run.jsonl", r"[{[].*[]}]\n"), ("replay kept -o {}", "kept/trace.jsonl", YAML),
    ("maelstrom test -w echo --time-limit 1 --node-count 1 --bin ./wrong --trace {}", "wrong", TRACE),
    ("maelstrom test -w echo --time-limit 1 --node-count 1 --bin ./wrong --junit {}", "wrong", XML),
    ("grade rubric.yml wrong --junit {}", "test.yaml", XML), ("grade rubric.yml wrong --report {}", "wrong", PAGE),
]
# Folders, and files that cannot be pipes.
PLACES = ["fuzz --runs 9999999 --out {}", "live live.yaml --keep {}", "manual -o {}", "keygen -o {}",
          "run test.yaml --program ./wrong --store {}",
          "node --expect 1 --data {}", "node --expect 1 --data data --record {}", "tail --to 127.0.0.1:1 --cursor {}"]
ONLY_STDOUT = ["", "--version", "init", "schema", "manual", "completion zsh",
               "bench --filter queue/pending/1000 --min-time 0.01"]
NEED_TMPDIR = ["live live.yaml", "city", "maelstrom test -w echo --bin ./wrong"]


def sh(command):
    return subprocess.run(["timeout", "-k1", "60", "bash", "-o", "pipefail", "-c", command], capture_output=True, text=True,
                          errors="replace", stdin=subprocess.DEVNULL)


def in_terminal(command, columns=60):
    script = ["script", "-qc", f"stty cols {columns} rows 24; {command}", "/dev/null"]
    return subprocess.run(script, capture_output=True, stdin=subprocess.DEVNULL).stdout.decode().replace("\r\n", "\n")


def setUpModule():
    for name, text in FILES.items():
        pathlib.Path(name).write_text(text)
    done = sh("""set -e; mkdir full locked; mount -t tmpfs -o size=4k none full; mount -t tmpfs -o ro none locked
        head -c 4096 /dev/zero >full/all; head -c 999 /bin/sh >garbage
        printf '#!/bin/sh\\nread line; echo "$line" | sed "s/src/X/; s/dest/src/; s/X/dest/; s/msg_id/in_reply_to/; s/init/init_ok/"
        cat >/dev/null' >wrong; chmod +x wrong
        bellwether run pass.yaml --trace run.jsonl --csv runs.csv; bellwether live live.yaml --keep kept""")
    unittest.addModuleCleanup(sh, "umount full locked")
    assert done.returncode == 0, done.stderr


class Files(unittest.TestCase):
    def refused(self, command, words, early=False):
        with self.subTest(command):
            done = sh(command)
            self.assertEqual(done.returncode, 2, done.stderr)
            self.assertIn(words, done.stderr)
            self.assertNotIn("internal error", done.stderr)
            self.assertFalse(early and done.stdout, "it has begun its work")

    def test_the_tables_have_every_command(self):
        rows = [row[0] for row in INPUTS + OUTPUTS] + FILE_INPUTS + PLACES + ONLY_STDOUT + NEED_TMPDIR
        listed = set(re.findall(r"^  ([a-z]+) ", sh("bellwether").stdout, re.M))
        self.assertEqual(listed, {row.split(" ")[0] for row in rows} - {"", "--version"})

    def test_bad_input(self):
        for command in [row[0] for row in INPUTS] + FILE_INPUTS:
            for path in "missing", "locked", "garbage":
                self.refused("bellwether " + command.format(path), path)

    def test_piped_input(self):
        for command, file in INPUTS:
            for line in f"cat {file} | bellwether " + command.format("-"), "bellwether " + command.format(f"<(cat {file})"):
                with self.subTest(line):
                    done = sh(line)
                    self.assertEqual(done.returncode, 0, done.stderr)
                    self.assertTrue(done.stdout)

    def test_unwritable_output(self):
        for command, _, _ in OUTPUTS:
            for path in "missing/x", "pass.yaml/x", "locked/x", "kept":
                self.refused("bellwether " + command.format(path), path, early=True)
        for command in PLACES:
            for path in "pass.yaml/x", "locked/x", "pass.yaml":
                self.refused("bellwether " + command.format(path), path, early=True)

    def test_full_output(self):
        for command, _, _ in OUTPUTS:
            self.refused("bellwether " + command.format("full/x"), "No space left")
            self.refused("bellwether " + command.format("/dev/full"), "No space left")
        self.refused("bellwether keygen -o full/x", "full/x")
        self.assertEqual([path.name for path in pathlib.Path("full").rglob("*") if path.is_file()], ["all"])
        for command in [row[0].format(row[1]) for row in INPUTS] + ONLY_STDOUT:
            self.refused(f"bellwether {command} >/dev/full", "cannot be written")

    def test_output_over_input(self):
        for command, file, _ in OUTPUTS:
            before = pathlib.Path(file).read_bytes()
            self.refused(f"ln -sf {file} link; bellwether " + command.format("link"), "would be overwritten", early=True)
            self.assertEqual(pathlib.Path(file).read_bytes(), before)
        self.refused("bellwether run --report fails.yaml pass.yaml", "looks like a scenario")
        self.refused("bellwether run pass.yaml --csv --json", "looks like a flag")
        self.refused("bellwether view - -o run.jsonl <run.jsonl", "would be overwritten")
        self.refused("bellwether run pass.yaml --trace - --json", "cannot be both")

    def test_piped_output(self):
        for command, _, form in OUTPUTS:
            for path in "-", "/dev/stdout", ">(cat) >/dev/null":
                with self.subTest(command.format(path)):
                    done = sh("bellwether " + command.format(path))
                    self.assertIn(done.returncode, (0, 1), done.stderr)
                    self.assertTrue(re.fullmatch(form, done.stdout, re.S), done.stdout[-200:])
        self.assertEqual(sh("(bellwether shrink - <fails.yaml; true) | bellwether validate -").returncode, 0)
        self.assertFalse(os.path.exists("-"))

    def test_wrong_turns_lead_on(self):
        for command in "view", "logs", "export --to mermaid", "diff pass.yaml":
            self.refused(f"bellwether {command} pass.yaml", "run pass.yaml --trace")
        self.refused("bellwether pass.yaml", "bellwether run pass.yaml")
        self.refused("bellwether run pass.yaml --seed 1..10", "--seeds 1..10")
        self.assertIn("First steps", sh("bellwether --help").stdout)
        self.assertNotIn("First steps", sh("bellwether run --help").stdout)

    def test_values_that_would_have_no_effect(self):
        for flags, words in [("--set x-a.b=1", "no effect"), ("--set fualts=null", "not in the file"),
                             ("--set group.quorum=none --set group={}", "would undo"), ("--set seed=1 --seeds 1..2", "would undo")]:
            self.refused(f"bellwether run pass.yaml {flags}", words)
        self.refused("echo '{version: 1, matrix: {nodes: [5, 5]}}' | bellwether run -", "twice")
        self.assertEqual(sh("bellwether run fails.yaml --set faults.0=null").returncode, 0)

    def test_limits_of_the_machine(self):
        for command in NEED_TMPDIR:
            self.refused(f"TMPDIR=/nonexistent bellwether {command}", "TMPDIR")
        for command in "live live.yaml", "city":
            self.refused(f"unshare -n bellwether {command}", "no network")
        self.refused("ulimit -f 1; bellwether run pass.yaml --trace x", "File too large")
        self.refused("ulimit -n 8; bellwether live pass.yaml", "open files")
        self.refused("ulimit -v 300000; bellwether run pass.yaml --set nodes=9000 --seeds 1..2 -j 2", "needs at least")
        self.refused("ulimit -v 300000; bellwether run pass.yaml --set nodes=900 --seeds 1..2 -j 2", "out of memory")

    def test_no_file_is_touched_before_main(self):
        calls = sh("strace -e trace=%file,rt_sigaction bellwether --version").stderr
        before, main, _ = calls.partition("rt_sigaction(SIGPIPE")
        self.assertTrue(main, calls)
        files = re.findall(r'^(?!execve)\w+\([^"\n]*"([^"]+)"', before, re.M)
        of_libraries = r"\.so\b|gnutls|/fips_enabled"  # the loader's, and the system's settings for GnuTLS
        self.assertEqual([file for file in files if not re.search(of_libraries, file)], [])

    def test_directories_that_cannot_be_searched(self):
        here = os.getcwd()
        self.assertEqual(sh("mkdir -m 0 private; ln -s loop loop").returncode, 0)
        pathlib.Path("echo.sed").write_text('s/src/X/; s/dest/src/; s/X/dest/; s/msg_id/in_reply_to/; s/("type": ?"\\w+)/\\1_ok/')
        pathlib.Path("server.yaml").write_text("{version: 1, duration: 1s, nodes: 1, server: sleep 10}")
        as_user = f"setpriv --bounding-set -dac_override,-dac_read_search {shutil.which('bellwether')}"  # root may search all
        for place in (f"PATH={here}/loop:{here}/private:$PATH", "cd $(mktemp -dp .); chmod 0 .; PATH=.:bin:$PATH",
                      "cd $(mktemp -dp .); rmdir $PWD; PATH=.:bin:$PATH"):
            for command in ("--version", f"manual -o {here}/man", f"run {here}/pass.yaml", f"run {here}/server.yaml",
                            f"maelstrom test -w echo --time-limit 1 --node-count 1 --bin sed -- -uEf {here}/echo.sed"):
                with self.subTest(place=place, command=command):
                    done = sh(f"{place}; {as_user} {command}")
                    self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.refused(f"{place}; {as_user} run {here}/server.yaml --set server=absent", "no program absent")
        self.refused(f"{as_user} run server.yaml --set server={here}/private/x", "private/x (Permission denied)")

    def test_signals(self):
        wait = "until compgen -G 'found/*.yaml'; do sleep 0.05; done; kill -HUP $!; wait $!"
        done = sh(f"env --default-signal bellwether fuzz fails.yaml --runs 9999999 --no-shrink --out found & {wait}")
        self.assertEqual(done.returncode, 130)
        sh("mkdir killed; timeout -s KILL 0.5 bellwether run pass.yaml --set duration=9999h --trace killed/x")
        self.assertEqual(os.listdir("killed"), [])


class Terminals(unittest.TestCase):
    def test_lines_break_between_words(self):
        for command in "run fails.yaml", "run matrix.yaml", "explain fails.yaml", "--help", "help run", "run nothing --zzz":
            with self.subTest(command):
                lines = re.sub("\033\\[[0-9]*[mK]", "", in_terminal(f"bellwether {command}")).splitlines()
                self.assertEqual([line for line in lines if len(line) > 60], [])
        self.assertEqual(in_terminal("bellwether help run").split(), sh("bellwether run --help").stdout.split())

    def test_a_wrapped_command_repeats_its_variant(self):
        text = sh("COLUMNS=50 bellwether run matrix.yaml").stdout
        again = sh(re.search(r"repeat: ((.*\\\n)+.*)", text)[1] + " --json")
        self.assertEqual([one["verdict"] for one in json.loads(again.stdout)["results"]], ["fail"])

    def test_progress_stays_on_one_line(self):
        text = in_terminal("bellwether fuzz fails.yaml --time 1s --no-shrink --out progress >/dev/null", 30)
        updates = text.split("\r\033[K")[1:-1]
        self.assertTrue(updates)
        self.assertEqual([one for one in updates if len(one) >= 30 or "\n" in one], [])

    def test_colours_and_marks(self):
        self.assertIn("\033[32m", in_terminal("bellwether run pass.yaml"))
        self.assertIn("\033[32m", sh("FORCE_COLOR=1 bellwether run pass.yaml").stdout)
        self.assertNotIn("\033", in_terminal("NO_COLOR=1 FORCE_COLOR=1 bellwether run pass.yaml"))
        self.assertNotIn("\033", in_terminal("TERM=dumb bellwether fuzz pass.yaml --time 500ms"))
        self.assertTrue(in_terminal("LC_ALL=C bellwether run fails.yaml").isascii())

    def test_live_tells_what_happens_before_it_ends(self):
        wait = "until grep -s 'leads epoch' told; do sleep 0.05; done; kill $!; wait $!"
        self.assertEqual(sh(f"bellwether live live.yaml --set duration=1h 2>told & {wait}").returncode, 130)

    def test_completion(self):
        zsh = """zmodload zsh/zpty; zpty z zsh -f
            zpty -w z 'autoload compinit; compinit -uD; source <(bellwether completion zsh); bindkey -e; echo RE""ADY'
            zpty -r z line '*READY*'; zpty -w z "$0"$'\\t\\x01echo GO""T \\x05 E""ND'; zpty -r z line '*GOT*END*'
            print -- ${${${line##*GOT}%%END*}[(w)-1]}"""
        bash = 'source <(bellwether completion bash); COMP_WORDS=($0); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _bellwether'
        scripts = {"bash": bash + '; echo "${COMPREPLY[*]}"', "zsh": zsh,
                   "fish": "bellwether completion fish | source; complete -C $argv | cut -f1"}
        for typed, word in [("shr", "shrink"), ("run x --ju", "--junit"), ("export --to mer", "mermaid"),
                            ("maelstrom test -w unique", "unique-ids")]:
            for shell, script in scripts.items():
                with self.subTest(f"{shell}: {typed}"):
                    self.assertEqual(sh(shlex.join([shell, "-c", script, f"bellwether {typed}"])).stdout.strip(), word)

    def test_man_pages_have_no_mistakes(self):
        done = sh("bellwether manual -o man && man --warnings -l man/*.1")
        self.assertEqual(done.stderr, "")
        self.assertIn("bellwether maelstrom test [OPTIONS]", done.stdout)


class Results(unittest.TestCase):
    def test_times_are_those_of_the_trace(self):
        records = [json.loads(line) for line in pathlib.Path("run.jsonl").read_text().splitlines()]
        asked = {one["request"]: one["at"] for one in records if one["kind"] == "request"}
        waits = sorted((one["at"] - asked[one["request"]]) / 1e6 for one in records if one["kind"] == "answer")
        elected = [one["at"] / 1e6 for one in records if one["kind"] == "role" and one["role"] == "leader"]
        [row] = csv.DictReader(pathlib.Path("runs.csv").read_text().splitlines())
        wanted = {"ack_p50_ms": waits[(len(waits) - 1) // 2], "ack_max_ms": waits[-1], "failovers": 1,
                  "failover_max_ms": elected[1] - 4000}
        for column, value in wanted.items():
            self.assertAlmostEqual(float(row[column]), value, delta=value / 1000, msg=column)

    def test_variants_are_compared(self):
        one, two = (sh(f"bellwether run matrix.yaml --seeds 1..20 -j {threads} --csv - | tee m.csv") for threads in (1, 2))
        self.assertEqual(one.stdout, two.stdout)
        self.assertEqual(list(csv.DictReader(one.stdout.splitlines()))[-1]["set:group"], "{quorum: none, takeover: never}")
        failed = json.loads(sh("bellwether compare m.csv --json").stdout)["comparisons"][0]["metrics"]["failed_percent"]
        self.assertEqual([failed["a"], failed["b"], failed["significant"]], [0, 100, True])
        self.assertEqual(sh("head -21 m.csv | bellwether compare m.csv -").returncode, 1)
        larger = sh("bellwether run matrix.yaml --seeds 1..2 --set nodes=5 --csv - | bellwether compare m.csv - --json")
        self.assertEqual(len(json.loads(larger.stdout)["comparisons"]), 2)
        self.assertEqual(sh(r"sed '1s/^/\xef\xbb\xbf/; s/$/\r/' m.csv | bellwether compare m.csv -").returncode, 0)

    def test_a_variation_that_does_not_exercise_an_invariant_is_no_finding(self):
        scenario = "echo '{include: pass.yaml, expect: {invariants: [causal]}}' | bellwether "
        self.assertIn("not tested", sh(scenario + "run -").stdout)
        done = sh(scenario + "fuzz - --runs 5 --json")
        report = json.loads(done.stdout)
        (failure,) = report["failures"]
        self.assertEqual((done.returncode, report["runs"], report["tested"]["causal"]), (1, 5, 0))
        self.assertEqual((failure["signature"], failure["runs"]), ("expect causal", 1))
        self.assertTrue(failure["first"][0]["as_written"])

    def test_a_short_run_says_which_events_do_not_count(self):
        done = sh("bellwether run pass.yaml --set duration=10s --set expect.delivered=all")
        self.assertIn("those of the last 10.000 s (election_timeout + hold_timeout) do not count", done.stdout)

    def test_annotations(self):
        self.assertRegex(sh("GITHUB_ACTIONS=true bellwether run fails.yaml").stderr,
                         r"(?m)^::error file=fails.yaml,line=1::prefix_agreement with seed 1: .*%0Arepeat: ")
        done = sh("sed s/nodes/nods/ pass.yaml >a,b; GITHUB_ACTIONS=true bellwether validate pass.yaml a,b")
        self.assertIn("::error file=a%2Cb,line=3::unknown key 'nods'", done.stderr)
        self.assertIn("pass.yaml: fine", done.stderr)
        self.assertNotIn("::", sh("bellwether run fails.yaml").stderr)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="bellwether-commands-") as scratch:
        path = f"{pathlib.Path(sys.argv.pop(1)).resolve().parent}:{os.environ['PATH']}"
        os.environ.clear()
        os.environ.update(PATH=path, HOME=scratch, TMPDIR=scratch, TERM="xterm", LC_ALL="C.UTF-8")
        os.chdir(scratch)
        unittest.main()
