"""Goal: whatever window a seller chooses and whatever it answers, the buyer signs only for calls that it has made.

Method: a scripted seller offers a window as large as the meter, and notes the total that each request signs for.
"""

import re
from contextlib import suppress
from unittest import mock

import sanquan
from sanquan.trade.call_licence import OpenedMeter
from scripted import KEY, ScriptedCase, problem

CALLS = 100_000
METER = OpenedMeter("M-1", KEY, CALLS, "X-SELLER", sanquan.CallOffer((sanquan.Route("ask", "GET", ""),), None, 1, CALLS))
PAID = 200, b"rain", "X-Sanquan-Answer: charged", "X-Sanquan-Meter: M-1"
SIGN_MORE = 402, problem(402, "CALL_TOTAL_NEEDED")[1] | {"answered": "99999"}


class Totals(ScriptedCase):
    def totals(self, *answers):
        signed = []

        def seller(request):
            signed.append(int(re.search(r"total=(\d+)", request.headers["Authorization"])[1]))
            return answers[len(signed) - 1]

        client = self.client([(200, {"service": {"address": self.serve([seller]), "tls_key": self.pin}})])
        with (mock.patch("sanquan.trade.meters.AsyncMeters.close"),
              sanquan.Api(sanquan.AsyncApi(client._client._session, METER), client._thread) as api):
            for _ in answers:
                with suppress(sanquan.SanquanError):
                    if len(signed) < len(answers):
                        api.call("ask")
        return signed

    def test_refusals_and_retries_raise_no_total(self):
        self.assertEqual(self.totals(SIGN_MORE, problem(502, "CALL_FAILED"), problem(503, "BUSY"), SIGN_MORE), [1] * 4)

    def test_an_answer_or_a_call_in_doubt_raises_it_by_one(self):
        self.assertEqual(self.totals(PAID, SIGN_MORE, PAID, (200, b"no header"), SIGN_MORE), [1, 2, 2, 3, 4])
