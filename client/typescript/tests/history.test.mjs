// Goal: the client never takes the word of a node that lacks blocks.
// Method: scripted nodes each state a height, and give one answer to every other question. Each request takes a second.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "../dist/index.js";

const chain = { id: "ab".repeat(32), hash: "sha256" };
const json =
  (body, status = 200) =>
  () =>
    new Response(JSON.stringify(body), { status });
const [WHOLE, SHORT, PARTIAL] = [json({ rows: 2 }), json({ rows: 1 }), json({ history_from: "9" })];
const [DENIAL, PRUNED] = [json({ code: "NOT_FOUND" }, 404), json({ code: "HISTORY_PRUNED" }, 503)];
const GAP = json({ code: "NOT_FOUND", history_from: "9" }, 404);
const BLOCK = () => new Response('event: block\ndata: {"height":"1"}\n\n');
const [PAYMENT, STATEMENT] = ["/v1/transactions/00", "/v1/statement"];

let nowMs = Date.now();
Date.now = () => nowMs;

/** A node is [its answer, its heights one after another, how far it knows itself behind]. */
function reader(...nodes) {
  const fetch = async (url) => {
    const [answer, heights, behind = 0] = nodes[new URL(url).host[1]];
    nowMs += 1000;
    if (!url.endsWith("/v1/status")) return answer();
    const height = String(heights.length > 1 ? heights.shift() : heights[0]);
    return json({ height, health: { blocks_behind: String(behind) } })();
  };
  return new Client({ chain, nodes: nodes.map((_, index) => `https://n${index}.invalid`), fetch });
}

test("an archive that lags is neither believed nor preferred", async () => {
  const lags = { code: "HISTORY_PRUNED", message: /block 79 of 80/ };
  for (const [first, second, ask] of [
    [PRUNED, SHORT, (client) => client.get(STATEMENT)],
    [GAP, DENIAL, (client) => client.get(PAYMENT)],
    [PRUNED, BLOCK, (client) => client.events({ after: 0 }).next()],
  ]) {
    const client = reader([first, [80]], [second, [79]]);
    await assert.rejects(ask(client), lags);
    assert.equal(client.node, "https://n0.invalid");
  }
  await assert.rejects(reader([DENIAL, [79]], [GAP, [80]]).get(PAYMENT), lags);
  assert.equal((await reader([PARTIAL, [80]], [SHORT, [79]]).get(STATEMENT)).history_from, "9");
});

test("a recorded loss is named, unless somebody knows better", async () => {
  const lost = json({ code: "HISTORY_PRUNED", history_lost: { first_block: "60" }, detail: "blocks 1 to 59" }, 503);
  const named = { code: "HISTORY_LOST", message: /blocks 1 to 59/ };
  for (const client of [reader([lost, [80]], [PRUNED, [80]]), reader([PRUNED, [80]], [lost, [80]])]) {
    await assert.rejects(client.get(STATEMENT), named);
    await assert.rejects(client.events({ after: 0 }).next(), named);
  }
  assert.equal((await reader([lost, [80]], [WHOLE, [80]]).get(STATEMENT)).rows, 2);
  await assert.rejects(reader([lost, [80]], [DENIAL, [80]]).get(PAYMENT), { code: "NOT_FOUND" });
});

test("without both heights, nobody is believed", async () => {
  await assert.rejects(reader([PRUNED, []], [SHORT, [80]]).get(STATEMENT), { code: "HISTORY_PRUNED" });
  await assert.rejects(reader([PRUNED, [80]], [SHORT, []]).get(STATEMENT), { code: "HISTORY_PRUNED" });
});

test("a node that is current or catches up answers", async () => {
  assert.equal((await reader([PRUNED, [80]], [SHORT, [2]], [WHOLE, [81]]).get(STATEMENT)).rows, 2);
  assert.equal((await reader([PRUNED, [80]], [WHOLE, [79, 80]]).get(STATEMENT)).rows, 2);
  await assert.rejects(reader([GAP, [80]], [DENIAL, [80]]).get(PAYMENT), { code: "NOT_FOUND" });
  assert.equal(
    (
      await reader([PRUNED, [80]], [BLOCK, [80]])
        .events({ after: 0 })
        .next()
    ).value.data.height,
    "1",
  );
});

test("a node that knows of its lag answers only for fixed heights", async () => {
  const rows = async (to) => (await reader([SHORT, [2], 78], [WHOLE, [80]]).get(STATEMENT, { to })).rows;
  assert.deepEqual([await rows(), await rows("2026-12-31"), await rows(2)], [2, 2, 1]);
  await assert.rejects(reader([DENIAL, [2], 78]).get(PAYMENT), { code: "NODE_BEHIND" });
  await assert.rejects(reader([DENIAL, [2], 78], [DENIAL, [80]]).get(PAYMENT), { code: "NOT_FOUND" });
});
