// Goal: a series is sold, followed, corrected, renewed and refunded, and the command line continues the same folder.
// Method: run.py starts a strict network and `sanquan serve`. The tests build on each other, in this order.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { decode, encode, toHex, verifyEdition, verifyFile } from "../dist/index.js";
import { fingerprint, openProfile } from "../dist/node.js";
import { Session } from "../dist/trade/session.js";
import { sanquan } from "./support.mjs";

const profile = process.env.SANQUAN_PROFILE;
const [buyer, seller, exchange, sector, secrecy] = await Promise.all(
  ["lake-port", "lake-weather", "data-exchange", "sector-authority", "secrecy-authority"].map((name) =>
    openProfile(profile, name),
  ),
);
const evidence = "ab".repeat(32);
const beside = (name) => join(dirname(profile), name);
const to = beside("followed/");
const numbers = (held) => held.map(({ edition }) => edition.number);
const files = (subfolder = "") => readdirSync(join(to, subfolder)).filter((name) => name.startsWith("0"));

function cli(as, ...words) {
  const answers = sanquan(["--profile", profile, ...words, "--as", as]);
  assert.ifError(answers.at(-1).error);
}

function write(name, text = `${name}\n`) {
  writeFileSync(beside(name), text);
  return beside(name);
}

async function approved(listing) {
  await exchange.cases.approveListing(listing.id);
  return listing;
}

// The README's example then continues the sale of the river's levels.
const month = { sector: "Tourism", price: "300.00:CNY", term: "30d" };
const series = { ...month, updates: "daily", history: "all", plan: "month" };
const levels = write("river-2026-12-27.csv", "day,level_m\n2026-12-27,3.2\n");
const sellAll = async () => [
  await seller.sell(write("tide-2026-12-27.csv"), { ...series, title: "Tides" }),
  await seller.sell(write("depths.csv"), { ...month, title: "Depths" }),
  await seller.sell(levels, { ...series, title: "River levels", rows: "add" }),
];
for (const { asset } of await sellAll())
  for (const office of [secrecy, sector]) await office.cases.approve(asset, { evidence });
const sales = await sellAll();
for (const sale of sales) await exchange.cases.approveListing(sale.listing);
const [{ asset, listing }, once] = sales;

test("a trial leads to a subscription at an agreed price", async () => {
  await seller.publish(asset, write("tide-2026-12-28.csv"));
  await assert.rejects(buyer.renew(asset), { code: "NOTHING_TO_RENEW" });
  const trial = await approved(await seller.listings.addPlan(listing, { name: "trial", term: "7d", trial: true }));
  assert.equal(String((await buyer.listings.plans(asset)).map(({ plan }) => plan.name)), "trial,month");
  assert.deepEqual(numbers((await buyer.buy(trial, { to })).editions), [2]);
  await assert.rejects(buyer.fetch(asset, { to: beside("first.csv"), edition: 1 }), { code: "EDITION_NOT_INCLUDED" });
  await assert.rejects(buyer.buy(trial, { to, reference: "again" }), { code: "TRIAL_USED" });
  const offer = (price) => seller.offers.create(listing, { to: buyer.identity.organisation, price });
  await seller.offers.withdraw(await offer("100.00:CNY"));
  const standing = await offer("200.00:CNY");
  assert.deepEqual([await buyer.offers.list(), standing.until > new Date()], [[standing], true]);
  const { order } = await buyer.buy(listing, { to, maxPrice: "200.00:CNY" });
  assert.deepEqual([`${order.price}`, order.deposit.subscription], ["CNY 200.00", true]);
  assert.deepEqual([`${order.account.held}`, order.account.periodsOwed], ["CNY 200.00", 30]);
  assert.equal((await buyer.buy(listing, { to })).order.id, order.id);
  assert.deepEqual(files(), ["000001-tide-2026-12-27.csv", "000002-tide-2026-12-28.csv"]);
});

test("the command line and the package continue each other's folder", async () => {
  for (let round = 0; round < 2; round++)
    assert.equal((await seller.publish(asset, write("today.csv", "3"))).number, 3);
  await seller.publish(asset, write("today.csv", "4"), { replaces: 3 }); // the service has its own copy of 3
  rmSync(join(to, "000001-tide-2026-12-27.csv"));
  cli("lake-port", "fetch", asset, "-o", to);
  assert.deepEqual(
    [...files(), ...files("replaced")],
    ["000002-tide-2026-12-28.csv", "000003.4-today.csv", "000003-today.csv"],
  );
  // The newest edition follows the date, and edition 3 is today's.
  const dated = write(`${new Date().toLocaleDateString("sv", { timeZone: "Asia/Shanghai" })}.csv`);
  cli("lake-weather", "publish", asset, dated);
  assert.equal((await seller.publish(asset, dated)).number, 5);
  await secrecy.editions.stop(asset, 4, { reason: "It names a person." });
  await seller.editions.withdraw(asset, 2, { reason: "Superseded." });
  const { received, stopped, withdrawn } = await buyer.sync(asset, { to });
  assert.deepEqual([received, stopped, withdrawn].map(numbers), [[5], [4], [2]]);
  assert.equal(readFileSync(join(to, "000003-today.csv"), "utf8"), "3");
  const listed = JSON.parse(readFileSync(join(to, "datapackage.json"), "utf8")).resources;
  assert.deepEqual(listed.map((one) => one.sanquan.edition).sort(), [3, 5]);
  assert.equal((await buyer.fetch(asset, { to: beside("last.csv") })).edition, 5);
});

test("both programs verify each other's voucher of an edition", async () => {
  const [ours, genesis] = [await buyer.editions.voucher(asset, 5), buyer.chain.id];
  assert.equal(sanquan(["verify", "--genesis-digest", genesis, "ours"], { ours })[0].edition.number, 5);
  cli("lake-port", "prove", "edition", asset, "5", "-o", beside("theirs.voucher"));
  const { edition } = verifyFile(readFileSync(beside("theirs.voucher")), genesis);
  assert.equal(edition.content, await fingerprint(beside("last.csv")));
  const [trade, record] = decode("TradeVoucher", ours).records;
  const others = await Promise.all(
    [`series/${asset}`, `edition/${sales[2].asset}/1`].map((key) => buyer.stateVoucher(key)),
  );
  for (const records of [[trade], [trade, record, record], ...others.map((other) => [trade, toHex(other)])])
    assert.throws(() => verifyEdition(encode("TradeVoucher", { format: 3, records }), genesis), {
      code: "PROOF_INVALID",
    });
});

test("a dearer successor is renewed with consent, and refunded once", async () => {
  const before = await buyer.holdings.get(asset);
  const dearer = await approved(await seller.listings.reprice(listing, { price: "330.00:CNY" }));
  assert.equal((await buyer.orders.quote(listing)).listing.id, dearer.id);
  await assert.rejects(buyer.renew(asset, { reference: "second-month" }), { code: "PRICE_ABOVE_LIMIT" });
  await assert.rejects(buyer.renew(asset, { plan: "year" }), { code: "NO_PLAN_ON_SALE" });
  const { order, holding } = await buyer.renew(asset, { reference: "second-month", maxPrice: "330.00:CNY" });
  assert.deepEqual([order.renews, holding.until - before.until], [before.renews, 30 * 86_400_000]);
  assert.equal((await seller.holdings.customers(asset))[0].holder, buyer.identity.organisation);
  const balance = (await buyer.balances.get()).minor;
  for (let round = 0; round < 2; round++)
    assert.equal(`${(await seller.orders.refund(order, { money: "30.00:CNY" })).refundable}`, "CNY 300.00");
  assert.equal((await buyer.balances.get()).minor - balance, 3000n);
  // Neither another program nor the other released spelling of the reference pays twice.
  cli("lake-weather", "refund", order.id, "--money", "30.00:CNY");
  await seller.orders.refund(order, { money: "2.00:CNY", reference: `refund-${order.id}-200CNY` });
  await seller.orders.refund(order, { money: "2.00:CNY" });
  assert.equal((await buyer.balances.get()).minor - balance, 3200n);
});

test("a corrected file reaches its buyer", async () => {
  const copy = { to: beside("depths-copy.csv"), overwrite: true };
  const { order } = await buyer.buy(once.listing, copy);
  for (let round = 0; round < 2; round++)
    assert.equal((await seller.publish(once.asset, write("depths.csv", "deeper"))).number, 2);
  await secrecy.cases.approve(once.asset, { evidence });
  assert.equal(readFileSync((await buyer.fetch(order, copy)).file, "utf8"), "deeper");
});

test("a second package adds calls", async () => {
  const bundle = await buyer.listings.get(process.env.SANQUAN_PACKAGE);
  const spent = await buyer.api(bundle, { limit: "5.00:CNY" });
  for (let call = 0; call < 3; call++) await spent.call("rain", { query: { city: "kunming" } });
  await spent.close();
  const [first, repeated] = [await buyer.renew(bundle.asset), await buyer.renew(bundle.asset)];
  assert.deepEqual([repeated.order.id, repeated.holding.usesLeft], [first.order.id, 3]);
  assert.equal((await (await buyer.api(bundle)).close()).order, first.order.id);
});

test("the follower renews within its limit", async (context) => {
  const [river, folder] = [sales[2], beside("brief")];
  const brief = await approved(
    await seller.listings.addPlan(river.listing, { name: "brief", term: "2s", price: "1.00:CNY" }),
  );
  await buyer.buy(brief, { to: beside("brief.csv") });
  const follow = async (renewUpTo, signal) => {
    for await (const { file } of buyer.follow(river.asset, { to: folder, renewUpTo, every: "1s", signal }))
      assert.ok(existsSync(file));
  };
  await assert.rejects(follow("0.99:CNY"), { code: "PRICE_ABOVE_LIMIT" });
  // A real series takes a minute to become overdue, so the node's answers are changed instead.
  const [{ get }, balance] = [Session.prototype, (await buyer.balances.get()).minor];
  for (const [code, route, change] of [
    ["SERIES_OVERDUE", "/editions", (answer) => (answer.series.overdue = true)],
    ["PROMISE_CHANGED", "/holdings", (answer) => (answer.holdings[0].renewal_stop = "PROMISE_CHANGED")],
    ["GRANT_REVOKED", "/access", (answer) => (answer.code = "GRANT_REVOKED")],
    ["ORDER_DISPUTED", "/orders/", (answer) => (answer.deposit.status = "DEPOSIT_DISPUTED")],
  ]) {
    const changed = context.mock.method(Session.prototype, "get", async function (path, query) {
      const answer = await get.call(this, path, query);
      if (path.includes(route)) change(answer);
      return answer;
    });
    await assert.rejects(follow("1.00:CNY", AbortSignal.timeout(30_000)), { code, message: /not renewed/ });
    changed.mock.restore();
  }
  assert.equal((await buyer.balances.get()).minor, balance);
  const stop = new AbortController();
  const watch = setInterval(() => existsSync(join(folder, "vouchers")) && stop.abort(), 20);
  await follow("1.00:CNY", stop.signal).finally(() => clearInterval(watch));
  assert.equal(readdirSync(join(folder, "vouchers")).length, 1);
});

test("new terms follow the tariff, unless they state a fee", async (context) => {
  const publish = (fee) => cli("data-exchange", "market", "tariff", "--files", fee);
  context.after(() => publish("0"));
  publish("3%");
  const plan = { name: "week", term: "7d", price: "90.00:CNY" };
  await assert.rejects(seller.listings.addPlan(listing, { ...plan, fee: 0.03 }), { code: "BAD_REQUEST" });
  const week = await approved(await seller.listings.addPlan(listing, plan));
  await seller.listings.setVat(week, { rate: 600 });
  const next = await seller.listings.reprice(week, { fee: 100 });
  assert.deepEqual([week.fee, next.fee, next.vat], [300, 100, { rate: 600, included: true }]);
});

test("the buyer sees an invoice that the seller records, until it is voided", async () => {
  const rows = ({ tables }, name) => tables.find((table) => table.name === name).rows;
  const [{ month }] = rows(await seller.books.month(), "balances");
  const seen = async () => rows(await buyer.books.invoices(month), "recorded").map((row) => [row.total, row.status]);
  const invoice = { number: "00000017", customer: buyer.identity.organisation, month, total: "12.50:CNY" };
  await seller.books.recordInvoice(invoice);
  await assert.rejects(seller.books.recordInvoice(invoice), { code: "INVOICE_RECORDED" });
  assert.deepEqual(await seen(), [["1250", "valid"]]);
  await seller.books.voidInvoice(invoice.number);
  assert.deepEqual(await seen(), [["1250", "void"]]);
});

test("a client without a folder records an edition, which the server then stores", async () => {
  const [file, warnings] = [write("tide-2026-12-20.csv"), []];
  const away = await openProfile(profile, "lake-weather");
  Object.assign(away, { folder: undefined, onWarning: (message) => warnings.push(message) });
  const { number } = await away.publish(asset, file);
  assert.match(warnings.join(), /no service delivers/);
  cli("lake-weather", "publish", asset, file);
  assert.equal((await buyer.fetch(asset, { to: beside("away.csv"), edition: number })).edition, number);
});
