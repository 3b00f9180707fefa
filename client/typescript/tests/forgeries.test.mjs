// Goal: the verifier applies every rule of `sanquan verify`, including those that only validly signed nonsense reaches.
// Method: we hold the keys of a chain with a set change and a restart, change one field, and hash and sign all that follows.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import {
  claimedGenesis,
  decode,
  digest,
  encode,
  importKey,
  toHex,
  verifyEdition,
  verifyFile,
  verifyTrade,
} from "../dist/index.js";
import { changes, expectAgreement, LONG, seal, varyEvery } from "./support.mjs";

const filler = (byte) => toHex(new Uint8Array(32).fill(byte));
const prefix = (purpose) => toHex(Buffer.from(`sanquan/${purpose}/v1\0`));
const keyOf = (algorithm, seed) => importKey(algorithm, new Uint8Array(32).fill(seed));
const AUDITOR = keyOf("ED25519", 9);
const signatures = new Map();

async function sign(key, message) {
  if (!signatures.has(key.id + message))
    signatures.set(key.id + message, toHex(await key.sign(Buffer.from(message, "hex"))));
  return signatures.get(key.id + message);
}

/** `tamper` sees each message after genesis, before it is hashed or signed. */
async function forge(hash, keys, tamper = (message) => message) {
  const hex = (type, message) => toHex(encode(type, message));
  const bytes = (type, message) => hex(type, tamper(message));
  const validators = keys.map((key, i) => ({
    name: `node${i}`,
    organisation: "X-A",
    vote_key: key.publicKey,
    tls_key: filler(0xa0 + i),
  }));
  const leading_group = { quorum: 1, members: [{ organisation: "X-A", threshold: 1, keys: [keys[0].publicKey] }] };
  const genesis_head = hex("GenesisHead", {
    network: "test",
    hash: hash.toUpperCase(),
    time_ms: 1,
    validators,
    leading_group,
  });
  const chain_id = toHex(digest(hash, prefix("genesis"), genesis_head));
  const bound = (purpose, body) => prefix(purpose) + chain_id + body;
  const idOf = (purpose, body) => toHex(digest(hash, bound(purpose, body)));
  const sets = [
    hex("ValidatorSet", { validators, leading_group }),
    bytes("ValidatorSet", { epoch: 1, validators: validators.slice(0, 1), leading_group }),
    bytes("ValidatorSet", { epoch: 2, validators: validators.slice(0, 1) }),
  ];
  const header = (height, epoch, next, fields) =>
    bytes("BlockHeader", {
      chain_id,
      epoch,
      height,
      view: height,
      time_ms: height,
      history_size: height,
      proposer: 127,
      parent: filler(0xb1),
      validator_set: idOf("validator-set", sets[epoch]),
      next_validator_set: idOf("validator-set", sets[next]),
      transactions_root: filler(0xb2),
      history_root: filler(0xb3),
      state_root: filler(0xb4),
      receipts_root: filler(0xb5),
      ...fields,
    });
  const certify = async (block, epoch, count) => {
    const vote = bytes("Vote", { epoch, view: 1, kind: "FINALIZE", digest: idOf("block", block) });
    const signed = keys
      .slice(0, count)
      .map(async (key, index) => ({ index, signature: await sign(key, bound("vote", vote)) }));
    return { vote, signatures: await Promise.all(signed) };
  };
  const handover = header(3, 0, 1);
  const restart_ledger = { parent: filler(0xb1), next_validator_set: idOf("validator-set", sets[2]) };
  const body = bytes("TransactionBody", {
    chain_id,
    sender: "X-A",
    nonce: "ab".repeat(16),
    mode: "ATOMIC",
    operations: [{ restart_ledger }],
  });
  const restart = bytes("SignedTransaction", {
    body,
    signatures: [{ key_id: keys[0].id, signature: await sign(keys[0], bound("transaction", body)) }],
  });
  const first = header(7, 1, 2, { transactions_root: toHex(digest(hash, "00", restart)) });
  const second = header(8, 2, 2, { parent: idOf("block", first) });
  const third = header(9, 2, 2, { parent: idOf("block", second) });
  const trust = bytes("TrustFile", {
    format: 1,
    genesis_head,
    changes: [
      { header: handover, certificate: await certify(handover, 0, 3), validator_set: sets[1] },
      { header: first, restart, validator_set: sets[2] },
    ],
  });
  const signature = await sign(AUDITOR, bound("checkpoint", "7".padStart(16, "0") + idOf("block", first)));
  const checkpoint = { audits: [{ node: "audit", key: AUDITOR.publicKey, signature }] };
  const voucher = seal(
    tamper({ format: 1, trust, checkpoint, headers: [first, second, third], certificate: await certify(third, 2, 1) }),
  );
  return { voucher, trust: Buffer.from(trust, "hex"), genesis: chain_id, anchor: `7:${idOf("block", first)}` };
}

for (const [hash, algorithm, step] of [
  ["sha256", "ED25519", 7],
  ["sm3", "SM2", 41],
  ["sha256", "ECDSA_P256", 43],
]) {
  test(`${algorithm} with ${hash}`, async (t) => {
    const keys = [1, 2, 3, 4].map((seed) => keyOf(algorithm, seed));
    const messages = [];
    const { voucher, trust, genesis, anchor } = await forge(hash, keys, (message) => messages.push(message) && message);
    const [honest, sets] = expectAgreement([voucher, trust], genesis);
    assert.deepEqual([honest.assumptions.set_changes, honest.assumptions.restarts, sets.sets.length], [2, 1, 3]);
    assert.deepEqual(expectAgreement([voucher, trust], filler(1)), [undefined, undefined]);
    assert.deepEqual(expectAgreement([voucher], { anchor: `7:${filler(1)}`, checkpoint: voucher }), [undefined]);

    const cases = messages.flatMap((message, target) =>
      [...changes(message, varyEvery(Infinity))].map((changed) => [target, changed]),
    );
    const forgeries = [];
    for (const [target, changed] of cases.filter((_, i) => LONG || i % step === 0)) {
      let seen = 0;
      forgeries.push((await forge(hash, keys, (message) => (seen++ === target ? changed : message))).voucher);
    }
    const refused = expectAgreement(forgeries, genesis).filter((fact) => !fact).length;
    assert.ok(refused > forgeries.length / 2);
    const [anchored] = expectAgreement([voucher, trust, ...forgeries], { anchor, checkpoint: voucher });
    assert.equal(anchored.assumptions.set_changes, 1);
    t.diagnostic(`both refuse ${refused} of ${forgeries.length}`);
  });
}

test("a trade's voucher shows its trade, and its genuine parts do not combine into another", () => {
  const sample = (name) => readFileSync(new URL(`../../../tests/vectors/trade_vouchers/${name}`, import.meta.url));
  const genesis = String(sample("genesis-digest")).trim();
  for (const [name, expected] of Object.entries({
    licence: ["licence", "rain", "10000", ["5000", "5000"]],
    use: ["paid-use", "rain", "300", ["300"]],
    sale: ["sale", "plain", "4242", []],
    shared: ["sale", "shared", "1000", ["999", "1"]],
    payee: ["sale", "shared", undefined, ["1"]],
  })) {
    const { kind, title, price, payments, buyer } = verifyFile(sample(`${name}.voucher`), genesis).trade;
    assert.deepEqual([kind, title.en, price?.amount, payments.map(({ money }) => money.amount)], expected);
    assert.equal(buyer?.name.en, buyer?.id);
  }
  const [shared, sale] = ["shared", "sale"].map((name) => decode("TradeVoucher", sample(`${name}.voucher`)));
  const { records, claims } = shared;
  for (const change of [
    { records: records.slice(0, -1) },
    { records: [...records, records.at(-1)] },
    { records: records.map((record, i) => (i === 2 ? sale.records[2] : record)) },
    { claims: [] },
    { claims: [...claims].reverse() },
    { claims: [sale.claims[0], ...claims.slice(1)] },
    { claims: [...claims, claims.at(-1)] },
    { claims: [{ ...claims[0], leaf: claims[0].leaf.replace("03e8", "03e9") }, ...claims.slice(1)] },
  ]) {
    const forged = encode("TradeVoucher", { ...shared, ...change });
    assert.throws(() => verifyFile(forged, genesis), { code: "PROOF_INVALID" });
  }
});

test("a voucher of a newer format is named as such", () => {
  const withUnknownField = Uint8Array.of(8, 4, 0xf8, 7, 1);
  for (const read of [verifyFile, verifyTrade, verifyEdition, claimedGenesis])
    assert.throws(() => read(withUnknownField, filler(1)), { code: "UNSUPPORTED", message: /newer format/ });
});
