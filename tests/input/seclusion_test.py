"""What a careless submission does stays with it."""

import ctypes
import os
import pathlib
import shutil
import struct
import subprocess
import unittest

from classroom import BODY, Classroom
from desk import BELLWETHER, ECHO, SCENARIOS

LIBC = ctypes.CDLL(None)
CREATE_RULESET = 444
HAS_LANDLOCK = LIBC.syscall(CREATE_RULESET, 0, 0, 1) >= 2
ROOT = SCENARIOS.parent


def without_landlock():
    """A filter under which its first call fails with ENOSYS, as on an old kernel."""
    steps = [(0x20, 0, 0, 0), (0x15, 0, 1, CREATE_RULESET), (6, 0, 0, 0x50026), (6, 0, 0, 0x7FFF0000)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    assert LIBC.prctl(38, 1, 0, 0, 0) == 0
    assert LIBC.prctl(22, 2, struct.pack("HP", len(steps), ctypes.addressof(code)), 0, 0) == 0


@unittest.skipUnless(HAS_LANDLOCK, "no Landlock")
class Files(Classroom):
    def with_new_home(self):
        (self.directory / "home").mkdir(exist_ok=True)
        (self.directory / "tmp").mkdir()
        python = subprocess.check_output(["python3", "-c", "import sys; print(sys.executable)"], text=True)
        return {"HOME": str(self.directory / "home"), "TMPDIR": str(self.directory / "tmp"),
                "PATH": os.path.dirname(python) + ":" + os.environ["PATH"]}

    def test_a_program_changes_no_file_of_another(self):
        tidy = "import sys\ntry: open(sys.path[0] + '/../bob/settings.json', 'w').close()\nexcept OSError: pass\n"
        reads = "import json, sys\njson.load(open(sys.path[0] + '/settings.json'))\n"
        self.save_all("class", {"ann/main.py": tidy + BODY, "bob/main.py": reads + BODY, "bob/settings.json": "{}"})
        self.assertEqual(self.grades("-j", 1, code=0), {"ann": "passed", "bob": "passed"})
        self.assertEqual(self.read("class/bob/settings.json"), "{}")

    def test_a_program_reads_neither_neighbours_nor_rubric_nor_results(self):
        self.save_all(".", {"class/ann/main.py": ECHO, "class/bob.py": ECHO, "book.csv": "old", "shown.txt": "",
                            "class/imports.py": "import bob\n"})
        self.grades("--csv", "earlier.csv")
        paths = ["class/ann/main.py", "class/bob.py", "rubric.yml", "echo.yaml", "book.csv", "shown.txt", "earlier.csv"]
        for number, path in enumerate(paths):
            self.save(f"class/reads{number}.py", f"open({str(self.directory / path)!r}).read()\n" + BODY)
        grades = self.grades("--csv", "book.csv")
        self.assertEqual([name for name in grades if grades[name] == "passed"], ["ann", "bob.py", "reads5.py"])
        self.assertIn("PermissionError", self.failure("reads0.py")["detail"])

    def test_a_rubric_within_the_submission_is_withheld_too(self):
        self.save("main.py", "import os, sys\nassert not os.path.exists(sys.path[0] + '/echo.yaml')\n" + BODY)
        rubric = self.long_rubric(build="true", program="python3 main.py")
        self.assertEqual(list(self.grades(rubric=rubric, place=".", code=0).values()), ["passed"])

    def test_a_build_keeps_to_its_own_files(self):
        self.save("home/notes.txt", "mine")
        builds = {"ann": 'mkdir -p ~/.cache ~/.tool && echo a > ~/.cache/x && cat ~/notes.txt > "$(mktemp)"',
                  "bob": f"rm -f ../*/main.py ~/*.txt {self.directory}/home/*.txt; echo > ~/.cache/x; true",
                  "cyd": "test ! -e ~/.cache/x && test ! -e ~/.tool",
                  "dan": "cp ../ann/main.py .", "eve": f"cp {self.directory}/class/ann/main.py .",
                  "fay": f"cat {self.directory}/echo.yaml"}
        for name, build in builds.items():
            self.save_all("class/" + name, {"build.sh": build + "\n", "echo.py": ECHO})
        self.save("class/ann/main.py", ECHO)
        self.save("class/gus/build.sh", "")
        (self.directory / "class/gus/echo.py").symlink_to("../ann/echo.py")
        rubric = self.long_rubric(build="sh build.sh", program="python3 echo.py")
        grades = self.grades("-j", 1, "--keep", "kept", rubric=rubric, env=self.with_new_home())
        self.assertEqual([name for name in grades if grades[name] == "passed"], ["ann", "bob", "cyd"])
        self.assertEqual(self.read("kept/ann/main.py"), ECHO)
        self.assertEqual(os.listdir(self.directory / "home"), ["notes.txt"])
        self.assertEqual(os.listdir(self.directory / "tmp"), [])

    @unittest.skipUnless(shutil.which("go"), "no go")
    def test_go_builds_on_a_new_account(self):
        self.save_all("class/ann", {"go.mod": "module lab\ngo 1.19\n", "main.go": "package main\nfunc main() {}\n",
                                    "Makefile": "all:\n\tgo build -o tool .\n", "echo.py": ECHO})
        rubric = self.long_rubric(build="make", program="python3 echo.py")
        self.assertEqual(self.grades(rubric=rubric, place="class/ann", env=self.with_new_home(), code=0),
                         {"ann": "passed"})
        self.assertEqual(os.listdir(self.directory / "home"), [])

    def test_without_landlock_builds_and_objects_need_a_flag(self):
        self.save_all("class", {"ann/main.py": ECHO, "bob/main.py": ECHO})
        self.grades(code=0, preexec_fn=without_landlock)
        self.assertIn("no Landlock", self.stderr)
        for keys in {"program": "./node.so"}, {"build": "touch ../../built", "program": "python3 main.py"}:
            words = "grade", self.long_rubric(**keys), "class", "--keep", "kept"
            self.assertIn("--allow-unconfined", self.call(*words, code=2, preexec_fn=without_landlock))
        self.assertFalse((self.directory / "built").exists())
        self.call(*words, "--allow-unconfined", preexec_fn=without_landlock)


@unittest.skipUnless(HAS_LANDLOCK and shutil.which("c++"), "no Landlock, or no compiler")
class SharedObjects(Classroom):
    def hand_in(self, habits, *flags):
        subprocess.run(["c++", "-std=c++20", "-shared", "-fPIC", *flags, "-I", ROOT / "net/include",
                        ROOT / "tests/input/graded_node.cpp", "-o", self.directory / "node.so"], check=True)
        for habit in habits:
            code = (self.directory / "node.so").read_bytes().replace(b"habit: ", b"habit:" + habit[0].encode())
            self.save(f"class/{habit}/node.so", code)
        scenario = {"scenario": "echo.yaml", "seeds": "1..8", "points": 8}
        return self.long_rubric(program="./node.so", scenarios=[scenario])

    def test_the_end_of_a_process_costs_only_its_run(self):
        rubric = self.hand_in(["exits", "raw-exit", "luckless", "prints", "stops", "well"])
        self.assertEqual(self.grades("-j", 1, "--timeout", "5s", rubric=rubric),
                         {"exits": "wrong", "raw-exit": "wrong", "luckless": "wrong", "prints": "passed",
                          "stops": "too slow", "well": "passed"})
        self.assertNotIn("got a request", self.stderr)
        for name, cause in ("exits", "called exit()"), ("raw-exit", "exit code 0"), ("luckless", "quick_exit()"):
            self.assertEqual(self.failure(name)["invariant"], "program-ended")
            self.assertIn(cause, self.failure(name)["detail"])
        alone = [subprocess.run([BELLWETHER, "run", "echo.yaml", "--seed", str(seed), "--program",
                                 "class/luckless/node.so"], cwd=self.directory, capture_output=True,
                                env=os.environ | {"TMPDIR": str(self.directory)}).returncode for seed in range(1, 9)]
        self.assertEqual(set(alone), {0, 1})
        self.assertEqual(self.rows["luckless"]["points"], alone.count(0))

    @unittest.skipIf(b"__asan_version_mismatch_check" in pathlib.Path(BELLWETHER).read_bytes(),
                     "the program has the sanitizer itself")
    def test_a_sanitizer_restarts_only_its_run(self):
        rubric = self.hand_in(["overflows", "well"], "-fsanitize=address")
        (self.directory / "tmp").mkdir()
        table = self.call("grade", rubric, "class", code=1, env=os.environ | {"TMPDIR": str(self.directory / "tmp")})
        self.assertEqual(table.count("total"), 1)
        self.assertRegex(table, r"(?s)well +8 +8\n.*heap-buffer-overflow")
        self.assertEqual(os.listdir(self.directory / "tmp"), [])
