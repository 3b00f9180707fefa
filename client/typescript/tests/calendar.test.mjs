// Goal: the newest edition follows the date, a second file is remarked on, and a day can say that it has no data.
// Method: run.py starts a strict network and `sanquan serve`. All dates lie days in the past, so the hour plays no part.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { openProfile } from "../dist/node.js";

const [profile, began] = [process.env.SANQUAN_PROFILE, Date.now()];
const beside = (name) => join(dirname(profile), name);
const day = (daysAgo) => new Date(began - daysAgo * 86_400_000).toJSON().slice(0, 10);

function file(daysAgo, text) {
  const path = beside(`snow-${day(daysAgo)}.csv`);
  writeFileSync(path, text);
  return path;
}

test("editions belong to the periods of their dates", async () => {
  const names = ["lake-port", "lake-weather", "data-exchange", "secrecy-authority", "sector-authority"];
  const [buyer, seller, exchange, ...offices] = await Promise.all(names.map((name) => openProfile(profile, name)));
  const terms = { title: "Snow", sector: "Tourism", price: "3.00:CNY", term: "30d", updates: "daily", history: "all" };
  const first = file(9, "first snow");
  const { asset } = await seller.sell(first, terms);
  for (const office of offices) await office.cases.approve(asset, { evidence: "ab".repeat(32) });
  const { listing } = await seller.sell(first, terms);
  await exchange.cases.approveListing(listing);
  await seller.publish(asset, file(3, "new snow"));
  assert.equal((await seller.publish(asset, file(7, "old snow"))).olderThan, 2);
  assert.equal((await seller.publish(asset, file(7, "more old snow"))).samePeriodAs, 3);
  assert.deepEqual((await seller.editions.noData(asset, day(5))).noData, [new Date(`${day(5)}T00:00+08:00`)]);
  await buyer.buy(listing, { to: beside("snow-bought.csv") });
  await buyer.fetch(asset, { to: beside("snow-newest.csv") });
  assert.equal(readFileSync(beside("snow-newest.csv"), "utf8"), "new snow");
});
