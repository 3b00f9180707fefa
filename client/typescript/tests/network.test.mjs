// Goal: a real node accepts what the client signs, and the verifier judges that node's vouchers as `sanquan` does.
// Method: run.py starts the network, with a member that holds 100 fen and two key files that are not yet registered.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { parse } from "smol-toml";
import { Client, decode, generateKey, keyRegistration, openKeyFile, verifyVoucher } from "../dist/index.js";
import { openProfile, pinnedFetch } from "../dist/node.js";
import { all, changes, expectAgreement, LONG, sanquan, seal, varyEvery } from "./support.mjs";

const { SANQUAN_PROFILE: profile, SANQUAN_MEMBER: member } = process.env;
const [bank, authority, buyer] = await Promise.all(
  ["settlement-bank", "X-INFORMATISATION-AUTHORITY", member].map((id) => openProfile(profile, id)),
);
const { chain } = bank;
const money = { currency: "CNY", amount: "1" };
const issue = (to = member, reference = randomUUID()) => [{ issue_money: { to, money, reference } }];
const balance = async () => Number((await buyer.get(`/v1/balances/${member}`)).balances.CNY);

test("a transaction takes effect once, and appears in events and the journal", async () => {
  const reference = "it's&1+1=100%#";
  const transaction = await (await bank.prepare(issue(member, reference))).sign(...bank.identity.signers);
  assert.equal((await bank.dryRun(transaction)).accepted, true);
  const { height } = await bank.submit(transaction);
  assert.equal((await bank.submit(transaction)).duplicate, true);
  assert.equal(await balance(), 101);
  const stop = new AbortController();
  const events = bank.events({ after: height - 1, signal: stop.signal });
  assert.equal((await events.next()).value.data.transactions[0].id, transaction.id);
  stop.abort();
  await all(events);
  assert.equal((await all(bank.journal({ reference }))).length, 1);
  await assert.rejects(buyer.send(issue()), { code: "ROLE_REQUIRED", message: /role/ });
});

test("a burst is executed in full, and pages add up", async () => {
  const before = await balance();
  await Promise.all(Array.from({ length: 40 }, () => bank.send(issue())));
  assert.equal(await balance(), before + 40);
  assert.deepEqual(
    await all(bank.items("/v1/organisations", "organisations", { limit: 3 })),
    (await bank.get("/v1/organisations")).organisations,
  );
  assert.equal((await authority.report("money")).name, "money");
});

test("the command line submits a transaction that two organisations signed here", async () => {
  const built = await bank.build([{ redeem_money: { from: member, money, reference: "redeem" } }], {
    cosigners: [member],
  });
  const signed = await built.sign(...bank.identity.signers, ...buyer.identity.signers);
  const [{ id, accepted }] = sanquan(["--profile", profile, "submit", "redeem.tx"], { "redeem.tx": signed.toText() });
  assert.deepEqual([id, accepted], [built.id, true]);
});

test("P-256 and SM2 key files register, sign requests and sign transactions", async () => {
  for (const id of ["X-P256", "X-SM2"]) {
    const client = await openProfile(profile, id);
    const [key] = client.identity.signers;
    const keys = [await keyRegistration(chain, id, key)];
    await authority.send([
      { register_organisation: { id, name: { en: id }, kind: "ENTERPRISE", region: "530000", threshold: 1, keys } },
    ]);
    assert.equal(await bank.organisationOf(key), id);
    await client.send([{ add_key: { key: await keyRegistration(chain, id, generateKey()) } }]);
  }
});

test("a wrong passphrase, file, profile or pin is refused", async () => {
  const { keys_dir } = parse(readFileSync(resolve(profile, "client.toml"), "utf8"));
  await assert.rejects(openKeyFile(readFileSync(resolve(profile, keys_dir, "X-SM2.pem"), "utf8"), "wrong"), {
    code: "BAD_PASSPHRASE",
  });
  await assert.rejects(openKeyFile("a letter", "wrong"), { code: "KEY_INVALID" });
  await assert.rejects(openProfile(resolve(profile, "missing")), { code: "BAD_PROFILE" });
  const connect = (pin) => Client.connect({ nodes: [bank.node], fetch: pinnedFetch([{ url: bank.node, pin }]) });
  await assert.rejects(connect("00".repeat(32)), { code: "WRONG_SERVER" });
  await assert.rejects(connect(undefined), { code: "UNREACHABLE" });
});

test("vouchers of every kind verify, and changed copies get the verdict of `sanquan verify`", async (t) => {
  const { id, height } = await bank.send(issue());
  const [held, absent] = [`balance/${member}/CNY`, "organisation/X-NOBODY"];
  const vouchers = await Promise.all([
    bank.receiptVoucher(id),
    bank.stateVoucher(held),
    bank.stateVoucher(absent),
    bank.stateVoucher(held, height - 1),
    bank.stateVoucher("organisation/X-SM2", 1),
    bank.file("/v1/proofs/checkpoint"),
  ]);
  const verified = expectAgreement([...vouchers, await bank.file("/v1/proofs/trust")], chain.id);
  assert.deepEqual(
    verified.map((one) => (one.fact ?? one).kind),
    ["receipt", "held", "absent", "held-at", "absent-at", "checkpoint", "trust"],
  );
  assert.equal(
    verifyVoucher(vouchers[0], { anchor: verified[5].fact.anchor, checkpoint: vouchers[5] }).fact.receipt
      .transaction_id,
    id,
  );

  const copies = vouchers.flatMap((voucher) =>
    [...changes({ ...decode("Voucher", voucher), checksum: "" }, varyEvery(LONG ? 1 : 97))].map(seal),
  );
  const refused = expectAgreement(copies, chain.id).filter((fact) => !fact).length;
  assert.ok(refused > copies.length * 0.8);
  t.diagnostic(`both refuse ${refused} of ${copies.length}`);
});
