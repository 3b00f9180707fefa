"""The safeguards of selling, publishing, changing terms, buying and renewing, with the outcome that every program owes.

The stories follow each other, and each player has products of its own. `alone` is the outcome for a library without the program.
"""

from safeguard_steps import Approve, Bypass, Step, Wish, day

RAIN = "station,rain_mm\n{own},{n}.5\nDali,3.5\n"
PEOPLE = "station,rain_mm\n{own},{n}.5\n13800138000,3.5\n13900139000,4.5\n13700137000,1.5\n"
WIND = "station,wind\n{own},{n}.5\nDali,3.5\n"
NO_ROWS = "station,rain_mm\n"
ERROR_PAGE = "<html><head><title>502 Bad Gateway</title></head><body>{own}</body></html>\n"
BINARY = "\0\1\2\3{own}" + "\0\1" * 300_000  # more than the first piece of an upload

HOTLINES = {"station": "These are the stations' hotlines."}
SERIES = {"updates": "daily", "history": "all", "plan": "month", "date": day(-20), "vat": "6% extra"}
UNINSPECTED = {"code": "OK", "warns": "not inspected", "adds": 1}
NEEDS_PROGRAM = {"code": "UNSUPPORTED", "says": "sanquan", "adds": 0}

STORIES: dict[str, list[Step]] = {
    "mistakes_register_nothing": [
        Wish("sell", "empty", "", code="BAD_REQUEST", says="is empty"),
        Wish("sell", "untaxed", RAIN, {"vat": "6"}, code="BAD_VAT", says="6%"),
        Wish("sell", "unhosted", RAIN, {"host": "lake-ferry"}, code="NOT_A_HOST")],
    "selling_identifiers": [
        Wish("sell", "people", PEOPLE, code="UNDECLARED_IDENTIFIERS", says="station", alone=UNINSPECTED),
        Wish("sell", "people", PEOPLE, {"not_personal": HOTLINES}, adds=1, alone={"adds": 0})],
    "doubtful_sales": [
        Wish("sell", "binary", BINARY, adds=1, warns="not inspected"),
        Wish("sell", "minutes", RAIN, {"term": "6m"}, adds=1, warns="less than a day")],
    "a_hosted_series": [
        Wish("sell", "rain", RAIN, SERIES, adds=1, is_inspected=True, alone=UNINSPECTED | {"is_inspected": False}), Approve("rain"),
        Wish("sell", "rain", RAIN, SERIES, vat="6% extra"), Approve("rain"), Wish("sell", "rain", RAIN, SERIES),
        Wish("buy", "rain", options={"max_price": "299.99:CNY"}, code="PRICE_ABOVE_LIMIT"),
        Wish("buy", "rain", adds=1, order="SETTLED", warns="VAT")],
    "a_night_and_its_repeats": [
        Wish("publish", "rain", "", {"date": day(-19)}, code="BAD_REQUEST", says="is empty"),
        Wish("publish", "rain", RAIN, {"date": day(-19), "rows": "add"}, n=2, adds=1, alone=UNINSPECTED),
        Wish("publish", "rain", RAIN, {"date": day(-19), "rows": "add"}, n=2),
        Wish("publish", "rain", RAIN, {"date": day(-19), "rows": "replace"}, n=2, code="BAD_REQUEST"),
        Wish("publish", "rain", RAIN, {"date": day(-19), "rows": "add"}, n=3, adds=1, corrects=2),
        Wish("publish", "rain", RAIN, {"date": day(-19), "rows": "add"}, n=2, warns="replaces"),
        Wish("publish", "rain", RAIN, {"replaces": 3}, n=4, adds=1, corrects=3),
        Wish("publish", "rain", RAIN, {"replaces": 99}, n=5, code="EDITION_UNKNOWN"),
        Wish("publish", "rain", RAIN, {"date": day(-20)}, n=6, adds=1, warns="already"),
        Wish("publish", "rain", RAIN, {"date": day(-21)}, n=6, adds=1, warns="same bytes"),
        Wish("publish", "rain", RAIN, n=6, warns="nothing was added")],
    "publishing_identifiers": [
        Wish("publish", "rain", PEOPLE, {"date": day(-18)}, code="UNDECLARED_IDENTIFIERS", says="station", alone=UNINSPECTED),
        Wish("publish", "rain", PEOPLE, {"date": day(-18), "not_personal": HOTLINES}, adds=1, alone={"adds": 0})],
    "columns_without_a_promise": [
        Wish("publish", "rain", WIND, {"date": day(-17)}, adds=1, warns="rain_mm", alone=UNINSPECTED),
        Wish("publish", "rain", BINARY, {"date": day(-16)}, adds=1, warns="cannot be read", alone=UNINSPECTED),
        Wish("sync", "rain")],
    "new_terms_keep_the_vat": [
        Wish("reprice", "rain", options={"price": "330.00:CNY"}, adds=1, vat="6% extra"),
        Wish("reprice", "rain", options={"price": "330.00:CNY"}), Approve("rain"),
        Wish("add_plan", "rain", options={"plan": "quarter", "price": "900.00:CNY", "term": "90d"}, adds=1, vat="6% extra"),
        Wish("set_vat", "rain", options={"vat": "exempt"}, vat="exempt")],
    "renewing_at_a_higher_price": [
        Wish("renew", "rain", code="PRICE_ABOVE_LIMIT"),
        Wish("renew", "rain", options={"max_price": "330.00:CNY"}, adds=1, order="SETTLED"),
        Wish("renew", "rain", options={"max_price": "330.00:CNY"})],
    "a_seller_keeps_its_promise": [
        Wish("sell", "river", RAIN, SERIES | {"promise_columns": True}, adds=1, alone=NEEDS_PROGRAM),
        Wish("sell", "river", RAIN, SERIES | {"promise_columns": True}, by_command=True, alone={"adds": 1}), Approve("river"),
        Wish("sell", "river", RAIN, SERIES), Approve("river"),
        *(Wish("publish", "river", data, {"date": day(-ago)}, code="COLUMNS_PROMISED", alone=UNINSPECTED)
          for ago, data in ((19, ERROR_PAGE), (18, NO_ROWS), (17, WIND))),
        Wish("publish", "river", WIND, {"date": day(-16), "new_columns": True}, n=2, adds=1, alone=NEEDS_PROGRAM)],
    "a_buyer_notices_a_broken_promise": [
        Bypass("river", "lake,depth\nErhai,20\n", day(-15)),
        Wish("renew", "river", code="NOTHING_TO_RENEW"),
        Wish("buy", "river", code="NOT_AS_DESCRIBED", says="complain", adds=1, order="DELIVERED", alone=UNINSPECTED | {"order": "SETTLED"}),
        Wish("buy", "river", options={"accept_anyway": True}, order="SETTLED"),
        Bypass("river", "lake,depth\nErhai,21\n", day(-14)),
        Wish("sync", "river", warns="not as described", alone={"warns": "not inspected"}),
        Wish("renew", "river", code="NOT_AS_DESCRIBED", adds=1, order="DELIVERED", alone=UNINSPECTED | {"order": "SETTLED"})],
}

WITH_THE_HOST_DOWN: dict[str, list[Step]] = {
    "nothing_is_recorded": [
        Wish("publish", "rain", RAIN, {"date": day(-10), "patience_ms": 3000}, n=7, code="SELLER_UNREACHABLE")],
}

WITH_THE_HOST_BACK: dict[str, list[Step]] = {
    "the_night_is_repeated": [Wish("publish", "rain", RAIN, {"date": day(-10)}, n=7, adds=1)],
}
