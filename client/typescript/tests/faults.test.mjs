// Goal: bad input, lost answers and lying nodes never make the client sign, report or skip the wrong thing.
// Method: a scripted `fetch` plays the nodes. Nothing here opens a connection.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Client, decode, encode, generateKey, toHex, Transaction, verifyFile } from "../dist/index.js";
import { all } from "./support.mjs";

const chain = { id: "ab".repeat(32), hash: "sha256" };
const key = generateKey();
const issue = (amount) => [{ issue_money: { to: "X-B", money: { currency: "CNY", amount } } }];
const transaction = await Transaction.build(chain, issue("5"), { sender: "X-A" }).sign(key);
const json = (body, status = 200) => new Response(JSON.stringify(body), { status });
const problem = (code, status, detail) => () => json({ code, detail }, status);
const lost = () => Promise.reject(new Error("connection reset"));
const sealed = () => json({ id: transaction.id, stage: "sealed", accepted: true });

/** Both nodes are at the same height, and the script gives every other answer. */
function scripted(...script) {
  const calls = [];
  const fetch = async (url, init) =>
    url.endsWith("/v1/status") ? json({ height: "80" }) : script[calls.push({ url, ...init }) - 1](init);
  return {
    calls,
    client: new Client({ chain, nodes: ["https://a.invalid", "https://b.invalid"], fetch }).as("X-A", key),
  };
}

test("retries send the same bytes, to one node after the other", async () => {
  const { client, calls } = scripted(
    lost,
    problem("POOL_FULL", 503),
    () => json({ id: "00", stage: "sealed", accepted: false }),
    sealed,
  );
  assert.equal((await client.submit(transaction)).accepted, true);
  assert.deepEqual(
    calls.map(({ url, body }) => [new URL(url).host[0], body]),
    [..."abab"].map((node) => [node, transaction.toBytes()]),
  );
});

test("a refusal after a lost answer is not reported as a refusal", async () => {
  const [expired, unknown, transactionId] = [problem("EXPIRED", 409), problem("NOT_FOUND", 404), transaction.id];
  await assert.rejects(scripted(expired).client.submit(transaction), { code: "EXPIRED", transactionId });
  assert.equal((await scripted(lost, expired, unknown, sealed).client.submit(transaction)).accepted, true);
  await assert.rejects(scripted(lost, expired, unknown, lost).client.submit(transaction), {
    code: "TIMEOUT",
    transactionId,
  });
});

test("a released node may answer 429 after admission", async () => {
  const [expired, unknown] = [problem("EXPIRED", 409), problem("NOT_FOUND", 404)];
  for (const [detail, code] of [
    ["too many unread responses for 10.0.0.1", "TIMEOUT"],
    ["answers that 10.0.0.1 has not read", "TIMEOUT"],
    ["16 others wait for this transaction already", "TIMEOUT"],
    ["too many requests from 10.0.0.1", "EXPIRED"],
  ]) {
    const { client } = scripted(problem("RATE_LIMITED", 429, detail), expired, unknown, unknown);
    await assert.rejects(client.submit(transaction), { code });
  }
});

test("expiry counts from the ledger's time, which one node of four cannot move", async () => {
  const tomorrow = Date.now() + 86_400_000;
  const endWith = async (...times) => {
    const fetch = async (url) =>
      times[new URL(url).host[1]] ? json({ time_ms: String(times[new URL(url).host[1]]) }) : lost();
    const client = new Client({ chain, nodes: times.map((_, index) => `https://n${index}.invalid`), fetch });
    return Number((await client.build(issue("5"), { sender: "X-A" })).content.valid_until_ms);
  };
  assert.equal(await endWith(tomorrow + 9, 0, tomorrow, 0), tomorrow + 300_000);
  for (const others of [0, 1]) {
    const end = await endWith(tomorrow, others, others, others);
    assert.ok(end > Date.now() && end < tomorrow);
  }
});

test("prepare refuses another body, message or id", async () => {
  const prepared = (content) => {
    const { id, body, message } = new Transaction(chain, encode("TransactionBody", content));
    return { id, body: toHex(body), message: toHex(message) };
  };
  for (const part of ["id", "body", "message"]) {
    const { client } = scripted(({ body }) => {
      const asked = JSON.parse(Buffer.from(body));
      return json({ ...prepared(asked), [part]: prepared({ ...asked, operations: issue("500") })[part] });
    });
    await assert.rejects(client.prepare(issue("5"), { validUntilMs: 1 }), { code: "BAD_ANSWER" });
  }
});

test("a dry run withholds the caller's signature", async () => {
  const { client, calls } = scripted(() => json({}));
  await client.dryRun(transaction);
  assert.deepEqual(JSON.parse(Buffer.from(calls[0].body)).signatures, []);
});

test("what a node has pruned is asked of the next one, and is never taken for not found", async () => {
  const gap = () => json({ code: "NOT_FOUND", detail: "its blocks begin at 9", history_from: "9" }, 404);
  const partial = () => json({ entries: [], history_from: "9" });
  const { client, calls } = scripted(gap, sealed, gap, lost, partial, () => json({ entries: [1] }), partial, lost);
  assert.equal((await client.get("/v1/transactions/00")).stage, "sealed");
  await assert.rejects(client.get("/v1/transactions/00"), { code: "HISTORY_PRUNED" });
  assert.deepEqual((await client.get("/v1/assets/A/history")).entries, [1]);
  assert.equal((await client.get("/v1/assets/A/history")).history_from, "9");
  assert.equal(calls.map(({ url }) => new URL(url).host[0]).join(""), "abababab");
});

test("events survive a cut and a gap, and end when every node is pruned", async () => {
  const block = (height) => `event: block\ndata: {"height":"${height}"}\n\n`;
  const streams = [block(1) + block(2).slice(0, -1), block(3), `: idle\n\n${block(2)}${block(3)}`].map(
    (text) => () => new Response(text),
  );
  const { client, calls } = scripted(...streams, problem("HISTORY_PRUNED", 503), problem("HISTORY_PRUNED", 503));
  const heights = [];
  await assert.rejects(
    async () => {
      for await (const { data } of client.events({ after: 0 })) heights.push(data.height);
    },
    { code: "HISTORY_PRUNED" },
  );
  assert.deepEqual([heights.join(""), calls.map(({ url }) => url.at(-1)).join("")], ["123", "01133"]);
});

test("events wait for a node that lags, and stop when the ledger has lost our block", async () => {
  const [ours, theirs] = [`5-500-${"a".repeat(64)}`, "b".repeat(64)];
  const after = (...positions) => {
    const named = positions.map((one) => `event: position\ndata: {"position":"${one}"}\n\n`).join("");
    const { client } = scripted(() => new Response(`${named}event: block\ndata: {"height":"6"}\n\n`));
    return client.events({ after: ours }).next();
  };
  assert.equal((await after(`3-300-${theirs}`, ours)).value.data.height, "6");
  for (const other of [`5-500-${theirs}`, `3-501-${theirs}`]) {
    await assert.rejects(after(other), { code: "HISTORY_CHANGED" });
  }
});

test("a walk outlasts rate limits and empty pages, and ends with a feed", async () => {
  const page = (rows, next_cursor) => () => json({ rows, next_cursor });
  const { client } = scripted(page([], "a"), problem("RATE_LIMITED", 429), lost, page([1], "b"), page([], "b"));
  assert.deepEqual(await all(client.items("/v1/alerts", "rows")), [1]);
});

test("mistakes in an operation are refused with their place", () => {
  const build = (operations) => () => Transaction.build(chain, operations, { sender: "X-A" });
  for (const amount of ["1.50", "-1", "01", "", 5, String(2n ** 127n)]) {
    assert.throws(build(issue(amount)), { code: "BAD_AMOUNT", message: /operations\[0\]\.issue_money\.money\.amount/ });
  }
  assert.throws(build([{ issue_money: { too: "X-B" } }]), { code: "UNKNOWN_FIELD" });
  assert.throws(build([{ issue_money: {}, freeze: {} }]), { code: "NOT_CANONICAL" });
  assert.throws(build([{ issue_money: { to: "\ud800" } }]), { code: "BAD_UTF8" });
  assert.throws(build([{}]), { code: "MISSING_FIELD" });
  assert.throws(() => Transaction.fromText({ ...chain, id: "cd".repeat(32) }, transaction.toText()), {
    code: "WRONG_CHAIN",
  });
});

test("a signed sum keeps its sign and its range", () => {
  assert.equal(Buffer.from(encode("BookLine", { change: "-2" })).toString("hex"), "20feffffffffffffffff01");
  for (const change of ["0", "-1", String(-(2n ** 63n)), String(2n ** 63n - 1n)])
    assert.equal(decode("BookLine", encode("BookLine", { change })).change, change);
  for (const change of ["-0", "1.5", String(2n ** 63n)])
    assert.throws(() => encode("BookLine", { change }), { code: "BAD_NUMBER" });
});

test("decoding is canonical and bounded", () => {
  for (const bytes of ["0800", "088100", "10010801", "08010802", "0a01"])
    assert.throws(() => decode("Vote", bytes), { code: "NOT_CANONICAL" });
  assert.equal(decode("Text", "0a03efbbbf").zh, "\ufeff");
  assert.throws(() => decode("Text", "0a01ff"), { code: "BAD_UTF8" });
  assert.throws(() => decode("Certificate", "1200".repeat(2 ** 18 + 1)), { code: "TOO_LONG" });
  assert.throws(() => verifyFile(new Uint8Array(17 << 20), chain.id), { code: "TOO_LONG" });
  const nest = (depth) => ({ submit_draft: { operations: depth ? [nest(depth - 1)] : [] } });
  assert.throws(() => decode("Operation", encode("Operation", nest(9))), { code: "TOO_DEEP" });
});

test("a paid use gets a reference only where the rules know one", async () => {
  const use = (more) => [
    { record_use: { grant: "G", action: "USE", count: "1", paid: { currency: "CNY", amount: "5" }, ...more } },
  ];
  const referenceOf = async (client, operations) =>
    (await client.build(operations, { validUntilMs: 1 })).content.operations[0].record_use.reference;
  const stating = (status, calls = []) => {
    const fetch = async (url) => calls.push(url) && json(status);
    return { calls, client: new Client({ chain, nodes: ["https://a.invalid"], fetch }).as("X-A", key) };
  };
  const newest = stating({ rules: 3 });
  const operations = use();
  assert.match(await referenceOf(newest.client, operations), /^use-[0-9a-f]{24}$/);
  assert.deepEqual(operations, use());
  assert.equal(await referenceOf(newest.client, use({ reference: "mine" })), "mine");
  assert.equal(newest.calls.length, 1);
  for (const status of [{}, { rules: 2 }]) {
    const { client } = stating(status);
    assert.ok(!(await referenceOf(client, use())));
    await assert.rejects(client.build(use({ reference: "mine" })), { code: "UNKNOWN_FIELD" });
  }
});
