"""Whether a test catches a mutant. A failure counts only if the same test passes without the mutant."""

import functools
import json
import os
import subprocess
import tempfile

from mutant import ROOT

SCENARIOS = ROOT / "scenarios"
FAILURES = 3  # so many runs must fail: any change of the random numbers can make a single one fail
SEEDS = 10  # of a scenario
FUZZ_RUNS = 3_000
CHECK_STATES = 100_000  # not a time, so that a slow machine finds the same
TIMEOUT = 600  # seconds


class NoVerdictError(Exception):
    """The test says nothing about the mutant."""


def report_of(program, name, *words):
    """What a command prints with --json. `name`: of the mutant, or empty."""
    with tempfile.TemporaryDirectory(prefix="mutant-") as folder:
        try:
            done = subprocess.run([program, *map(str, words), "--json", "-j", "1"], env={**os.environ, "MUTANT": name},
                                  cwd=folder, capture_output=True, text=True, timeout=TIMEOUT, check=False)
        except subprocess.TimeoutExpired as error:
            raise NoVerdictError(f"it has not ended after {TIMEOUT} s") from error
    if done.returncode not in (0, 1):
        raise NoVerdictError(f"exit code {done.returncode}: {done.stderr.strip()}")
    return json.loads(done.stdout)


def counted(mutant, rules):
    """A fault that never struck shows no bug."""
    return rules & mutant.noticed_by if mutant.noticed_by else rules - {"faults"}


def failed(results):
    return [result for result in results if result["verdict"] != "pass"]


def broken_rules(result):
    invariants = {violation["invariant"] for violation in result["violations"]}
    return invariants | {expectation["name"] for expectation in result["expectations"] if not expectation["held"]}


@functools.cache
def runs_of(program, name, file, seeds):
    return report_of(program, name, "run", SCENARIOS / file, "--seeds", f"1..{seeds}")["results"]


def by_scenario(program, mutant, file):
    controls = runs_of(program, "", file, SEEDS)
    if failed(controls):
        raise NoVerdictError(f"it fails without the mutant, with one of the seeds 1 to {SEEDS}")
    broken_anyway = set().union(*map(broken_rules, controls))  # a scenario may tolerate violations
    for seeds in FAILURES, SEEDS:
        results = failed(runs_of(program, mutant.name, file, seeds))
        failures = [counted(mutant, broken_rules(result) - broken_anyway) for result in results]
        if sum(map(bool, failures)) >= FAILURES:
            return set().union(*failures)
    return set()


def by_fuzz(program, mutant):
    def search(name, seed, runs):
        return report_of(program, name, "fuzz", "--seed", seed, "--runs", runs, "--first", "--no-shrink")["failures"]

    failures = []
    seed = 0
    while len(failures) < FAILURES:
        found = seed < FUZZ_RUNS and search(mutant.name, seed + 1, FUZZ_RUNS - seed)
        if not found:
            return set()
        seed = found[0]["first"][0]["seed"]
        rules = counted(mutant, {found[0]["signature"].removeprefix("expect ")})
        if rules and not search("", seed, 1):
            failures.append(rules)
    return set().union(*failures)


@functools.cache
def violation_of(program, name):
    return report_of(program, name, "check", "--max-states", CHECK_STATES).get("violation")


def by_check(program, mutant):
    if violation_of(program, ""):
        raise NoVerdictError("it fails without the mutant")
    violation = violation_of(program, mutant.name)
    return counted(mutant, {violation["invariant"]}) if violation else set()


def by_test(program, mutant, test):
    """The rules by which the test catches the mutant; none if it does not."""
    if test == "fuzz":
        return by_fuzz(program, mutant)
    if test == "check":
        return by_check(program, mutant)
    return by_scenario(program, mutant, test)


def candidates(program, mutant):
    """The tests that are worth trying: the scenarios that fail with their own seed, and the two searches."""
    for folder in "regress", ".", "gray", "city":
        for path in sorted((SCENARIOS / folder).glob("*.yaml")):
            results = report_of(program, mutant.name, "run", path)["results"]
            if any(counted(mutant, broken_rules(result)) for result in failed(results)):
                yield str(path.relative_to(SCENARIOS))
    yield from ("fuzz", "check")
