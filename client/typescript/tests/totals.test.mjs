// Goal: whatever window a seller chooses and whatever it answers, the buyer signs only for calls that it has made.
// Method: a scripted service offers a window as large as the meter, and notes the total that each request signs for.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Api } from "../dist/calls/api.js";
import { CallWindow } from "../dist/calls/window.js";
import { Service } from "../dist/files/service.js";
import { Nodes } from "../dist/http/nodes.js";
import { generateKey } from "../dist/index.js";

const client = { chain: { id: "ab".repeat(32), hash: "sha256" }, language: "en", patienceMs: 30_000 };
const offer = { routes: [{ name: "ask", method: "GET" }], perCalls: 1, window: 100_000 };
const meter = { id: "M-1", key: generateKey(), calls: offer.window, seller: "X-SELLER", offer };
const problem = (code, status) => [JSON.stringify({ code, answered: "99999" }), { status }];
const PAID = ["rain", { headers: { "X-Sanquan-Answer": "charged", "X-Sanquan-Meter": meter.id } }];
const SIGN_MORE = problem("CALL_TOTAL_NEEDED", 402);

async function signedTotals(t, ...answers) {
  const signed = [];
  const seller = new Nodes(["https://seller.invalid"], async (_url, { headers }) => {
    signed.push(Number(/total=(\d+)/.exec(headers.Authorization)[1]));
    return new Response(...answers[signed.length - 1]);
  });
  t.mock.method(Service, "find", async () => ({ pin: "00", ask: (call) => seller.stream(seller.current, call) }));
  const api = new Api({ client }, meter);
  for (let made = 0; made < answers.length && signed.length < answers.length; made++)
    await api.call("ask").catch(() => undefined);
  return signed;
}

test("refusals and retries raise no total", async (t) => {
  const answers = [SIGN_MORE, problem("CALL_FAILED", 502), problem("BUSY", 503), SIGN_MORE];
  assert.deepEqual(await signedTotals(t, ...answers), [1, 1, 1, 1]);
});

test("an answer or a call in doubt raises it by one", async (t) => {
  assert.deepEqual(await signedTotals(t, PAID, SIGN_MORE, PAID, ["no header"], SIGN_MORE), [1, 2, 2, 3, 4]);
});

test("a seller that never answers gets signatures for one window", async () => {
  const [window, totals] = [new CallWindow(100, 3), []];
  const call = (id, outcome) =>
    window.within(id, true, (pending) => Promise.resolve(totals.push(Object.assign(pending, outcome).total)));
  const results = await Promise.allSettled(["a", "b", "c", "d"].map((id) => call(id, { inDoubt: true })));
  assert.equal(results[3].reason.code, "CALL_WINDOW_FULL");
  await call("b", { inDoubt: false, isPaid: true });
  await call("b", { isPaid: true });
  await call("e", { inDoubt: true });
  assert.deepEqual([totals, window.received], [[1, 2, 3, 3, 4, 4], 1]);
});
