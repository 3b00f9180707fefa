"""Buys with the Python package, once for each line of its input. README.md gives the form of the lines."""

import json
import os
import sys
import time
from unittest import mock

import sanquan


def play(wish):
    real_time = time.time
    with (mock.patch("time.time", lambda: real_time() + wish["clock_ms"] / 1000),
          sanquan.Client(organisation=os.environ["SANQUAN_BUYER"], timeout=wish["patience_ms"] / 1000) as client):
        try:
            purchase = client.buy(wish["listing"], to=wish["out"], max_price=wish["max_price"], reference=wish["anew"])
        except sanquan.SanquanError as error:
            return {"code": error.code, "text": str(error)}
        return {"code": "OK", "text": str(purchase)}


for line in sys.stdin:
    print(json.dumps(play(json.loads(line))), flush=True)
