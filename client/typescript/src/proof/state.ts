// Proofs that a key has or had a value, or none. ledger/proof/state_proof.h and state_entry.h give the format.
import { ByteReader, fromHex, fromUtf8, toHex } from "../bytes.js";
import { decodeRecord } from "../codec.js";
import { digest, type HashName, hexDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type { StateClaim } from "../generated/decoded.js";

export interface StateFact {
  kind: "held" | "absent" | "held-at" | "absent-at";
  key?: string;
  /** The earlier height that "held-at" and "absent-at" are about. */
  at?: string;
  /** The height that set the value. */
  since?: string;
  value?: Record<string, unknown> | string;
}

/** `counters` are the bytes of `entries` and of the floor, which the root covers. */
type State = { hash: HashName; root: string; counters: Uint8Array; entries: bigint };

const KINDS = [undefined, "held", "absent", "held-at", "absent-at"] as const;
const TAG = { leaf: "00", node: "01", twig: "02", upper: "03", root: "04", value: "05" };
const [VALUE, TOMBSTONE] = [1, 2];
const TWIG_ENTRIES = 2048n;
const NO_POSITION = 2n ** 64n - 1n;
const INVALID = "PROOF_INVALID";

function takeHead(reader: ByteReader) {
  const start = reader.rest;
  const kind = reader.byte();
  const [height, since, previous] = [reader.bigEndian(8), reader.bigEndian(8), reader.bigEndian(8)];
  const [key, nextKey] = [toHex(reader.take(reader.byte())), toHex(reader.take(reader.byte()))];
  const consistent =
    kind === VALUE
      ? since <= height && (!nextKey || nextKey > key)
      : kind === TOMBSTONE && since === height && key && !nextKey && previous !== NO_POSITION;
  check(consistent, "BAD_ENCODING", "a state entry contradicts itself");
  return { kind, height, since, previous, key, nextKey, bytes: start.subarray(0, start.length - reader.rest.length) };
}

/** Hashes from leaf `index` up to the root of a tree whose last leaf is `last`. */
function climb(
  reader: ByteReader,
  hash: HashName,
  tag: string,
  node: Uint8Array,
  index: bigint,
  last: bigint,
): Uint8Array {
  for (; last > 0n; last >>= 1n, index >>= 1n) {
    const sibling = reader.take(32);
    node = index & 1n ? digest(hash, tag, sibling, node) : digest(hash, tag, node, sibling);
  }
  return node;
}

function verifyEntry(reader: ByteReader, { hash, root, counters, entries }: State, showsValue: boolean) {
  const position = reader.bigEndian(8);
  check(position < entries, "BAD_ENCODING", "an entry lies beyond the end of the state");
  const head = takeHead(reader);
  const content = reader.take(showsValue ? Number(reader.bigEndian(4)) : 32);
  check(content.length <= 64 << 10, "TOO_LONG", "a state value has at most 64 KiB");
  const bitmap = reader.take(256);
  const slot = position % TWIG_ENTRIES;
  const leaf = digest(hash, TAG.leaf, head.bytes, showsValue ? digest(hash, TAG.value, content) : content);
  const twig = digest(hash, TAG.twig, climb(reader, hash, TAG.node, leaf, slot, TWIG_ENTRIES - 1n), bitmap);
  const upper = climb(reader, hash, TAG.upper, twig, position / TWIG_ENTRIES, (entries - 1n) / TWIG_ENTRIES);
  check(hexDigest(hash, TAG.root, counters, upper) === root, INVALID, "the proof does not lead to the state root");
  return { ...head, position, content, current: Boolean((bitmap[Number(slot / 8n)] >> Number(slot % 8n)) & 1) };
}

function checkStateKey(hex: string): string {
  const key = fromHex(hex);
  check(
    key.length > 0 && key.length <= 255 && key.every((byte) => byte > 0x20 && byte < 0x7f),
    "BAD_TEXT",
    "a state key has 1 to 255 visible ASCII characters",
  );
  return fromUtf8(key);
}

function verifyProof(hash: HashName, root: string, height: string, claim: StateClaim) {
  const key = checkStateKey(claim.key);
  const reader = new ByteReader(fromHex(claim.proof));
  const kind = reader.byte() === 1 && KINDS[reader.byte()];
  check(kind, "BAD_ENCODING", "this is not a state proof of version 1");
  const [held, past, at] = [kind.startsWith("held"), kind.endsWith("-at"), BigInt(claim.at)];
  const counters = reader.take(16);
  const state = { hash, root, counters, entries: new ByteReader(counters).bigEndian(8) };
  check(state.entries <= 2n ** 48n, "TOO_LONG", "no state has so many entries");

  const entry = verifyEntry(reader, state, held);
  const followers = past ? reader.byte() : 0;
  const follower = followers === 1 && verifyEntry(reader, state, false);
  check(followers <= 1 && reader.rest.length === 0, "BAD_ENCODING", "stray bytes follow the state proof");

  check(entry.kind === VALUE, INVALID, "the entry is a deletion");
  check(
    held ? entry.key === claim.key : entry.key < claim.key && (!entry.nextKey || claim.key < entry.nextKey),
    INVALID,
    "the proof is about another key",
  );
  check(
    past ? entry.height <= at && at <= BigInt(height) : at === 0n,
    INVALID,
    "the proof does not cover the claimed height",
  );
  check(
    follower
      ? follower.previous === entry.position && follower.key === entry.key && follower.height > at
      : entry.current,
    INVALID,
    "the entry was no longer current",
  );
  const fact: StateFact = {
    kind,
    key,
    ...(past && { at: claim.at }),
    ...(held && { since: String(entry.since), value: decodeRecord(key, entry.content) }),
  };
  return { fact, entries: follower ? [entry, follower] : [entry] };
}

/** `root` is the certified state after block `height`. */
export function verifyState(hash: HashName, root: string, height: string, claim: StateClaim): StateFact {
  return verifyProof(hash, root, height, claim).fact;
}

/** The keys that a valid proof discloses: those of its entries, and the next key after each. */
export function disclosedKeys(hash: HashName, root: string, height: string, claim: StateClaim): string[] {
  const keys = verifyProof(hash, root, height, claim).entries.flatMap(({ key, nextKey }) => [key, nextKey]);
  return [...new Set(keys)].filter(Boolean).map((key) => fromUtf8(fromHex(key)));
}
