"""One cell of the table: a wrong system under one command, and its right twin in the same place."""
import json
import pathlib
import re
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
NOTHING_TESTED = "nothing was tested"


class Cell:
    """Subclasses have `name`, `way` and `wanted`, a pattern for the rules by which that way must fail."""

    def words(self, way, directory):
        """Writes the files for this way into the directory, and returns the arguments of the command."""
        raise NotImplementedError

    def environment(self, way):
        return None

    def program(self, bellwether):
        return bellwether

    def failed_rules(self, bellwether, way, words, directory):
        done = subprocess.run([self.program(bellwether), *map(str, words)], cwd=directory, capture_output=True,
                              text=True, env=self.environment(way))
        assert done.returncode in (0, 1), f"{self.name}: {done.stderr}"
        if words[0] == "grade":
            return set(re.findall(r"([\w -]+): failed;", (directory / "grades.xml").read_text()))
        report = json.loads(done.stdout)
        if words[0] == "fuzz":
            failed = {failure["signature"] for failure in report["failures"]}
            failed |= {NOTHING_TESTED} if report.get("nothing_tested") else set()
        else:
            rules = [rule for result in report.get("results", [report]) for rule in result["rules"]]
            failed = {rule["name"] for rule in rules if rule["status"] == "failed"}
        assert bool(failed) == (done.returncode == 1), f"{self.name}: {report}"
        if words[0] == "fuzz" and report["failures"]:
            found = report["failures"][0]["first"][0]["file"]
            failed |= self.failed_rules(bellwether, way, ["run", found, "--json"], directory)
        return failed

    def prepare(self, bellwether, directory):
        """Comes before both commands."""

    def save_failure(self, bellwether, way, search, directory):
        """Leaves the shrunk failure of this search as found/saved.yaml."""
        assert self.failed_rules(bellwether, way, [*search, "--out", "found"], directory), f"{self.name}: none found"
        min((directory / "found").glob("*.yaml")).rename(directory / "found/saved.yaml")

    def problem(self, bellwether):
        with tempfile.TemporaryDirectory(prefix="wrong-") as name:
            directory = pathlib.Path(name)
            self.prepare(bellwether, directory)
            failed = self.failed_rules(bellwether, self.way, self.words(self.way, directory), directory)
            if not any(re.fullmatch(self.wanted, rule) for rule in failed):
                return f"must fail by {self.wanted}, but fails by {sorted(failed)}"
            twin = self.failed_rules(bellwether, "right", self.words("right", directory), directory)
        return f"its right twin fails by {sorted(twin)}" if twin else ""
