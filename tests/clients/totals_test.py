"""Goal: whatever window a seller chooses and whatever it answers, the buyer signs only for calls that it has made.

Method: a scripted seller offers a window as large as the meter, and notes the total that each request signs for.
"""

import re
from contextlib import suppress

import sanquan
from scripted import ScriptedCase, problem

PAID = 200, b"rain", "X-Sanquan-Answer: charged", "X-Sanquan-Meter: M-1"
SIGN_MORE = 402, problem(402, "CALL_TOTAL_NEEDED")[1] | {"answered": "99999"}


class Totals(ScriptedCase):
    def totals(self, *answers):
        signed = []

        def seller(request):
            signed.append(int(re.search(r"total=(\d+)", request.headers["Authorization"])[1]))
            return answers[len(signed) - 1]

        api = self.api(self.serve([seller]), calls=100_000)
        for _ in answers:
            with suppress(sanquan.SanquanError):
                if len(signed) < len(answers):
                    api.call("stations")
        return signed

    def test_refusals_and_retries_raise_no_total(self):
        self.assertEqual(self.totals(SIGN_MORE, problem(502, "CALL_FAILED"), problem(503, "BUSY"), SIGN_MORE), [1] * 4)

    def test_an_answer_or_a_call_in_doubt_raises_it_by_one(self):
        self.assertEqual(self.totals(PAID, SIGN_MORE, PAID, (200, b"no header"), SIGN_MORE), [1, 2, 2, 3, 4])
