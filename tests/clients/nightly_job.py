"""A seller's job, which nights_test.py runs in each installation. Usage: nightly_job.py TITLE PROGRAM_FOR_THE_NIGHTS"""

import datetime
import os
import sys

import pandas
import sanquan

NIGHTS, CORRECTED, REPEATED, LATE = 30, 12, 20, 5


def day_of(night: int) -> datetime.date:
    return datetime.date(2020, 1, 1) + datetime.timedelta(days=night)


def readings(title: str, night: int) -> pandas.DataFrame:
    """On most nights the codes look like numbers. Two rows are equal on purpose."""
    return pandas.DataFrame({"day": day_of(night), "station": ["007" if night % 7 == 3 else "53", "120", "120"],
                             "rain_mm": [night / 7, None, None], "gauges": pandas.array([None, night, night], "Int64"),
                             "checked": [True, False, False], "remark": [f'{title}: 大雨, "heavy"\nat dawn', "NA", "NA"]})


def main(title: str, program: str) -> None:
    with sanquan.Client("net", "lake-ferry") as seller:
        sale = seller.sell(readings(title, 0), date=day_of(0), title=title, sector="Tourism", price="300.00:CNY", term="30d", rows="add",
                           updates="daily", history="all", host="data-exchange", promise_columns=True, wait="2m")
    os.environ["SANQUAN_PROGRAM"] = program
    with sanquan.Client("net", "lake-ferry") as seller:
        for night in range(1, NIGHTS):
            if night != LATE:
                frame = readings(title, night)
                seller.publish(sale.asset, frame.assign(rain_mm=999.0) if night == CORRECTED else frame, date=day_of(night))
        for night in (CORRECTED, REPEATED, LATE, CORRECTED):
            seller.publish(sale.asset, readings(title, night), date=str(day_of(night)))
    print(sale.asset, sale.listing, sanquan.__file__)


if __name__ == "__main__":
    main(*sys.argv[1:])
