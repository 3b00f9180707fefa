// Goal: every answered call is paid once, nothing else is paid, and neither the limit nor the window is ever passed.
// Method: run.py starts `sanquan serve` before a real service. A relay on loopback loses the answer that a test chooses.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { test } from "node:test";
import { inspect } from "node:util";
import { openProfile } from "../dist/node.js";
import { Orders } from "../dist/trade/orders.js";
import { all } from "./support.mjs";

const { SANQUAN_PROFILE: profile, SANQUAN_PER_CALL: listing, SANQUAN_PACKAGE: bundle } = process.env;
const [buyer, seller] = await Promise.all(["lake-ferry", "lake-weather"].map((name) => openProfile(profile, name)));
const { address, tls_key } = (await buyer.get(`/v1/services/${seller.identity.organisation}`)).service;
const publish = (changes) => seller.send([{ publish_service: { address, tls_key, ...changes } }]);
const refused = (code, promise) => assert.rejects(promise, { code });

async function purse() {
  const before = (await buyer.balances.get()).minor;
  return async () => before - (await buyer.balances.get()).minor;
}

test("only answers are paid, and the rest comes back", async () => {
  const paid = await purse();
  const api = await buyer.api(listing, { limit: "1.00:CNY" });
  assert.deepEqual([api.callsLeft, api.offer.window, await paid()], [500, 10, 100n]);
  const { query } = (await api.call("rain", { query: { "a&b": "昆" } })).json();
  assert.equal(query, "a%26b=%E6%98%86");
  assert.deepEqual((await api.call("echo", { json: { days: 3 } })).json(), { days: 3 });
  assert.equal((await api.call("echo")).text(), "");
  const [first, again] = await Promise.all([1, 2].map(() => api.call("rain", { id: "report-1" })));
  assert.deepEqual([again.text(), first.repeated, again.repeated], [first.text(), false, true]);
  await refused("CALL_ID_USED", api.call("echo", { id: "report-1" }));
  await refused("CALL_FAILED", api.call("trouble", { query: { status: 500 } }));
  await refused("CALL_ROUTE_UNKNOWN", api.call("../rain"));
  await refused("BAD_REQUEST", api.call("rain", { body: "x" }));
  assert.equal((await api.call("trouble", { query: { status: 404 } })).charged, false);
  assert.equal((await api.call("trouble", { query: { status: 204 } })).status, 204);
  await api.call("rain");
  assert.doesNotMatch(inspect(api, { depth: 2 }), /[0-9a-f]{128}/);
  const meter = await api.close();
  assert.deepEqual([meter.status, meter.claimed, `${meter.left}`, await paid()], ["CLOSED", 6, "CNY 0.98", 2n]);
  await refused("METER_CLOSED", api.call("rain"));
});

test("a REST service is read to its last page", async () => {
  assert.equal((await buyer.routes(process.env.SANQUAN_LAKES))[0].parameters[0].name, "lake");
  const api = await buyer.api(process.env.SANQUAN_LAKES, { limit: "1.00:CNY" });
  for (const isRepeat of [false, true]) {
    const pages = await all(api.pages("levels", { path: { lake: "滇" }, id: "survey" }));
    const seen = pages.map((page) => [page.json().path, page.repeated]);
    assert.deepEqual(seen, Array(2).fill(["/lakes/%E6%BB%87/levels/", isRepeat]));
  }
  assert.equal((await api.call("levels/a", { headers: { "If-None-Match": '"v1"' } })).status, 304);
  assert.equal((await api.call("levels/old")).headers.get("Location"), "/levels/new");
  await assert.rejects(api.call("levels/busy"), { code: "CALL_FAILED", retryAfterMs: 120_000 });
  assert.equal((await api.close()).claimed, 2);
});

test("the limit holds among parallel calls", async () => {
  const paid = await purse();
  const api = await buyer.api(listing, { limit: "0.05:CNY" });
  const results = await Promise.allSettled(Array.from({ length: 30 }, () => api.call("rain")));
  const failures = results.flatMap(({ reason }) => reason?.code ?? []);
  assert.deepEqual(failures, Array(5).fill("CALL_LIMIT_REACHED"));
  assert.deepEqual([(await api.close()).claimed, await paid()], [25, 5n]);
});

test("programs that start together share one licence", async () => {
  const apis = await Promise.all([1, 2, 3].map(() => buyer.api(listing, { limit: "0.01:CNY", reference: "together" })));
  const meters = await Promise.all(apis.map((api) => api.close()));
  assert.equal(new Set(meters.map(({ order }) => order)).size, 1);
});

test("a lost answer is paid once", async () => {
  let loses = false;
  const relay = createServer((near) => {
    const far = connect(Number(address.split(":")[1]), address.split(":")[0]).unref();
    const cut = () => [near, far].forEach((socket) => socket.destroy());
    near.unref().on("error", cut).on("close", cut).pipe(far).on("error", cut).on("close", cut);
    far.on("data", (bytes) => (loses ? ((loses = false), cut()) : near.write(bytes)));
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  await publish({ address: `127.0.0.1:${relay.address().port}` });
  try {
    const api = await buyer.api(listing, { limit: "1.00:CNY" });
    await api.call("rain");
    loses = true;
    assert((await api.call("echo", { body: "once" })).repeated);
    assert.deepEqual([(await api.close()).claimed, api.callsLeft], [2, 498]);
  } finally {
    relay.close();
    await publish();
  }
});

test("nothing is paid unless a call can follow", async () => {
  const [paid, reference] = [await purse(), "never"];
  await refused("CALL_LIMIT_NEEDED", buyer.api(listing, { reference }));
  await refused("PRICE_ABOVE_LIMIT", buyer.api(bundle, { reference, limit: "4.99:CNY" }));
  await refused("INSUFFICIENT_FUNDS", buyer.api(listing, { reference, limit: "9,000,000.00:CNY" }));
  await refused("ACCESS_CALLS_ONLY", buyer.buy(listing, { reference, to: `${profile}/never` }));
  await publish({ tls_key: "ab".repeat(32) });
  await refused("SELLER_KEY_WRONG", buyer.api(bundle, { reference, limit: "5.00:CNY" })).finally(publish);
  assert.deepEqual([await buyer.orders.byReference(reference), await paid()], [undefined, 0n]);
});

test("another delivery than the ordered one is not accepted", async (t) => {
  const placed = await buyer.orders.create(listing, { reference: "other" });
  const order = await seller.orders.deliver(placed, placed);
  // Only a network that is not strict would record it.
  t.mock.method(Orders.prototype, "byReference", async () => ({ ...order, delivered: "ab".repeat(32) }));
  await refused("WRONG_CONTENT", buyer.api(listing, { limit: "1.00:CNY", reference: "other" }));
  assert.equal((await buyer.orders.get(order)).status, "DELIVERED");
});

test("a package is bought once, and an abandoned meter gives its calls back", async () => {
  const paid = await purse();
  await buyer.orders.create(process.env.SANQUAN_BESIDE_PACKAGE); // then `sanquan call` too takes the reference below
  await (await buyer.api(bundle, { limit: "5.00:CNY" })).call("rain");
  await refused("USE_COUNT_EXCEEDED", buyer.api(bundle));
  const [meter] = await buyer.meters.list();
  assert.equal(meter.order, (await buyer.orders.byReference(`call-${bundle}`)).id);
  assert.equal((await buyer.meters.close(meter)).claimed, 1);
  const api = await buyer.api(bundle);
  await Promise.all([api.call("rain"), api.call("rain")]);
  await refused("CALL_LIMIT_REACHED", api.call("rain"));
  assert.deepEqual([(await api.close()).claimed, await paid()], [2, 500n]);
});

test("the rest of a package can be disputed", async () => {
  const [paid, { orders }, reason] = [await purse(), buyer, "It is down."];
  const api = await buyer.api(bundle, { limit: "5.00:CNY", reference: "disputed" });
  await api.call("rain");
  const { order } = await api.close();
  const decide = async (office, refund) =>
    (await openProfile(profile, office)).send([{ resolve_complaint: { order, refund, reason } }]);
  const deposit = (await seller.orders.deposits()).find((one) => one.order === order);
  assert.deepEqual([deposit.status, deposit.rest.minor, deposit.ripe], ["OPEN", 334n, false]);
  assert.equal((await orders.complain(order, { reason })).complaint.onSilence, "BUYER_REFUNDED");
  assert.deepEqual((await orders.withdrawComplaint(order)).remedies, ["complain"]);
  await orders.complain(order, { reason });
  assert.equal((await seller.orders.referComplaint(order, { reason })).complaint.onSilence, "DECISION_AWAITED");
  await decide("data-exchange", false);
  assert.equal((await orders.appeal(order, { reason })).complaint.stage, "APPEALED");
  await decide("informatisation-authority", true);
  assert.deepEqual([(await orders.settleDeposit(order)).deposit.status, await paid()], ["RETURNED", 166n]);
});
