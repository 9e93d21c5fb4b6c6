"""Classes as students hand them in."""

import csv
import io
import json
import os
import re
import resource
import tarfile
import zipfile
from xml.etree import ElementTree

from desk import ECHO, SANITIZED, DeskWithPrograms

BODY = ECHO.split("\n", 1)[1]
WRONG = ECHO.replace('body.get("echo")', "0")
X = 0o755


def zipped(files):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return out.getvalue()


def tarred(files, links=()):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        for name, target in links:
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.SYMTYPE, target
            archive.addfile(entry)
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode()))
    return out.getvalue()


# For each status, the files: path, content and perhaps the mode.
CLASS = {
    "passed": [
        ("single.py", ECHO, X), ("single-no-bit.py", ECHO), ("no-extension", ECHO, X), ("CAPITALS.PY", BODY),
        ("plain/main.py", ECHO, X), ("no-bit/main.py", ECHO), ("no-shebang/main.py", BODY, X),
        ("crlf/main.py", ECHO.replace("\n", "\r\n"), X), ("bom/main.py", "\ufeff" + ECHO, X),
        ("utf-16/main.py", ECHO.encode("utf-16")), ("homebrew/main.py", "#!/opt/homebrew/bin/python3.13\n" + BODY, X),
        ("nested/lab/src/echo.py", ECHO, X), ("Zoë O'Neil (2)/my lab.py", ECHO),
        ("all-bits/main.py", "import echo\n", X), ("all-bits/echo.py", BODY, X), ("all-bits/README.md", "Hello", X),
        ("data/main.py", "open('words.txt').read()\n" + BODY), ("data/words.txt", "hello"),
        ("wrapper/run.sh", '#!/bin/sh\r\nexec python3 "$(dirname "$0")/echo.py"\r\n'), ("wrapper/echo.py", BODY),
        ("flat.zip", zipped({"main.py": ECHO})), ("windows.ZIP", zipped({"lab\\main.py": ECHO.replace("\n", "\r\n")})),
        ("mac.zip", zipped({"läb/main.py": ECHO, "__MACOSX/läb/._main.py": "\0\5", "läb/.DS_Store": "\0"})),
        ("unix.tar.gz", tarred({"lab/main.py": ECHO})), ("moodle_123_file/lab.zip", zipped({"lab/main.py": ECHO})),
        ("loud.py", "import sys\nfor _ in range(50_000): print('1, ' * 3300, file=sys.stderr)\n" + BODY),
    ],
    "wrong": [("wrong/main.py", WRONG, X), ("wrong-too.zip", zipped({"main.py": WRONG})),
              ("hangs.py", ECHO + "    while True: pass\n"),
              ("floods.py", ECHO + "    while True: sys.stderr.write('x' * 65536)\n")],
    "did not start": [("empty.zip", zipped({})), ("damaged.zip", zipped({"main.py": ECHO})[:60]),
                      ("essay/report.pdf", "%PDF-1.4"), ("typo.py", "def f(:\n")],
}


class Class(DeskWithPrograms):
    def grades(self, *flags, code=1, rubric="rubric.yml"):
        graded = json.loads(self.call("grade", rubric, "class", "--json", *flags, code=code))
        self.problems = {one["name"]: one["problem"] for one in graded["programs"]}
        return {one["name"]: one["status"] for one in graded["programs"]}

    def long_rubric(self, **keys):
        keys = {"version": 1, "scenarios": [{"scenario": "echo.yaml", "points": 1}]} | keys
        return self.save("rubric.json", json.dumps(keys))

    def test_thirty_submissions_get_thirty_right_rows(self):
        expected = {}
        for status, files in CLASS.items():
            for path, *rest in files:
                expected[self.save("class/" + path, *rest).split("/")[1]] = status
        self.assertEqual(len(expected), 30)
        self.save("rubric.yml", "- {scenario: echo.yaml, points: 2.5}\n")
        table = self.call("grade", "rubric.yml", "class", "--csv", "book.csv", "--junit", "junit.xml",
                          "--report", "grades.html", *(["--timeout", "800s"] if SANITIZED else []), code=1)
        rows = list(csv.DictReader(io.StringIO(self.read("book.csv"))))
        self.assertEqual({row["name"]: row["status"] for row in rows}, expected)
        self.assertEqual([row["points"] for row in rows], ["2.5" if row["status"] == "passed" else "0" for row in rows])
        suites = ElementTree.fromstring(self.read("junit.xml"))
        self.assertEqual({suite.get("name"): suite.find(".//failure") is None for suite in suites},
                         {name: status == "passed" for name, status in expected.items()})
        for name, status in expected.items():
            cells = r"2\.5 +2\.5" if status == "passed" else f"0 +0  {status}"
            self.assertRegex(table, rf"\n  {re.escape(name)} +{cells}\n")
            self.assertIn(name.split("'")[0], self.read("grades.html"))
        self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, 1_000_000)

    def test_a_starter_file_hides_nobody(self):
        self.save("class/main.py", ECHO, X)
        self.save("class/ann/main.py", WRONG)
        self.save("class/bob/other.py", ECHO)
        self.assertEqual(self.grades(rubric=self.long_rubric(program="python3 main.py")),
                         {"main.py": "passed", "ann": "wrong", "bob": "did not start"})

    def test_a_rubric_starts_a_module_or_a_directory(self):
        self.save("class/ann/lab/node/__main__.py", BODY)
        self.save("class/bob.zip", zipped({"node/__main__.py": WRONG}))
        for program in "python3 -m node", "python3 node":
            self.assertEqual(self.grades(rubric=self.long_rubric(program=program)),
                             {"ann": "passed", "bob.zip": "wrong"})

    def test_a_rubric_builds_in_a_copy(self):
        self.save("class/ann/echo.py", ECHO)
        self.save("class/ann/build.sh", "cp echo.py node && chmod +x node\r\n")
        self.save("class/bob/build.sh", "echo 'no such type' >&2; exit 1\n")
        self.save("class/cyd/build.sh", "yes\n")
        rubric = self.long_rubric(build="sh build.sh", program="./node", build_timeout="3s")
        self.assertEqual(self.grades(rubric=rubric), {"ann": "passed", "bob": "did not start", "cyd": "did not start"})
        self.assertIn("no such type", self.problems["bob"])
        self.assertIn("more than 3s", self.problems["cyd"])
        self.assertEqual(sorted(os.listdir(self.directory / "class/ann")), ["build.sh", "echo.py"])

    def test_archives_are_known_by_their_content(self):
        self.save("class/again.tar-1.gz", tarred({"main.py": ECHO}))
        self.save("class/upload", zipped({"/": "", "main.py": ECHO}))
        self.save("class/wrong.py", "print(1)\n")
        grades = self.grades()
        self.assertEqual([grades["again.tar-1.gz"], grades["upload"]], 2 * ["passed"])

    def test_archives_stay_within_their_directory_and_their_bounds(self):
        outside = self.directory / "outside"
        outside.mkdir()
        self.save("class/up.zip", zipped({"../../outside/x": "", "main.py": ECHO}))
        self.save("class/root.zip", zipped({f"{outside}/x": "", "main.py": ECHO}))
        self.save("class/link.tgz", tarred({"door/x": "", "main.py": ECHO}, links=[("door", str(outside))]))
        self.save("class/large.zip", zipped({"main.py": ECHO, "zeros": bytes(300 << 20)}))
        self.save("class/many.zip", zipped({str(i): "" for i in range(20_001)}))
        self.assertEqual(self.grades("--keep", "kept")["link.tgz"], "passed")
        self.assertEqual(os.listdir(outside), [])
        for name, bound in ("up", "outside"), ("root", "outside"), ("large", "256 MiB"), ("many", "20000"):
            self.assertIn(bound, self.problems[name + ".zip"])

    def test_a_program_that_fills_memory_is_stopped(self):
        self.save("class/greedy.py", "kept = [b'x' * 10_000_000 for _ in range(30)]\nwhile True: pass\n")
        self.save("class/right.py", ECHO)
        table = self.call("grade", "rubric.yml", "class", "--memory", "100", code=1)
        self.assertIn("took more than 100 MB", table)
        self.assertRegex(table, r"right\.py +1 +1\n")

    def test_a_run_past_its_time_is_too_slow(self):
        answer = json.dumps({"src": "n1", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 1}})
        self.save("class/spins.sh", f"read init; echo '{answer}'; read request; while :; do :; done\n")
        self.assertEqual(self.grades("--timeout", "1s"), {"spins.sh": "too slow"})
