// Public keys and signature checks, by the ledger's rule (docs/internals/decisions/0002-one-rule-for-signatures.md).
import { DER } from "@noble/curves/abstract/weierstrass";
import { ed25519 } from "@noble/curves/ed25519";
import { p256 } from "@noble/curves/nist";
import { bytesToNumberLE, equalBytes } from "@noble/curves/utils";
import { sha256, sha512 } from "@noble/hashes/sha2";
import { sm2 } from "sm-crypto-v2";
import { type Bytes, join, raw, toHex } from "../bytes.js";
import { attempt, check } from "../error.js";
import type * as decoded from "../generated/decoded.js";
import { hexDigest } from "./digest.js";

export type KeyAlgorithm = "ED25519" | "SM2" | "ECDSA_P256";
export type PublicKey = { algorithm: KeyAlgorithm; key: string };

const TAGS = { ED25519: "01", SM2: "02", ECDSA_P256: "03" };
const SPKI_PREFIXES = {
  ED25519: "302a300506032b6570032100",
  ECDSA_P256: "3059301306072a8648ce3d020106082a8648ce3d030107034200",
};
const SM2_ORDER = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const SIGNATURE_BYTES_MAX = 72;
const { Point } = ed25519;
// The library builds a large table for its own base point, which takes longer than checking a voucher. A copy has none.
const BASE = Point.fromAffine(Point.BASE.toAffine());

/** Checks the algorithm and the length; KEY_INVALID. */
export function checkKey(key: decoded.PublicKey | undefined): PublicKey {
  check(
    key && key.algorithm in TAGS && key.key.length === (key.algorithm === "ED25519" ? 64 : 130),
    "KEY_INVALID",
    "a public key has an unknown algorithm or the wrong length",
  );
  return key as PublicKey;
}

export function encodeKey({ algorithm, key }: PublicKey): string {
  return TAGS[algorithm] + key;
}

/** The name of a key on the ledger. */
export function keyId(key: PublicKey): string {
  return hexDigest("sha256", encodeKey(key)).slice(0, 32);
}

export function tlsPin({ algorithm, key }: PublicKey): string {
  check(algorithm !== "SM2", "KEY_INVALID", "an SM2 key is not a TLS key");
  return hexDigest("sha256", SPKI_PREFIXES[algorithm], key);
}

/** Whether the ledger would register the key: a point of prime order, in its one encoding. */
export function isAdmissible({ algorithm, key }: PublicKey): boolean {
  return Boolean(
    attempt(() => {
      if (algorithm !== "ED25519")
        return key.startsWith("04") && (algorithm === "SM2" ? sm2.verifyPublicKey(key) : p256.Point.fromHex(key));
      const point = Point.fromHex(key);
      return !point.isSmallOrder() && point.isTorsionFree();
    }),
  );
}

// The library's own check multiplies by the cofactor, so it accepts signatures that nodes refuse.
function verifyEd25519(key: string, message: Uint8Array, signature: Uint8Array): boolean {
  const [point, commitment, s] = [
    Point.fromHex(key),
    signature.subarray(0, 32),
    bytesToNumberLE(signature.subarray(32)),
  ];
  if (signature.length !== 64 || s >= Point.Fn.ORDER || point.isSmallOrder()) return false;
  const challenge = bytesToNumberLE(sha512(join(commitment, key, message))) % Point.Fn.ORDER;
  const expected = BASE.multiplyUnsafe(s).subtract(point.multiplyUnsafe(challenge));
  return !expected.isSmallOrder() && equalBytes(expected.toBytes(), commitment);
}

function verifyDer({ algorithm, key }: PublicKey, message: Uint8Array, signature: Uint8Array): boolean {
  const { r, s } = DER.toSig(signature);
  if (DER.hexFromSig({ r, s }) !== toHex(signature)) return false;
  if (algorithm === "ECDSA_P256")
    return p256.verify(signature, sha256(message), raw(key), { format: "der", lowS: false });
  const pair = [r, s].map((number) => number.toString(16).padStart(64, "0")).join("");
  return (
    [r, s].every((number) => number > 0n && number < SM2_ORDER) &&
    sm2.doVerifySignature(message, pair, key, { hash: true })
  );
}

/** Whether a node would accept this signature. */
export function verifySignature(key: PublicKey, message: Uint8Array, signature: Bytes): boolean {
  const bytes = raw(signature);
  if (bytes.length > SIGNATURE_BYTES_MAX) return false;
  return (
    attempt(() =>
      key.algorithm === "ED25519" ? verifyEd25519(key.key, message, bytes) : verifyDer(key, message, bytes),
    ) ?? false
  );
}
