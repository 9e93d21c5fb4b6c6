"""The checker credits no test for a mutant that it does not catch. usage: catch_test.py BELLWETHER_MUTANTS"""

import pathlib
import sys
import tempfile
import unittest

import catch
from mutant import Mutant

HIGHEST_RETURNS = "version: 1\nnodes: 3\nduration: 40s\nfaults: [{at: 3s, crash: n3, for: 5s}]\n"


def rules_of(name, noticed_by, expect):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(f"{HIGHEST_RETURNS}expect: {{{expect}}}\n")
        file.flush()
        return catch.by_test(pathlib.Path(sys.argv[1]).resolve(), Mutant(pathlib.Path(name), noticed_by, []), file.name)


class Catch(unittest.TestCase):
    def test_only_a_named_rule_counts(self):
        self.assertEqual(rules_of("never-bullies", {"bully"}, ""), {"bully"})
        self.assertEqual(rules_of("never-bullies", {"durability"}, ""), set())

    def test_a_mutant_without_effect_survives(self):
        self.assertEqual(rules_of("yellow-skipped", set(), ""), set())

    def test_a_scenario_that_fails_anyway_gives_no_verdict(self):
        with self.assertRaisesRegex(catch.NoVerdictError, "fails without the mutant"):
            rules_of("never-bullies", set(), "final_leader: n1")

    def test_a_rule_that_is_violated_anyway_does_not_count(self):
        expect = "settle: 10ms, tolerated: [bully, stability], final_leader: n3"
        self.assertEqual(rules_of("never-bullies", set(), expect), {"final_leader"})


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
