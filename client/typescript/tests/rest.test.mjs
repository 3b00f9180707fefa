// Goal: path values stay data, headers pass both ways, compressed answers are bounded, and pages never end early in silence.
// Method: a scripted seller gives the answers and records the requests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync, deflateSync, gzipSync } from "node:zlib";
import { apiAt, CASES, PAID, serve } from "./scripted.mjs";
import { all } from "./support.mjs";

const FREE = { "X-Sanquan-Answer": "free" };
const paid = (body, headers) => [200, body, { ...PAID, "X-Sanquan-Protocol": "2", ...headers }];
const busy = (when, headers = FREE) => [429, { code: "CALL_FAILED" }, { ...headers, "Retry-After": when }];
const failure = (promise) => promise.then(assert.fail, (error) => error);

async function seller(...script) {
  const { address, seen } = await serve(...script);
  return { api: apiAt(address), seen, links: () => seen.map(({ url }) => url.replace("/v1/calls/M-1", "")) };
}

test("path values stay data", async () => {
  const { api, links } = await seller(paid(""));
  await api.call("readings", { path: ["昆 5%", 0], query: { a: "+" } });
  await api.call("/readings/%E6%98%86?q=a+b%26&page=1", { query: { page: 2 } });
  for (const value of CASES.bad_values)
    await assert.rejects(api.call("readings", { path: [value] }), { code: "BAD_REQUEST" });
  assert.deepEqual(links(), ["/readings/%E6%98%86%205%25/0?a=%2B", "/readings/%E6%98%86?q=a+b%26&page=2"]);
});

test("named values take the published order", async () => {
  const parameters = [{ name: "id", in: "path" }, { name: "day", in: "path" }, { name: "page", values: 5 }, null];
  const routes = [{ name: "readings", parameters }];
  const { api, links, seen } = await seller([403, { code: "FORBIDDEN" }], [200, { routes }], paid(""));
  await api.call("readings", { path: { day: 3, id: 17 } });
  assert.deepEqual(links().slice(1), ["/v1/routes/A-1?listing=L-1", "/readings/17/3"]);
  assert(!seen[0].headers.authorization && seen[1].headers.authorization);
  await assert.rejects(api.call("readings", { path: { id: 17 } }), /takes id, day/);
  const old = await seller([404, { code: "NO_SUCH_RESOURCE" }], paid(""));
  assert((await old.api.call("readings", { path: {} })).charged);
});

test("headers pass both ways", async () => {
  const { api, seen } = await seller([304, "", { ...FREE, ETag: "v1" }]);
  const answer = await api.call("stations", { headers: { "if-none-match": "v1" } });
  assert.deepEqual(
    [answer.status, answer.headers.get("etag"), api.callsLeft],
    [304, seen[0].headers["if-none-match"], 100],
  );
  for (const headers of [{ Authorization: "x" }, { Prefer: "a\r\nb" }])
    await assert.rejects(api.call("stations", { headers }), { code: "BAD_REQUEST" });
});

test("compressed answers are unpacked", async () => {
  for (const pack of [gzipSync, deflateSync, deflateRawSync]) {
    const { api } = await seller(paid(pack("rain"), { "Content-Encoding": pack === gzipSync ? "gzip" : "deflate" }));
    const answer = await api.call("stations");
    assert.deepEqual([answer.text(), answer.headers.get("Content-Encoding")], ["rain", null]);
  }
});

test("what cannot be unpacked is fetched raw and counted once", async () => {
  const huge = Buffer.concat(Array(65).fill(gzipSync(Buffer.alloc(1 << 20))));
  for (const body of [huge, gzipSync("rain").subarray(0, -5)]) {
    const { api } = await seller(paid(body, { "Content-Encoding": "gzip" }));
    const { message, callId } = await failure(api.call("stations"));
    assert.match(message, body === huge ? /64 MiB/ : /not valid/);
    assert(body.equals((await api.call("stations", { id: callId, raw: true })).body));
    assert.equal(api.callsLeft, 99);
  }
});

test("a busy service says when to return", async () => {
  for (const refusal of [busy(3600), busy(new Date(Date.now() + 3_600_000).toUTCString()), busy(3600, {})]) {
    const { api, seen } = await seller(refusal);
    const { retryAfterMs } = await failure(all(api.pages("stations")));
    assert.deepEqual([Math.round(retryAfterMs / 600_000), seen.length], [6, 1]);
  }
});

test("the next page is found, or its lack is said", async () => {
  for (const [headers, body, expected] of CASES.next_pages) {
    const { api, links } = await seller(paid(body, headers), paid([]));
    const pages = api.pages("readings", { path: [17] });
    assert.deepEqual((await pages.next()).value.json(), body);
    const { code } = await all(pages).catch((error) => error);
    assert.equal(code ?? links().slice(1).join(), expected);
  }
  await assert.rejects(all((await seller([200, [], PAID])).api.pages("stations")), { code: "UNSUPPORTED" });
  await assert.rejects(all((await seller([404, {}, FREE])).api.pages("stations")), { status: 404 });
});

test("pages follow a cursor, a redirect and a pause", async () => {
  const moved = [307, "", { ...FREE, Location: "/stations?n=5" }];
  const { api, links } = await seller(moved, paid({ after: "a" }), busy(0), paid({ after: null }));
  const pages = await all(api.pages("stations", { id: "job", nextPage: (page) => page.json() }));
  assert.equal(pages.map(({ id }) => id).join(), "job-2,job-3");
  assert.deepEqual(links().slice(2), Array(2).fill("/stations?n=5&after=a"));
});
