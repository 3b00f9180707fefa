"""Trades with the Python package, once for each line of its input. README.md gives the form of the lines."""

import json
import os
import sys
import time
from unittest import mock

import sanquan


def act(client, wish):
    match wish["job"]:
        case "buy":
            return client.buy(wish["listing"], to=wish["out"], max_price=wish["max_price"], reference=wish["anew"])
        case "renew":
            return client.renew(wish["asset"])
        case "call":
            with client.api(wish["listing"], limit="2,000.00:CNY") as api:
                return api.call("rain")
        case "refund":
            return client.orders.refund(wish["order"], money=wish["money"])


def play(wish):
    real_time = time.time
    with (mock.patch("time.time", lambda: real_time() + wish["clock_ms"] / 1000),
          sanquan.Client(organisation=os.environ["SANQUAN_MEMBER"], timeout=wish["patience_ms"] / 1000) as client):
        try:
            result = act(client, wish)
        except sanquan.SanquanError as error:
            return {"code": error.code, "text": str(error)}
        return {"code": "OK", "text": str(result)}


for line in sys.stdin:
    print(json.dumps(play(json.loads(line))), flush=True)
