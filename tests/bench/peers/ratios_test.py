# SPDX-License-Identifier: GPL-3.0-or-later
"""The ratios by which the benchmark judges its targets."""

import unittest

from ratios import Ratio, ratio_of


class RatiosTest(unittest.TestCase):
    def test_a_slowdown_within_one_round_spoils_only_that_round(self):
        self.assertEqual(ratio_of([6, 6, 6, 3, 3], [2, 2, 1, 1, 1]).median, 3)

    def test_the_interval_is_that_of_the_sign_test(self):
        for rounds, interval in ((1, None), (4, None), (5, (1, 5)), (8, (2, 7)), (11, (3, 9)), (20, (6, 15))):
            self.assertEqual(ratio_of(range(rounds, 0, -1), [1] * rounds).interval, interval)

    def test_a_verdict_says_when_it_may_be_noise(self):
        ratio = Ratio(3.0, (2.5, 3.5))
        self.assertEqual(ratio.verdict(2, is_minimum=True), "met")
        self.assertEqual(ratio.verdict(2, is_minimum=False), "**not met**")
        self.assertEqual(ratio.verdict(3, is_minimum=True), "met, may be noise")
        self.assertEqual(ratio.verdict(3.2, is_minimum=True), "**not met**, may be noise")
        self.assertEqual(Ratio(3.0, None).verdict(2, is_minimum=True), "met, may be noise")


if __name__ == "__main__":
    unittest.main()
