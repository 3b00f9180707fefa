"""Trades with the Python package, once for each line of its input. README.md gives the form of the lines."""

import json
import logging.handlers
import os
import sys
import time
from unittest import mock

import sanquan

OPTIONS = ("title", "sector", "price", "term", "updates", "history", "plan", "date", "vat", "host", "promise_columns", "not_personal",
           "replaces", "rows", "new_columns", "accept_anyway")
heard = logging.handlers.BufferingHandler(1000)
logging.getLogger("sanquan").addHandler(heard)


def act(client, wish):
    options = {name: wish[name] for name in OPTIONS if name in wish}
    match wish["job"]:
        case "sell":
            return client.sell(wish["file"], **options)
        case "publish":
            return client.publish(wish["asset"], wish["file"], **options)
        case "reprice":
            return client.listings.reprice(wish["listing"], **options)
        case "add_plan":
            return client.listings.add_plan(wish["listing"], options.pop("plan"), **options)
        case "set_vat":
            return client.listings.set_vat(wish["listing"], **options)
        case "sync":
            return client.sync(wish["asset"], to=wish["out"])
        case "buy":
            return client.buy(wish["listing"], to=wish["out"], max_price=wish["max_price"], reference=wish["anew"], **options)
        case "renew":
            return client.renew(wish["asset"], max_price=wish["max_price"])
        case "call":
            with client.api(wish["listing"], limit="2,000.00:CNY") as api:
                return api.call("rain")
        case "refund":
            return client.orders.refund(wish["order"], money=wish["money"])


def play(wish):
    real_time = time.time
    with (mock.patch("time.time", lambda: real_time() + wish["clock_ms"] / 1000),
          sanquan.Client(organisation=wish.get("as", os.environ["SANQUAN_MEMBER"]), timeout=wish["patience_ms"] / 1000) as client):
        try:
            result = act(client, wish)
        except sanquan.SanquanError as error:
            return {"code": error.code, "text": str(error)}
        return {"code": "OK", "text": str(result)}


for line in sys.stdin:
    print(json.dumps(play(json.loads(line)) | {"warnings": [record.getMessage() for record in heard.buffer]}), flush=True)
    heard.flush()
