"""Goal: the package finds and runs `sanquan`, and a program that fails never passes for one that agreed.

Method: the real program reads local files. tests/stories/safeguards.py has the cases that need a ledger.
"""

import datetime
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import sanquan
from sanquan.program import with_python_names
from sanquan.trade.file_checks import Reading, check_unsigned
from sanquan.trade.publishing import date_text


class Program(unittest.IsolatedAsyncioTestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.dict(os.environ, SANQUAN_PROGRAM="", PATH=os.environ["SANQUAN_BIN"]))
        (self.folder / "client.toml").write_text(f'chain_id = "{"00" * 32}"\nhash = "sha256"\n[[nodes]]\naddress = "127.0.0.1:1"\n')
        self.file = self.folder / "-guests.csv"
        self.file.write_text("room,phone\n1,13800138000\n2,13900139000\n")
        self.session = sanquan.AsyncClient(self.folder, "X-A", signers={"X-A": [mock.Mock()]})._session

    async def test_identifiers_are_stopped_although_the_program_lacks_the_key(self) -> None:
        self.assertIsNotNone(sanquan.AsyncClient(self.folder, "X-A")._session.program())
        self.assertIsNone(self.session.program())
        with self.assertRaisesRegex(sanquan.SanquanError, "UNDECLARED_IDENTIFIERS.* in phone;"):
            await check_unsigned(self.session, self.file, Reading(), None)
        with self.assertLogs("sanquan", "WARNING"):
            await check_unsigned(self.session, self.file, Reading(not_personal={"phone": "Reception desks"}), None)

    async def test_a_missing_or_failing_program_is_an_error(self) -> None:
        for path in (str(self.folder / "absent"), "/bin/false", "/bin/true"):
            os.environ["SANQUAN_PROGRAM"] = path
            with self.assertRaisesRegex(sanquan.SanquanError, f"^IO.*{path}"):
                await check_unsigned(self.session, self.file, Reading(), None)

    def test_advice_names_arguments_and_keeps_commands(self) -> None:
        self.assertEqual(with_python_names("add --replaces 2 or --not-personal 'tel no=REASON', or run `sanquan publish --replaces 2`"),
                         'add replaces=2 or not_personal={"tel no": "REASON"}, or run `sanquan publish --replaces 2`')

    def test_a_day_has_one_text_however_it_is_given(self) -> None:
        for day in ("2027-01-04", datetime.date(2027, 1, 4), datetime.datetime.fromisoformat("2027-01-04")):
            self.assertEqual(date_text(day), "2027-01-04")
        self.assertEqual(date_text(datetime.datetime(2027, 1, 4, 8, tzinfo=datetime.UTC)), "2027-01-04T08:00:00Z")
        self.assertRaises(sanquan.SanquanError, date_text, "2027/01/04")

    def test_a_newer_voucher_is_not_called_damaged(self) -> None:
        for verify in (sanquan.verify, sanquan.verify_trade, sanquan.verify_edition):
            self.assertRaisesRegex(sanquan.SanquanError, "UNSUPPORTED.*newer format", verify, b"\x08\x04\xf8\x01\x01", "00" * 32)
