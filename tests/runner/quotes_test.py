"""How quoted output is brought up to date."""

import unittest

from quotes import updated

OUTPUT = """\
  n5   ·1▇▇▇▇▇▇▇▇✕····3▇▇▇▇▇▇▇▇
   1.020 s  n5 leads epoch 1
  10.031 s  n4 leads epoch 2, 0.031 s after n5 crashed
  passed; digest 3af4da02a3724d900620e0d1fa29c9e6
"""


class Quotes(unittest.TestCase):
    def test_a_printed_line_stays(self):
        self.assertEqual(updated("passed; digest ...", OUTPUT), "passed; digest ...")

    def test_a_part_of_a_line_gets_the_new_numbers(self):
        self.assertEqual(updated("   9.931 s  n4 leads epoch 2, ...", OUTPUT), "  10.031 s  n4 leads epoch 2, ...")
        self.assertEqual(updated("digest " + "a1" * 16, OUTPUT), "digest 3af4da02a3724d900620e0d1fa29c9e6")

    def test_a_chart_is_replaced_by_the_most_similar_line(self):
        self.assertEqual(updated("  n5   ·1▇▇▇▇▇▇▇▇✕·····3▇▇▇▇▇▇▇", OUTPUT), OUTPUT.splitlines()[0])

    def test_a_line_that_is_gone_is_left_to_the_author(self):
        self.assertIsNone(updated("  durability is violated", OUTPUT))
