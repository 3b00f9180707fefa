// Goal: the typed calls take a file from its seller to its buyer, and no failure makes the buyer pay twice or accept wrong bytes.
// Method: run.py starts a strict network and `sanquan serve`. For wrong answers, the seller publishes a scripted server instead.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { randomBytes, randomUUID, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { digest, toHex, WrongContent } from "../dist/index.js";
import { fingerprint, openProfile } from "../dist/node.js";
import { sanquan } from "./support.mjs";

const profile = process.env.SANQUAN_PROFILE;
const [buyer, seller, exchange, sector, secrecy] = await Promise.all(
  ["lake-ferry", "lake-weather", "data-exchange", "sector-authority", "secrecy-authority"].map((name) =>
    openProfile(profile, name),
  ),
);
const [PRICE, LARGE, evidence] = [50_000n, randomBytes(3 << 20), "ab".repeat(32)];
const TERMS = { title: "大文件", sector: "tour", price: "500.00:CNY", term: "90d" };
const [SELLER, EXCHANGE] = [seller.identity.organisation, exchange.identity.organisation];
const cli = (as, ...words) => sanquan(["--profile", profile, ...words, "--as", as])[0];

const single = join(profile, "once.csv");
writeFileSync(single, "bought once");
const singleSale = await seller.sell(single, TERMS); // its public notice passes while other tests run
const file = join(profile, 'large "雨量".bin');
writeFileSync(file, LARGE);
const firstAnswer = await seller.sell(file, TERMS);
for (const office of [secrecy, sector]) await office.cases.approve(firstAnswer.asset, { evidence });
const sale = await seller.sell(file, TERMS);
await exchange.cases.approveListing(sale.listing);
const [large, [rain]] = [await buyer.listings.get(sale.listing), await buyer.listings.search("rain")];

// Ends the process without any clean-up, after a transaction or after some bytes from the seller.
const KILLED = `
  import { openProfile } from ${JSON.stringify(new URL("../dist/node.js", import.meta.url))};
  const [profile, listing, to, reference, size] = process.argv.slice(1);
  const client = await openProfile(profile, "lake-ferry");
  const [submit, kill] = [client.submit.bind(client), () => process.kill(process.pid, "SIGKILL")];
  client.submit = (...words) => submit(...words).then(kill);
  await client.buy(listing, { to, reference, progress: (received) => received > size && kill() });`;

async function scene() {
  const folder = mkdtempSync(join(dirname(profile), "scene-"));
  const options = { to: join(folder, "data.bin"), reference: randomUUID() };
  const before = (await buyer.balances.get()).minor;
  return {
    folder,
    ...options,
    buy: (listing, more) => buyer.buy(listing, { ...options, ...more }),
    paid: async () => before - (await buyer.balances.get()).minor,
  };
}

function interrupt(received) {
  if (received > 1 << 20) throw new Error("interrupted");
}

function offer(more, asset = large.asset) {
  const terms = { grant: sale.raw.grant, price: "500.00:CNY", term: "30d", exchange: EXCHANGE, until: "30d" };
  return seller.listings.create(asset, { ...terms, ...more });
}

async function withScriptedSeller(folder, wrongPin, work) {
  const words = "req -x509 -newkey ed25519 -nodes -subj /CN=seller -keyout key -out crt".split(" ");
  execFileSync("openssl", words, { cwd: folder, stdio: "ignore" });
  const [key, cert] = ["key", "crt"].map((name) => readFileSync(join(folder, name)));
  const pin = toHex(digest("sha256", new X509Certificate(cert).publicKey.export({ type: "spki", format: "der" })));
  const script = { seen: [], status: 200, headers: {} };
  const server = createServer({ key, cert }, ({ url }, response) => {
    script.seen.push(url);
    if (url.startsWith("/v1/files/")) response.writeHead(script.status, script.headers);
    response.end("wrong");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { address, tls_key } = (await seller.get(`/v1/services/${SELLER}`)).service;
  await seller.send([{ publish_service: { address: `127.0.0.1:${server.address().port}`, tls_key: wrongPin ?? pin } }]);
  try {
    return await work(script);
  } finally {
    server.close().closeAllConnections();
    await seller.send([{ publish_service: { address, tls_key } }]);
  }
}

test("a sale says who must act, and is the command line's too", async () => {
  assert.ok(firstAnswer.next.some(({ name, role }) => name === "grade" && role === "sector-authority"));
  assert.deepEqual(
    sale.next.map(({ name }) => name),
    ["approve"],
  );
  assert.deepEqual([large.title, `${large.price}`, large.termMs], ["大文件", "CNY 500.00", 90 * 86_400_000]);
  assert.equal((await seller.assets.steps(large.asset)).onSale, true);
  const again = cli(
    "lake-weather",
    "sell",
    file,
    "--title",
    "大文件",
    "--sector",
    "Tourism",
    "--price",
    "500.00:CNY",
    "--term",
    "90d",
  );
  assert.deepEqual([again.asset, again.signed], [large.asset, []]);
  assert.equal((await seller.sell(join(dirname(profile), "rain.csv"), TERMS)).listing, rain.id);
  await assert.rejects(seller.sell(file, { ...TERMS, price: "5.00:CNY" }), { code: "NOT_AS_REGISTERED" });
  const other = join((await scene()).folder, "rain.csv");
  writeFileSync(other, "other bytes under the same name");
  await assert.rejects(seller.sell(other, TERMS), { code: "NOT_AS_REGISTERED" });
});

test("signed inspections are shown", async () => {
  const told = await buyer.assets.inspections(rain.asset);
  assert.deepEqual([told.counted.rows, told.counted.size, told.counted.signer], [1, 13, SELLER]);
  assert.equal(told.counted.columns.map(({ name }) => name).join(), "#1,#2");
  assert.deepEqual((await buyer.listings.get(rain)).inspections, told);
  assert.equal((await buyer.assets.inspections(rain.asset, { content: evidence })).counted, undefined);
  assert.equal(large.inspections.counted, undefined);
});

test("offices refuse, and never approve what has changed", async () => {
  const { to, reference } = await scene();
  writeFileSync(to, reference);
  const { asset } = await seller.sell(to, TERMS);
  const seen = (await secrecy.cases.list()).find(({ id }) => id === asset);
  assert.deepEqual([seen.owners, seen.content], [[SELLER], await fingerprint(to)]);
  await sector.send([{ review_grading: { asset, level: "IMPORTANT", evidence } }]);
  await assert.rejects(secrecy.cases.approve(seen, { evidence }), { code: "CASE_CHANGED" });
  await assert.rejects(exchange.cases.get(asset), { code: "CASE_NOT_WAITING" });
  await sector.cases.refuse(asset, { reason: "No title to the data.", evidence });
  await assert.rejects(seller.sell(to, TERMS), { code: "SALE_ENDED" });
  assert.notEqual((await seller.sell(to, { ...TERMS, again: true })).asset, asset);
  const listing = await offer();
  await exchange.cases.refuseListing(listing.id, { reason: "Too dear." });
  assert.equal((await seller.listings.get(listing)).status, "DELISTED");
});

test("defaults, sorting, repeated references and money in facts", async () => {
  const { reference, paid } = await scene();
  const operating = { holder: SELLER, right: "OPERATION_MANAGEMENT", until: "365d" };
  const grant = await seller.rights.grant(large.asset, { ...operating, actions: ["SUBLICENSE", "PRICE", "LIST"] });
  assert.deepEqual([grant.state, grant.actions], ["OK", ["LIST", "PRICE", "SUBLICENSE"]]);
  const split = [
    { part: "OWNER", organisation: SELLER, basisPoints: 9700 },
    { part: "EXCHANGE_FEE", organisation: EXCHANGE, basisPoints: 300 },
  ];
  const listing = await offer({ grant, split, reference });
  assert.equal((await offer({ grant, split, reference })).id, listing.id);
  await exchange.cases.approveListing(listing.id);
  const [order, twin] = await Promise.all([1, 2].map(() => buyer.orders.create(listing, { reference })));
  assert.deepEqual(
    [twin.id, (await buyer.orders.byReference(reference)).id, await paid()],
    [order.id, order.id, PRICE],
  );
  await assert.rejects(buyer.orders.create(rain, { reference }), { code: "REFERENCE_USED" });
  await seller.orders.deliver(order, order);
  await buyer.orders.accept(order, order);
  const parts = (await seller.orders.settle(order)).paid;
  assert.deepEqual([parts[SELLER].decimal, parts[EXCHANGE].decimal], ["485.00", "15.00"]);
  assert.ok((await buyer.orders.list({ status: "SETTLED" })).some(({ id }) => id === order.id));
  const [delivery_deadline_ms, acceptance_deadline_ms] = [1, 5].map((days) => String(Date.now() + days * 86_400_000));
  const cheap = { client_reference: "cheap", listing: listing.id, price: { currency: "CNY", amount: "5" } };
  const refusal = await buyer
    .send([{ place_order: { ...cheap, delivery_deadline_ms, acceptance_deadline_ms } }])
    .catch((error) => error);
  assert.deepEqual([`${refusal.money.price}`, `${refusal.wouldPassMoney.price}`], ["CNY 0.05", "CNY 500.00"]);
  for (const [change, status] of Object.entries({ pause: "PAUSED", resume: "LISTED", withdraw: "DELISTED" }))
    assert.equal((await seller.listings[change](listing)).status, status);
});

test("nothing is paid for a file that cannot arrive", async () => {
  const { folder, to, buy, paid } = await scene();
  const codes = { "499.99:CNY": "PRICE_ABOVE_LIMIT", "500:CNY": "BAD_AMOUNT", "5.00:XYZ": "CURRENCY_UNKNOWN" };
  for (const [maxPrice, code] of Object.entries(codes)) await assert.rejects(buy(rain, { maxPrice }), { code });
  await assert.rejects(buy(rain, { to: join(folder, "missing/data.bin") }), { code: "IO" });
  writeFileSync(to, "precious");
  await assert.rejects(buy(rain), { code: "OUTPUT_EXISTS" });
  await withScriptedSeller(folder, evidence, async ({ seen }) => {
    await assert.rejects(buy(rain, { overwrite: true }), { code: "SELLER_KEY_WRONG" });
    assert.deepEqual([seen, await paid(), readFileSync(to, "utf8")], [[], 0n, "precious"]);
  });
});

test("wrong answers are not accepted", async () => {
  const { folder, to, reference, buy } = await scene();
  const wrong = await withScriptedSeller(folder, undefined, async (script) => {
    Object.assign(script, { status: 302, headers: { Location: "/elsewhere" } });
    await assert.rejects(buy(rain), { code: "SELLER_ANSWER_INVALID" });
    Object.assign(script, { status: 200, headers: { "X-Sanquan-Size": 5 } });
    await assert.rejects(buy(rain), { code: "SELLER_ANSWER_INVALID" });
    script.headers["Content-Length"] = 5;
    await assert.rejects(buy(rain, { maxSize: 4 }), { code: "DOWNLOAD_TOO_LARGE" });
    await seller.orders.deliver(await buyer.orders.byReference(reference), rain);
    assert.ok(!script.seen.includes("/elsewhere"));
    return buy(rain).catch((error) => error);
  });
  assert.ok(wrong instanceof WrongContent, wrong);
  assert.deepEqual([readFileSync(wrong.file, "utf8"), existsSync(to)], ["wrong", false]);
  await buyer.orders.complain(wrong.order, { reason: "Wrong bytes.", evidence: wrong.received });
  await assert.rejects(buy(rain), { code: "ORDER_DISPUTED" });
});

test("a sealed order goes on only with the right plain file", async () => {
  const { folder, reference, buy, paid } = await scene();
  cli("lake-ferry", "buy", rain.id, "--sealed", "--inspect", "-o", join(folder, "first"), "--reference", reference);
  const to = join(folder, "it's mine");
  const { code, cause, message } = await withScriptedSeller(folder, undefined, (script) => {
    script.headers = { "X-Sanquan-Size": 5, "Content-Length": 5 };
    return buy(rain, { to }).catch((error) => error);
  });
  assert.deepEqual([code, cause.code], ["ORDER_SEALED", "WRONG_CONTENT"]);
  execFileSync("sh", ["-c", `"$SANQUAN_BIN"/${message.split("`")[1]} --inspect`], { stdio: "pipe" });
  assert.deepEqual(
    [await fingerprint(to), (await buy(rain)).order.status, await paid()],
    [rain.content, "SETTLED", PRICE],
  );
});

test("a killed purchase continues", async () => {
  const { folder, to, reference, buy, paid } = await scene();
  // It has ordered, begun, received, and settled.
  for (const size of [LARGE.length, 1 << 20, LARGE.length - 1, LARGE.length]) {
    const words = ["--input-type=module", "-e", KILLED, profile, large.id, to, reference, size];
    assert.equal(spawnSync(process.execPath, words, { stdio: "inherit" }).signal, "SIGKILL");
  }
  const { order, trade } = await buy(large);
  assert.deepEqual([readFileSync(to).equals(LARGE), trade.id, await paid()], [true, order.id, PRICE]);
  assert.deepEqual(readdirSync(folder).sort(), ["data.bin", "data.bin.voucher"]);
});

test("it and the command line continue each other, even after damage", async () => {
  const { folder, to, reference, buy, paid } = await scene();
  await assert.rejects(buy(large, { progress: interrupt }), /interrupted/);
  assert.equal(cli("lake-ferry", "buy", large.id, "-o", to, "--reference", reference).status, "SETTLED");
  const again = join(folder, "again.bin");
  await assert.rejects(buyer.fetch(large, { to: again, progress: interrupt }), /interrupted/);
  writeFileSync(`${again}.part`, "damage", { flag: "r+" });
  await buyer.fetch(large.asset, { to: again });
  assert.deepEqual(
    [readFileSync(to).equals(LARGE), readFileSync(again).equals(LARGE), await paid()],
    [true, true, PRICE],
  );
});

test("an asset is bought once, whichever listing is named", async () => {
  const { to, buy, paid } = await scene();
  const { asset } = await seller.sell(single, TERMS);
  for (const office of [secrecy, sector]) await office.cases.approve(asset, { evidence });
  const { listing, raw } = await seller.sell(single, TERMS);
  const second = await offer({ grant: raw.grant }, asset);
  for (const id of [listing, second.id]) await exchange.cases.approveListing(id);
  const begun = cli("lake-ferry", "buy", listing, "-o", to, "--inspect");
  const first = await buyer.buy(second, { to });
  await assert.rejects(buyer.buy(second, { to }), { code: "ALREADY_BOUGHT", message: RegExp(begun.order) });
  await assert.rejects(buyer.orders.create(second), { code: "ALREADY_BOUGHT" });
  const { voucher } = await buyer.buy(listing, { to });
  assert.deepEqual([first.order.id, voucher, await paid()], [begun.order, first.voucher, PRICE]);
  const again = await buy(second);
  assert.deepEqual([again.voucher, await paid()], [`${to}.${again.order.id}.voucher`, 2n * PRICE]);
  await assert.rejects(seller.fetch(asset, { to }), { code: "OWNER_HAS_NO_DOWNLOAD" });
});

test("a listing without a download is marked, and not ordered", async () => {
  const { buy, paid } = await scene();
  const nextWeek = `${new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 19)}Z`;
  const listing = await offer({
    constraints: [{ left_operand: "dateTime", operator: "gteq", right_operand: [nextWeek] }],
  });
  await exchange.cases.approveListing(listing.id);
  await assert.rejects(buy(listing), { code: "USE_OUTSIDE_TIME" });
  assert.deepEqual([listing.download, rain.download, await paid()], ["USE_OUTSIDE_TIME", "OK", 0n]);
});

test("a paid use is spent once for each download", async () => {
  const { folder, buy, paid } = await scene();
  const constraints = [
    { left_operand: "count", operator: "lteq", right_operand: ["1"] },
    { left_operand: "payAmount", operator: "eq", right_operand: ["500"], unit: "CNY" },
  ];
  const listing = await offer({ constraints });
  await exchange.cases.approveListing(listing.id);
  const [{ order }, to] = [await buy(listing), join(folder, "again.bin")];
  await assert.rejects(buyer.fetch(order, { to, maxPrice: "4.99:CNY" }), { code: "PRICE_ABOVE_LIMIT" });
  await assert.rejects(buyer.fetch(order, { to, progress: interrupt }), /interrupted/);
  const [held, heard] = [statSync(`${to}.part`).size, []];
  await buyer.fetch(order.grant, { to, progress: (received) => heard.push(received) });
  assert.deepEqual([heard[0] > held, readFileSync(to).equals(LARGE), await paid()], [true, true, PRICE + 1000n]);
  await assert.rejects(buyer.fetch(order, { to: join(folder, "more.bin") }), { code: "USE_COUNT_EXCEEDED" });
});

test("an asset is sold with its file", async () => {
  const [{ folder, buy, paid }, { asset }] = [await scene(), singleSale];
  const draft = await seller.ownership.offer(asset, {
    buyer: buyer.identity.organisation,
    price: "9.00:CNY",
    exchange: EXCHANGE,
  });
  const order = (wish) => buyer.ownership.order(draft, { asset, maxPrice: "9.00:CNY", ...wish });
  await assert.rejects(order({ asset: rain.asset }), { code: "DRAFT_CONTENT" });
  await assert.rejects(order({ maxPrice: "8.99:CNY" }), { code: "PRICE_ABOVE_LIMIT" });
  const { id } = await order();
  assert.deepEqual([(await order()).id, (await buy(id)).trade.kind, await paid()], [id, "sale", 900n]);
  assert.equal(readFileSync((await buyer.fetch(asset, { to: join(folder, "again") })).file, "utf8"), "bought once");
});

test("a revoked licence is appealed", async () => {
  const { order } = await (await scene()).buy(rain);
  await sector.rights.revoke(order.grant, { reason: "Misuse.", evidence });
  const { revocation } = (await buyer.rights.list(rain.asset)).find(({ id }) => id === order.grant);
  await buyer.rights.appeal(revocation, { reason: "We kept to the terms." });
  await assert.rejects(buyer.rights.appeal(revocation, { reason: "Once more." }), { code: "STOP_APPEALED" });
});
