// Goal: a folder of editions stays right through corrections, stops, complaints and failures, and plans are derived as in Python.
// Method: a small ledger in memory answers the client's reads, and a stand-in for the download writes the files.
// series.test.mjs takes the same path with real processes.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { EditionFolder, editionFileName, NumberSet } from "../dist/files/edition_folder.js";
import { isRenewalDue } from "../dist/files/following.js";
import { dateInName } from "../dist/files/publishing.js";
import { Download } from "../dist/files/service.js";
import { digest, generateKey, planOperation, SanquanError, toHex } from "../dist/index.js";
import { NodeClient } from "../dist/node.js";

const cases = JSON.parse(readFileSync(new URL("../../../tests/clients/edition_cases.json", import.meta.url), "utf8"));
const scratch = mkdtempSync(join(tmpdir(), "sanquan-editions-"));
after(() => rmSync(scratch, { recursive: true }));
const numbers = (held) => held.map(({ edition }) => edition.number);

function rawEdition(number, changes) {
  const content = toHex(digest("sha256", Buffer.from(String(number))));
  const usual = { asset: "A", name: "d.csv", state: "OK", included: "OK", recorded_ms: "1", withdrawn_ms: "0" };
  return { ...usual, number, original: number, content, ...changes };
}

/** Its pages have three editions. `served` records the downloads, and `missing` editions fail. */
class Ledger {
  rules = 4;
  revisions = 0;
  grants = ["G-1"];
  asked = [];
  served = [];
  warnings = [];
  missing = {};
  to = join(mkdtempSync(join(scratch, "scene-")), "rain");

  constructor(count = 4) {
    this.all = Array.from({ length: count + 1 }, (_, number) => rawEdition(number));
    const fetch = async (url) => new Response(JSON.stringify(this.answer(new URL(url))));
    const chain = { id: "ab".repeat(32), hash: "sha256" };
    this.client = new NodeClient({ chain, nodes: ["https://a.invalid"], fetch }).as("X-A", generateKey());
    this.client.onWarning = (message) => this.warnings.push(message);
    const { served, missing } = this;
    Download.prototype.run = async function () {
      const { edition } = this.source;
      if (missing[edition]) throw new SanquanError(missing[edition], "");
      served.push(edition);
      writeFileSync(this.destination.file, String(edition));
    };
  }

  answer({ pathname: path, searchParams }) {
    const query = Object.fromEntries(searchParams);
    if (path === "/v1/status") return { rules: this.rules, height: "1", time_ms: "1" };
    this.asked.push(path);
    if (path === "/v1/holdings") {
      // The licences began in the last block, which is ahead of our clock.
      const begun = Date.now() + 60_000;
      const licences = this.grants.map((grant) => ({ grant, from_ms: `${begun}`, until_ms: `${begun + 1}` }));
      return { holdings: [{ asset: "A", licences }], stamp: { time_ms: `${begun}` } };
    }
    if (path === "/v1/assets/A") return { asset: { source_class: "PERSONAL_DATA" } };
    if (path === "/v1/access")
      return {
        code: "OK",
        seller: "X-S",
        asset: "A",
        grant: query.grant,
        fingerprint: this.all[query.edition].content,
      };
    if (!path.endsWith("/editions")) return { edition: this.all[path.split("/").at(-1)] };
    const first = Number(query.after ?? 0) + 1;
    const editions = this.all.slice(first, first + Math.min(query.limit, 3));
    const next_after = first + editions.length < this.all.length ? editions.at(-1).number : undefined;
    return { series: { live: true, revisions: this.revisions }, editions, next_after };
  }

  change(number, changes) {
    Object.assign(this.all[number], changes);
    this.revisions++;
  }

  correct(replaces) {
    this.all[replaces].replaced_by = this.all.length; // the series counts no revision for this
    this.all.push(rawEdition(this.all.length, { original: this.all[replaces].original, replaces }));
  }

  sync(options) {
    return this.client.sync("A", { to: this.to, ...options });
  }

  async received(options) {
    return numbers((await this.sync(options)).received);
  }

  files(subfolder = "") {
    return readdirSync(join(this.to, subfolder)).filter((name) => name.startsWith("0"));
  }
}

test("nothing new costs the same, however many editions there are", async () => {
  const ledger = new Ledger(20);
  assert.equal((await ledger.received()).length, 20);
  rmSync(join(ledger.to, "000007-d.csv")); // the user has moved it away
  ledger.asked = [];
  assert.deepEqual([await ledger.received(), ledger.asked.length], [[], 3]);
});

test("the top level holds the files to use", async () => {
  const ledger = new Ledger();
  await ledger.sync();
  ledger.correct(2);
  ledger.correct(5);
  assert.deepEqual(await ledger.received(), [5, 6]);
  assert.deepEqual(ledger.files(), ["000001-d.csv", "000002.6-d.csv", "000003-d.csv", "000004-d.csv"]);
  assert.deepEqual(ledger.files("replaced"), ["000002-d.csv", "000002.5-d.csv"]);
  ledger.change(3, { withdrawn_ms: "7" });
  assert.deepEqual(numbers((await ledger.sync()).withdrawn), [3]);
  ledger.change(6, { state: "EDITION_STOPPED" });
  const update = await ledger.sync();
  assert.deepEqual([update.stopped[0].file, update.withdrawn], [join(ledger.to, "stopped/000002.6-d.csv"), []]);
  assert.equal(ledger.files()[1], "000002.5-d.csv");
  ledger.change(6, { state: "OK" });
  await ledger.sync();
  assert.deepEqual([ledger.files()[1], ledger.served], ["000002.6-d.csv", [1, 2, 3, 4, 5, 6]]);
});

test("what was held back comes later", async () => {
  const ledger = new Ledger();
  const [, first, second, third] = ledger.all;
  [first.included, second.included, third.state] = ["EDITION_NOT_INCLUDED", "SUBSCRIPTION_DISPUTED", "EDITION_WAITING"];
  assert.deepEqual(await ledger.received(), [4]);
  second.included = "OK"; // the end of a complaint revises no edition
  assert.deepEqual(await ledger.received(), [2]);
  ledger.change(3, { state: "OK" });
  assert.deepEqual(await ledger.received(), [3]);
  [first.included, ledger.grants] = ["OK", ["G-1", "G-2"]];
  assert.deepEqual(await ledger.received(), [1]);
});

test("one failing edition holds up no other", async () => {
  const ledger = new Ledger();
  mkdirSync(ledger.to);
  writeFileSync(join(ledger.to, "000001-d.csv"), "the user's own");
  ledger.missing[2] = "EDITION_NOT_SERVED";
  await assert.rejects(ledger.sync(), { code: "OUTPUT_EXISTS" });
  assert.deepEqual([ledger.served, readFileSync(join(ledger.to, "000001-d.csv"), "utf8")], [[3, 4], "the user's own"]);
  delete ledger.missing[2];
  assert.deepEqual(await ledger.received({ overwrite: true }), [1, 2]);
});

test("a follower outlasts an absent seller, and ends at other errors", async () => {
  const [ledger, retried, yielded] = [new Ledger(), [], []];
  Object.assign(ledger.missing, { 2: "SELLER_UNREACHABLE", 4: "SELLER_KEY_WRONG" });
  const onRetry = ({ code }) => retried.push(code) && delete ledger.missing[2];
  const following = async () => {
    for await (const held of ledger.client.follow("A", { to: ledger.to, every: "1s", onRetry })) yielded.push(held);
  };
  await assert.rejects(following(), { code: "SELLER_KEY_WRONG" });
  assert.deepEqual([numbers(yielded), retried], [[1, 2, 3], ["SELLER_UNREACHABLE"]]);
});

test("without the program, a data package is never left out of date", async () => {
  const ledger = new Ledger();
  await ledger.sync();
  const file = join(ledger.to, "datapackage.json");
  for (const [text, change, stays] of [
    ['{"sanquan":{}}', () => undefined, true],
    ['{"sanquan":{}}', () => ledger.correct(2), false],
    ['{"sanquan":{}}', () => ledger.change(3, { withdrawn_ms: "7" }), false],
    ['{"name":"mine"}', () => ledger.correct(4), true],
  ]) {
    writeFileSync(file, text);
    change();
    await ledger.sync();
    assert.deepEqual([existsSync(file), /was removed/.test(ledger.warnings.splice(0).join())], [stays, !stays]);
  }
});

test("a state that is not ours is refused", async () => {
  const ledger = new Ledger();
  await ledger.sync();
  await assert.rejects(EditionFolder.open(ledger.to, "B"), { code: "OUTPUT_EXISTS" });
  const state = join(ledger.to, ".sanquan-editions.json");
  for (const text of ["{", "[]", '{"format":2,"asset":"A"}', '{"format":1,"have":[[1]]}', '{"format":1,"after":"4"}']) {
    writeFileSync(state, text);
    await assert.rejects(ledger.sync(), { code: "BAD_REQUEST" });
  }
  rmSync(state);
  assert.deepEqual([(await ledger.received()).length, ledger.served.length], [4, 4]);
});

test("personal data is not published without a salt, and an old file not anew", async () => {
  const ledger = new Ledger(2);
  await assert.rejects(ledger.client.publish("A", "x"), { code: "BAD_REQUEST" });
  ledger.change(1, { withdrawn_ms: "7", date: "2026-12-27" });
  ledger.correct(2);
  const repeat = async (number, about) =>
    (await ledger.client.editions.record("A", { content: ledger.all[number].content, ...about })).number;
  assert.deepEqual(
    [await repeat(1), await repeat(1, { date: "2026-12-27" }), await repeat(3, { replaces: 2 })],
    [1, 1, 3],
  );
});

test("earlier rules are named before anything is written", async () => {
  const ledger = Object.assign(new Ledger(), { rules: 3 });
  const { client } = ledger;
  const calls = [ledger.sync(), client.renew("A"), client.publish("A", "x"), client.orders.refund("O-1")];
  await Promise.all(calls.map((call) => assert.rejects(call, { code: "UNSUPPORTED" })));
  assert.equal(existsSync(ledger.to), false);
});

test("names, dates and ranges", () => {
  for (const [number, original, name, date, expected] of cases.names)
    assert.equal(editionFileName({ number, original, name, date }), expected);
  for (const [name, date] of Object.entries(cases.dates)) assert.equal(dateInName(name) ?? "", date, name);
  const set = new NumberSet();
  for (const number of [6, 1, 2, 4, 3, 3, 7]) set.add(number);
  set.delete(2);
  assert.equal(JSON.stringify([set.ranges, set.has(2), set.has(7)]), "[[[1,1],[3,4],[6,7]],false,true]");
});

test("only a paid plan is a trade", () => {
  const price = { currency: "CNY", amount: "900" };
  const derive = (model, wish) => planOperation(model, { termMs: 500, replaces: false, ...wish }).create_listing;
  const year = derive(cases.listing, { name: "year", price, termMs: 4000 });
  assert.deepEqual(
    [year.reference, year.valid_until_ms, year.split[0].organisation],
    [cases.reference_of_year, "6000", "X-O"],
  );
  const trial = derive(cases.listing, { name: "trial", trial: true });
  assert.deepEqual([trial.mode, trial.split, trial.price], ["AUTHORISE_MODE", [], undefined]);
  const paid = derive({ ...cases.listing, terms: trial }, { price });
  assert.deepEqual([paid.mode, paid.split[0].organisation], ["TRADE_MODE", "X-S"]);
});

test("a renewal is due shortly before the end", () => {
  const DAY = 86_400_000;
  const isDue = (term, left) =>
    isRenewalDue({ until: new Date(term * DAY), licences: [{ start: new Date(0) }] }, (term - left) * DAY);
  assert.deepEqual(
    [isDue(30, 3), isDue(30, 4), isDue(4, 1), isDue(4, 2), isDue(4, -1)],
    [true, false, true, false, true],
  );
});
