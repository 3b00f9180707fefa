"""Goal: the screen is short and in the user's language, the transcript is whole, and a failure is told wherever its chapter played.
Method: the demo's outline with made-up chapters; no network."""

import contextlib
import io
import string
import tempfile
import threading
import unittest
from concurrent.futures import CancelledError
from pathlib import Path
from unittest import mock

from scripts.demo import backstage, language, last_screen, network, outline, progress

DEADLINE_SECONDS = 30


class Language(unittest.TestCase):
    def test_the_flag_comes_before_the_profile_and_the_profile_before_the_locale(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in (("zh", 'language = "zh"'), ("broken", "language =")):
            (folder / name).mkdir()
            (folder / name / "client.toml").write_text(text)
        for typed, environment, expected in (
            (None, {}, "en"),
            (None, {"LANG": "zh_CN.UTF-8", "LC_ALL": ""}, "zh"),
            (None, {"LANG": "zh_CN.UTF-8", "LC_MESSAGES": "C"}, "en"),
            (None, {"LC_ALL": "zh_TW", "LC_MESSAGES": "C"}, "zh"),
            (None, {"LC_ALL": "C", "SANQUAN_PROFILE": "zh"}, "zh"),
            (None, {"LANG": "zh_CN", "SANQUAN_PROFILE": "broken"}, "zh"),
            ("en", {"LANG": "zh_CN", "SANQUAN_PROFILE": "zh"}, "en"),
        ):
            self.assertEqual(language.choose(typed, environment, folder), expected, environment)
        self.assertEqual(language.choose(None, {}, folder / "zh"), "zh")

    def test_both_languages_tell_the_same_figures(self):
        for chapter in outline.CHAPTERS:
            english, chinese = ({part[1:3] for part in string.Formatter().parse(text) if part[1]} for text in chapter.result)
            self.assertEqual(english, chinese)


def counts(_stage, step, figures):
    step.note("a detail")
    figures["count"] = 7


def fails(_stage, step, _figures):
    step.note("the last step")
    raise TimeoutError


class Outline(unittest.TestCase):
    def setUp(self):
        self.screen = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.transcript = self.enterContext(mock.patch.object(progress.SCREEN, "transcript", io.StringIO()))
        self.enterContext(mock.patch.object(progress, "TERMINAL", False))
        self.stage = mock.Mock(backstage=backstage.Backstage(), has_market=False)
        self.addCleanup(self.stage.backstage.end, [])

    def play(self, *plays, early=()):
        chapters = [outline.Chapter(play, ("Title", "标题"), ("{count} sold", "售出 {count} 份")) for play in plays]
        with mock.patch.multiple(outline, CHAPTERS=chapters, EARLY={plays[0]: early}):
            outline.play(self.stage, {})

    def test_a_chapter_takes_two_lines_and_leaves_its_details_to_the_transcript(self):
        with mock.patch.object(language, "current", "zh"):
            self.play(counts)
        self.assertEqual(self.screen.getvalue(), " 1. 标题\n    售出 7 份\n")
        self.assertIn(" 1. 标题\n    a detail\n    售出 7 份\n", self.transcript.getvalue())

    def test_the_next_command_repeats_the_choices_of_this_run(self):
        self.stage.licences.next_purchase.return_value = ("inn", "L-1")
        for keep, lang, data, build, ending in (
            (0, None, None, "", "  ./demo --keep"),
            (0, "zh", Path("/my data"), "my build", "  SANQUAN_BUILD_DIR='my build' ./demo --keep --data '/my data' --lang zh"),
            (1, "zh", Path("/my data"), "my build", "--as inn --lang zh"),
        ):
            with mock.patch.dict("os.environ", SANQUAN_BUILD_DIR=build):
                last_screen.show_next(self.stage, "out", "sanquan", mock.Mock(keep=keep, lang=lang, data=data))
            self.assertTrue(self.screen.getvalue().endswith(ending + "\n"), self.screen.getvalue())

    def test_verbose_prints_the_transcript(self):
        with mock.patch.object(progress.SCREEN, "verbose", True):
            self.play(counts)
        self.assertEqual(self.screen.getvalue(), self.transcript.getvalue())

    def test_a_failure_backstage_is_told_in_its_turn_and_ends_the_later_chapters(self):
        later = mock.Mock()
        with self.assertRaises(TimeoutError):
            self.play(counts, fails, later, early=(fails, later))
        self.stage.backstage.pool.shutdown()
        self.assertIn("the last step", self.screen.getvalue().partition(" 2. Title")[2])
        later.assert_not_called()

    def test_early_chapters_keep_the_order_of_the_story(self):
        """Otherwise a chapter that was called off would be told before the one that failed."""
        plays = [chapter.play for chapter in outline.CHAPTERS]
        turns = [(plays.index(later), at) for at, play in enumerate(plays) for later in outline.EARLY.get(play, ())]
        self.assertEqual(turns, sorted(turns))
        self.assertTrue(all(turn > begins for turn, begins in turns))

    def test_a_chapter_that_is_called_off_starts_no_program(self):
        has_begun = threading.Event()

        def chapter():
            has_begun.set()
            self.stage.backstage.called_off.wait(DEADLINE_SECONDS)
            network.Network("no-programs", "no-network").start()

        outcome = self.stage.backstage.begin(chapter)
        has_begun.wait(DEADLINE_SECONDS)
        self.stage.backstage.end([])
        self.assertIsInstance(outcome.exception(0), CancelledError)


if __name__ == "__main__":
    unittest.main()
