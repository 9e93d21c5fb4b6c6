"""Classes as students hand them in."""

import csv
import io
import json
import os
import re
import resource
from xml.etree import ElementTree

from classroom import BODY, WRONG, Classroom, tarred, zipped
from desk import ECHO, SANITIZED, SCENARIOS

X = 0o755


# For each status, the files: path, content and perhaps the mode.
CLASS = {
    "passed": [
        ("single.py", ECHO, X), ("single-no-bit.py", ECHO), ("no-extension", ECHO, X), ("CAPITALS.PY", BODY),
        ("plain/main.py", ECHO, X), ("no-bit/main.py", ECHO), ("no-shebang/main.py", BODY, X),
        ("crlf/main.py", ECHO.replace("\n", "\r\n"), X), ("bom/main.py", "\ufeff" + ECHO, X),
        ("homebrew/main.py", "#!/opt/homebrew/bin/python3.13\n" + BODY, X),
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
                      ("essay/report.pdf", "%PDF-1.4"), ("typo.py", "def f(:\n"),
                      ("utf-16/main.py", ECHO.encode("utf-16"))],
}


class Class(Classroom):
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
        self.assertIn("main.py: the file is not UTF-8", self.read("grades.html"))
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

    def test_only_a_module_is_left_out(self):
        self.save_all("class", {
            "ann.py": "import node\nnode.run()\n", "node.py": "from course.loop import run\n",
            "course/loop.py": "def run():\n    exec(open(__file__[:-14] + 'code.txt').read())\n", "code.txt": BODY,
            "bob.py": ECHO + 'NOTE = "Collaborators (required): cyd"\n', "cyd.py": "def f(:\n",
            "dan.py": "import eve\n", "eve.py": WRONG, "__fay.py": ECHO,
            "gus/main.py": "import sys\nsys.path.append(sys.path[0] + '/..')\nimport node\nnode.run()\n"})
        self.assertEqual(self.grades(), {"ann.py": "passed", "bob.py": "passed", "code.txt": "did not start",
                                         "cyd.py": "did not start", "dan.py": "wrong", "eve.py": "wrong",
                                         "gus": "passed"})
        self.assertEqual(self.left_out, ["__fay.py", "course", "node.py"])
        self.assertIn("not graded: node.py", self.stderr)

    def test_a_class_in_one_archive_gets_the_rows_of_its_directory(self):
        moodle = {"ann_file/main.py": ECHO, "bob_file/echo.py": WRONG, "cyd_file/lab.zip": zipped({"main.py": WRONG})}
        classes = {"moodle": moodle, "wrapped": {"lab 1/" + name: text for name, text in moodle.items()},
                   "canvas": {"ann_1_main.py": ECHO, "bob_2_lab.zip": zipped({"a.py": ECHO}), "cyd_3_x.py": WRONG},
                   "starter": {"main.py": ECHO, "ann.py": WRONG, "bob.py": WRONG},
                   "broken": {"ann/main.py": ECHO, "bob/main.py": "def f(:\n"}}
        for kind, files in classes.items():
            with self.subTest(kind):
                self.save_all(kind, {name.removeprefix("lab 1/"): text for name, text in files.items()})
                archive = self.save(f"downloads-{kind}/class.zip", zipped(files))
                expected = self.grades(place=kind)
                self.assertEqual(self.grades(place=f"downloads-{kind}"), expected)
                self.assertEqual(self.grades(place=archive), expected)
        self.assertIn("grade rubric.yml downloads-broken/class.zip", self.failure("bob")["repeat"])
        rubric = self.long_rubric(build="cp main.py node.py", program="python3 node.py")
        self.assertEqual(self.grades(rubric=rubric, place=archive), {"ann": "passed", "bob": "did not start"})

    def test_the_uploads_of_one_student_to_canvas_are_one_submission(self):
        files = {"ann_101_901_main.py": "import node\n", "ann_101_902_node.py": "open('a.json')\n" + BODY,
                 "ann_101_903_a.json": "{}", "bob_LATE_102_904_lab.zip": zipped({"a.py": ECHO}),
                 "bob_LATE_102_905_essay.pdf": "%PDF-1.4", "cyd_103_906_x.py": WRONG}
        self.save_all("class", files)
        for place in "class", self.save("all.zip", zipped(files)):
            self.assertEqual(self.grades(place=place),
                             {"ann_101": "passed", "bob_102": "passed", "cyd_103_906_x.py": "wrong"})
            self.assertEqual([self.files["ann_101"], self.left_out], ["main.py", []])
        self.save_all("other", {"lab_2026_101_ann.py": ECHO, "lab_2026_102_bob.py": WRONG})
        self.assertEqual(len(self.grades(place="other")), 2)

    def test_a_skeleton_named_main_costs_no_points(self):
        self.save_all("class", {"ann/solution.py": ECHO, "ann/starter/main.py": WRONG,
                                "bob/old.py": WRONG, "bob/src/main.py": ECHO,
                                "cyd/solution.py": WRONG, "cyd/examples/echo.py": ECHO})
        self.assertEqual(self.grades(), {"ann": "passed", "bob": "passed", "cyd": "wrong"})
        self.assertEqual(self.files, {"ann": "solution.py", "bob": "src/main.py", "cyd": "solution.py"})

    def test_the_archive_of_one_student_is_one_submission(self):
        for files in ({"main.py": ECHO, "old.py": WRONG}, {"src/main.py": ECHO, "test/main.py": "", "plots/a.py": ""},
                      {"lab/echo.py": ECHO, "lab/run.sh": "./maelstrom test --bin echo.py\n"},
                      {"echo.py": ECHO, "plot.py": "print(1)\n"}):
            self.assertEqual(self.grades(place=self.save("ann.zip", zipped(files)), code=0), {"ann.zip": "passed"})
        self.assertIn("if echo.py and plot.py are of different authors", self.stderr)
        self.save_all("class/ann", {"a.py": ECHO, "b.py": WRONG})
        self.assertEqual(self.grades(), {"ann": "did not start"})

    def test_an_archive_beside_other_files_is_opened(self):
        lab = zipped({"lab/main.py": ECHO})
        for name, other in ("ann", "results.csv"), ("bob", "Thumbs.db"), ("cyd", "plot.py"), ("dan", "broken.zip"):
            self.save_all("class/" + name, {"lab.zip": lab, other: "1\n"})
        for rubric in "rubric.yml", self.long_rubric(program="python3 main.py"):
            self.assertEqual(set(self.grades(rubric=rubric, code=0).values()), {"passed"})
            self.assertEqual(set(self.files.values()), {"lab.zip/lab/main.py"})

    def test_the_program_is_main_or_the_file_that_answers(self):
        self.save("class/bit/plot.py", "#!/usr/bin/env python3\nprint(1)\n", X)
        self.save("class/drive/Dockerfile", "FROM python\n", X)
        self.save("class/backup/echo.py.orig", WRONG, X)
        self.save_all("class", {
            "bit/echo.py": ECHO, "drive/src/main.py": ECHO, "backup/echo.py": ECHO, "deep/plot.py": "",
            "deep/a/b/echo.py": ECHO, "tested/echo.py": ECHO, "tested/check.py": "exit()\nimport echo\n",
            "named/main.py": "def f(:\n", "named/sample.py": ECHO, "two/a.py": ECHO, "two/b.py": WRONG,
            "none/a.py": "", "none/b.py": "def f(:\n"})
        grades = self.grades()
        self.assertEqual({name: self.files[name] for name in grades if grades[name] == "passed"},
                         {"bit": "echo.py", "drive": "src/main.py", "backup": "echo.py", "deep": "a/b/echo.py",
                          "tested": "echo.py"})
        self.assertEqual([grades["named"], self.files["named"]], ["did not start", "main.py"])
        self.assertIn("any of a.py and b.py may be the program; name it main", self.problems["two"])
        self.assertRegex(self.problems["none"], "(?s)any of a.py and b.py may be the program.*SyntaxError")

    def test_each_report_names_the_file_that_ran(self):
        self.save_all("class", {"ann/lab/mine.py": ECHO, "bob.py": ECHO})
        table = self.call("grade", "rubric.yml", "class", "--csv", "a.csv", "--junit", "a.xml", "--report", "a.html")
        for report in table, *map(self.read, ("a.csv", "a.xml", "a.html")):
            self.assertIn("lab/mine.py", report)

    def test_links_within_an_archive_are_kept(self):
        plain = tarred({"main.py": ECHO}, mode="w")
        self.save_all("class", {
            "file.tgz": tarred({"main.py": "import node\n", "lib/node.py": BODY}, links=[("node.py", "lib/node.py")]),
            "folder.tgz": tarred({"main.py": "import a.node\n", "c/node.py": BODY}, links=[("a", "b"), ("b", "c")]),
            "hard.tgz": tarred({"main.py": "import node\n", "lib/a.py": BODY}, hard_links=[("node.py", "lib/a.py")]),
            "out.tgz": tarred({"main.py": ECHO}, links=[("here", "."), ("up", "here/.."), ("up/x", "y")]),
            "stored.tar.zst": b"\x28\xb5\x2f\xfd\x00\x58" + (len(plain) << 3 | 1).to_bytes(3, "little") + plain})
        self.assertEqual(set(self.grades("--keep", "kept", code=0).values()), {"passed"})
        self.assertEqual(sorted(os.listdir(self.directory / "kept/out.tgz")), ["here", "main.py"])

    def test_the_shipped_rubric_suits_a_program_that_counts_from_n0(self):
        samples = SCENARIOS / "programs"
        library = (samples / "node.py").read_text()
        self.save("class/node.py", library.replace('body["node_ids"]', '["n0", "n1", "n2"]'))
        self.assertNotEqual(self.read("class/node.py"), library)
        self.save("class/ann.py", (samples / "broadcast.py").read_text())
        self.assertEqual(self.grades(rubric=samples / "rubric.yml", code=0), {"ann.py": "passed"})

    def test_no_output_replaces_what_is_read(self):
        files = {"class/ann/main.py": ECHO, "class/ann/results.csv": "seed,ms\n", "class/bob.py": ECHO,
                 "class/settings.json": "{}", "class/cyd-runs/main.py": ECHO, "mine.py": ECHO, "check.py": "",
                 "notes-runs/ann-1.html": "mine"}
        self.save_all(".", files)
        (self.directory / "class/dan").mkdir()
        (self.directory / "class/dan/main.py").symlink_to("../../mine.py")
        self.save("echo.yaml", self.read("echo.yaml") + "expect: {command: python3 check.py}\n")
        for flag, name in (("--csv", "class/ann/results.csv"), ("--junit", "class/bob.py"), ("--csv", "check.py"),
                           ("--report", "class/settings.json"), ("--csv", "mine.py"), ("--report", "class/cyd.html"),
                           ("--report", "notes.html")):
            self.assertIn(flag, self.call("grade", "rubric.yml", "class", flag, name, code=2))
        self.assertEqual({name: self.read(name) for name in files}, files)
        self.save("class/eve.py", WRONG)
        for _ in "first", "again":
            grades = self.grades("--csv", "class/a.csv", "--junit", "class/a.xml", "--report", "class/a.html")
            self.assertEqual(list(grades), ["ann", "bob.py", "cyd-runs", "dan", "eve.py"])
