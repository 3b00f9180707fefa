// Buys, calls and sells on the network of tests/clients/suite_test.py, which has SM2 and SM3 alone.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { generateKey, keyRegistration, verifyTrade } from "../dist/index.js";
import { fingerprint, openProfile } from "../dist/node.js";

const { SANQUAN_PROFILE: profile, SANQUAN_LISTING: listing, SANQUAN_CALLS: calls } = process.env;
const { SANQUAN_FILE: original, SANQUAN_CONTENT: content } = process.env;
const buyer = await openProfile(profile, "lake-ferry");

test("a purchase has an SM3 fingerprint and a voucher", async () => {
  const { file, voucher } = await buyer.buy(listing, { to: join(profile, "typescript.csv"), reference: "typescript" });
  assert.equal(await fingerprint(file, "", buyer.chain), content);
  assert.equal(verifyTrade(readFileSync(voucher), buyer.chain.id).trade.buyer.id, "X-LAKE-FERRY");
});

test("a meter has an SM2 key", async () => {
  const api = await buyer.api(calls, { limit: "1.00:CNY", reference: "calls" });
  const { charged } = await api.call("rain", { query: { city: "kunming" } }).finally(() => api.close());
  assert(charged);
});

test("an office decides on the asset that it saw", async () => {
  const [seller, office] = await Promise.all(
    ["lake-weather", "sector-authority"].map((id) => openProfile(profile, id)),
  );
  const terms = { identifier: "again", title: "Rain again", sector: "Tourism", price: "80.00:CNY", term: "90d" };
  const { asset, raw } = await seller.sell(original, terms);
  assert.equal(raw.asset.content, content);
  assert((await office.cases.approve(asset, { evidence: content })).accepted);
});

test("another algorithm is refused", () =>
  assert.rejects(keyRegistration(buyer.chain, "X-NEWCOMER", generateKey("ED25519")), { code: "NOT_IN_SUITE" }));
