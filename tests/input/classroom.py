"""What the tests of grading share."""

import io
import json
import tarfile
import zipfile

from desk import ECHO, DeskWithPrograms

BODY = ECHO.split("\n", 1)[1]
WRONG = ECHO.replace('body.get("echo")', "0")


def zipped(files):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return out.getvalue()


def tarred(files, links=(), hard_links=(), mode="w:gz"):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode=mode) as archive:
        for name, target in links:
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.SYMTYPE, target
            archive.addfile(entry)
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode()))
        for name, target in hard_links:
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.LNKTYPE, target
            archive.addfile(entry)
    return out.getvalue()


class Classroom(DeskWithPrograms):
    def grades(self, *flags, code=1, rubric="rubric.yml", place="class", **options):
        graded = json.loads(self.call("grade", rubric, place, "--json", *flags, code=code, **options))
        self.rows = {one["name"]: one for one in graded["programs"]}
        self.problems = {name: one["problem"] for name, one in self.rows.items()}
        self.files = {name: one["file"] for name, one in self.rows.items()}
        self.left_out = graded["left_out"]
        return {name: one["status"] for name, one in self.rows.items()}

    def failure(self, name):
        return self.rows[name]["scenarios"][0]["failure"]

    def long_rubric(self, **keys):
        keys = {"version": 1, "scenarios": [{"scenario": "echo.yaml", "points": 1}]} | keys
        return self.save("rubric.json", json.dumps(keys))

    def save_all(self, folder, files):
        for name, content in files.items():
            self.save(f"{folder}/{name}", content)
