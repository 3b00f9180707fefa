"""Goal: no test passes on a kill that hit nothing. Method: try to kill commands that have ended."""

import subprocess
import unittest

from kills import Rounds, kill_when
from network import Failure, kill


def ended():
    with subprocess.Popen(["true"]) as command:
        return command


def running():
    return subprocess.Popen(["tail", "-f", "/dev/null"])


class Kills(unittest.TestCase):
    def test_killing_nothing_fails(self):
        self.assertRaises(Failure, kill, ended())
        self.assertRaises(Failure, kill_when, lambda: lambda: True, ended)
        rounds = Rounds([("buyer", "order", 0)])
        with self.assertRaises(Failure):
            for _ in rounds:
                rounds.kill(ended())

    def test_a_late_kill_is_tried_again(self):
        starts = [ended, running, ended, running, running]
        kill_when(lambda: lambda: True, lambda: starts.pop(0)())
        rounds, played = Rounds([("buyer", "order", 1), ("buyer", "accept", 1)]), []
        for number, (_, step, delay) in rounds:
            rounds.kill(starts.pop(0)())
            played.append((number, step, delay))
        self.assertEqual(played, [(1, "order", 1), (2, "order", 0), (3, "accept", 1)])


if __name__ == "__main__":
    unittest.main()
