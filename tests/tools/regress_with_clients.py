"""The regression scenarios whose loads have no clients are as safe with them. usage: BELLWETHER"""
import json
import pathlib
import subprocess
import sys
import tempfile

REGRESS = pathlib.Path(__file__).resolve().parents[2] / "scenarios" / "regress"
OF_TIME = {"bully", "liveness", "progress", "stability"}  # a file's faults are timed for its own load


def violations(files):
    """The rules of safety that each file violates, by its name."""
    done = subprocess.run([sys.argv[1], "run", *files, "--json"], stdout=subprocess.PIPE, text=True, check=False)
    results = json.loads(done.stdout)["results"]
    assert len(results) >= len(files)
    found = {}
    for result in results:
        rules = {one["invariant"] for one in result["violations"]} - OF_TIME
        found.setdefault(pathlib.Path(result["file"]).name, set()).update(rules)
    return found


def main():
    written = [file for file in sorted(REGRESS.glob("*.yaml")) if "clients: 0" in file.read_text()]
    assert len(written) > 200
    with tempfile.TemporaryDirectory() as folder:
        for file in written:
            (pathlib.Path(folder) / file.name).write_text(file.read_text().replace("clients: 0", "clients: 3"))
        unsafe = {name: rules for name, rules in violations(sorted(pathlib.Path(folder).iterdir())).items() if rules}
    by_design = violations([REGRESS / name for name in unsafe]) if unsafe else {}
    print(f"{len(written)} scenarios ran with clients")
    sys.exit("\n".join(f"{name}: {rules}" for name, rules in unsafe.items() if rules - by_design[name]) or 0)


if __name__ == "__main__":
    main()
