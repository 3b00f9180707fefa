// A validator set, and the two things that it vouches for: a final block, and a restart by its leading group.
import { isAscending, utf8 } from "../bytes.js";
import { decode } from "../codec.js";
import { type Chain, domainDigest, domainMessage, hexDigest } from "../crypto/digest.js";
import { checkKey, encodeKey, isAdmissible, keyId, type PublicKey, verifySignature } from "../crypto/signature.js";
import { check } from "../error.js";
import type * as decoded from "../generated/decoded.js";
import { Transaction } from "../transaction.js";
import { type Header, VALIDATORS_MAX } from "./header.js";

export type ValidatorSet = decoded.ValidatorSet & { digest: string };

export { VALIDATORS_MAX };

const INVALID = "CERTIFICATE_INVALID";

export function decodeValidatorSet(chain: Chain, bytes: Uint8Array | string): ValidatorSet {
  const set = decode("ValidatorSet", bytes, VALIDATORS_MAX << 10);
  const count = set.validators.length;
  check(count > 0 && count <= VALIDATORS_MAX, "BAD_REQUEST", `a validator set has 1 to ${VALIDATORS_MAX} members`);
  const distinct = new Set<string>();
  for (const { name, organisation, vote_key, tls_key } of set.validators) {
    const key = checkKey(vote_key);
    check(
      name && utf8(name).length <= 64 && utf8(organisation).length <= 64,
      "TOO_LONG",
      "a validator's name has 1 to 64 bytes",
    );
    check(tls_key.length === 64, "BAD_LENGTH", "a TLS pin has 32 bytes");
    check(isAdmissible(key), "KEY_INVALID", "a validator's key is not a point of prime order");
    distinct
      .add(`name ${name}`)
      .add(`vote ${encodeKey(key)}`)
      .add(`tls ${tls_key}`);
  }
  check(distinct.size === 3 * count, "BAD_REQUEST", "two validators share a name or a key");
  check(set.leading_group?.members.length !== 0, "NOT_CANONICAL", "the leading group has no members");
  set.leading_group?.members.forEach((member) => member.keys.forEach(checkKey));
  return { ...set, digest: domainDigest("validator-set", chain, bytes) };
}

/** The names of the validators that finalized the block; CERTIFICATE_INVALID unless they are a quorum. */
export function verifyFinal(
  chain: Chain,
  set: ValidatorSet,
  header: Header,
  certificate?: decoded.Certificate,
): string[] {
  check(certificate, INVALID, "the certificate is missing");
  check(header.validator_set === set.digest, INVALID, "the header names another validator set");
  const vote = decode("Vote", certificate.vote, 256);
  check(
    vote.kind === "FINALIZE" && vote.epoch === set.epoch && vote.digest === header.digest,
    INVALID,
    "the certificate does not finalize the block",
  );
  const count = set.validators.length;
  const quorum = count - Math.floor((count - 1) / 3);
  const indexes = certificate.signatures.map(({ index }) => index);
  check(indexes.length >= quorum, INVALID, `the certificate has ${indexes.length} signatures and needs ${quorum}`);
  check(
    isAscending(indexes) && indexes.every((index) => index < count),
    INVALID,
    "a signer is unknown, repeated or out of order",
  );
  const message = domainMessage("vote", chain, certificate.vote);
  return certificate.signatures.map(({ index, signature }) => {
    const { name, vote_key } = set.validators[index];
    check(verifySignature(checkKey(vote_key), message, signature), INVALID, `the signature of ${name} does not verify`);
    return name;
  });
}

/** The order either builds on the block, or is the block's only transaction and names the next set. */
export function verifyRestart(chain: Chain, set: ValidatorSet, header: Header, bytes: string): void {
  const { content, message, signatures } = Transaction.fromBytes(chain, bytes);
  const restart = content.operations[0].restart_ledger;
  check(restart && content.operations.length === 1, INVALID, "a restart order must hold the restart and nothing else");
  const inBlock =
    hexDigest(chain.hash, "00", bytes) === header.transactions_root &&
    restart.parent === header.parent &&
    restart.next_validator_set === header.next_validator_set;
  check(
    inBlock || restart.parent === header.digest,
    INVALID,
    "the restart order names another block or other validators",
  );
  const byKey = new Map(signatures.map(({ key_id, signature }) => [key_id, signature]));
  const hasSigned = (key: PublicKey) => verifySignature(key, message, byKey.get(keyId(key)) ?? "");
  const { members = [], quorum = 0 } = set.leading_group ?? {};
  const signers = members.filter(
    ({ keys, threshold }) => keys.map(checkKey).filter(hasSigned).length >= Math.max(1, threshold),
  );
  check(
    signers.length >= Math.max(1, quorum),
    INVALID,
    "too few of the leading group signed the restart; if their keys had changed, verify from a later checkpoint",
  );
}
