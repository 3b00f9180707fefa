// Verifies vouchers without a node, a network or a clock:
//
//   claim -> root in the next header -> headers -> certificate -> validator sets -> genesis digest or checkpoint
import { decode, encode } from "../codec.js";
import { domain, hexDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type { Voucher } from "../generated/decoded.js";
import { type Claim, verifyClaim } from "./claims.js";
import { decodeHeader, type Header, verifyHeaders } from "./header.js";
import { disclosedKeys } from "./state.js";
import { checkGenesis, claimedSet, decodeTrustFile, networkName, verifyChanges } from "./trust.js";
import type { NetworkName, TrustFile } from "./trust.js";
import { type ValidatorSet, verifyFinal } from "./validators.js";

/** The genesis digest, or a later block as HEIGHT:DIGEST with its checkpoint file. Never take it from the voucher's sender. */
export type Trusted = string | { anchor: string; checkpoint: Uint8Array };

export interface VerifiedVoucher extends NetworkName {
  fact: Claim & { height: string; time_ms: string };
  /** The fact holds unless a quorum of the keys of one validator set since the anchor was stolen. */
  assumptions: {
    anchor: string;
    anchor_height: string;
    anchor_time_ms: string;
    epoch: string;
    set_changes: number;
    /** Each restart also assumes that more than half of the leading group was honest. */
    restarts: number;
    certified_height: string;
    certified_time_ms: string;
    validators: number;
    signers: string[];
  };
}

const NEWEST_FORMAT = 3;

/** The format stands first. Strict decoding would take a newer voucher for a damaged one. */
export function checkKnownFormat(bytes: Uint8Array): void {
  check(
    !(bytes[0] === 8 && bytes[1] > NEWEST_FORMAT),
    "UNSUPPORTED",
    "the voucher has a newer format; upgrade this program",
  );
}

function decodeVoucher(bytes: Uint8Array): Voucher {
  checkKnownFormat(bytes);
  const voucher = decode("Voucher", bytes);
  check(voucher.format === 1, "UNSUPPORTED", `voucher format ${voucher.format} is unknown`);
  const checksum = hexDigest("sha256", domain("voucher"), encode("Voucher", { ...voucher, checksum: "" }));
  check(voucher.checksum === checksum, "PROOF_INVALID", "the file was changed after it was made");
  return voucher;
}

function verifyAnchor(file: TrustFile, trusted: Trusted): { name: string; set: ValidatorSet; block?: Header } {
  if (typeof trusted === "string") {
    checkGenesis(file, trusted);
    return { name: `genesis ${trusted}`, set: claimedSet(file, 0) };
  }
  check(
    /^[1-9]\d*:[0-9a-f]{64}$/.test(trusted?.anchor),
    "BAD_REQUEST",
    "give the genesis digest, or an anchor as `sanquan prove checkpoint` prints it",
  );
  const { checkpoint, headers, trust } = decodeVoucher(trusted.checkpoint);
  check(checkpoint && headers.length > 0, "PROOF_INVALID", "the anchor's file is not a checkpoint");
  // The trusted digest covers the header, which names both the chain and the validator set.
  const block = decodeHeader(file.chain, headers[0]);
  check(
    `${block.height}:${block.digest}` === trusted.anchor,
    "PROOF_INVALID",
    "the checkpoint is not the anchor's block",
  );
  const base = decodeTrustFile(trust);
  checkGenesis(base, file.chain.id);
  const set = claimedSet(base, Number(block.epoch));
  check(
    set.epoch === block.epoch && set.digest === block.validator_set,
    "PROOF_INVALID",
    "the checkpoint shows the wrong validators",
  );
  return { name: trusted.anchor, set, block };
}

/** Returns what a voucher or checkpoint proves, or throws a SanquanError that says which part fails. */
export function verifyVoucher(bytes: Uint8Array, trusted: Trusted): VerifiedVoucher {
  const voucher = decodeVoucher(bytes);
  const file = decodeTrustFile(voucher.trust);
  const headers = verifyHeaders(file.chain, voucher.headers);
  const [first, last] = [headers[0], headers[headers.length - 1]];
  const claim = verifyClaim(file.chain, headers, voucher);

  const anchor = verifyAnchor(file, trusted);
  check(
    headers.every(({ height, digest }) => height !== anchor.block?.height || digest === anchor.block.digest),
    "PROOF_INVALID",
    "the voucher shows another block at the anchor's height",
  );
  const { sets, restarts } = verifyChanges(file, anchor.set);
  const changes = sets.findIndex(({ epoch }) => epoch === last.epoch);
  check(
    changes >= 0,
    "CERTIFICATE_INVALID",
    BigInt(last.epoch) < BigInt(anchor.set.epoch)
      ? "the voucher is older than the anchor's epoch; verify it from the genesis digest"
      : `the trust file does not reach epoch ${last.epoch}`,
  );
  const signers = verifyFinal(file.chain, sets[changes], last, voucher.certificate);
  return {
    ...networkName(file),
    fact: { ...claim, height: first.height, time_ms: first.time_ms },
    assumptions: {
      anchor: anchor.name,
      anchor_height: anchor.block?.height ?? "0",
      anchor_time_ms: (anchor.block ?? file.head).time_ms,
      epoch: last.epoch,
      set_changes: changes,
      restarts,
      certified_height: last.height,
      certified_time_ms: last.time_ms,
      validators: sets[changes].validators.length,
      signers,
    },
  };
}

/** The state keys that a voucher shows to its reader, which include its record's neighbours. It checks no signature. */
export function shownKeys(bytes: Uint8Array): string[] {
  const { state, trust, headers } = decodeVoucher(bytes);
  if (!state) return [];
  const { chain } = decodeTrustFile(trust);
  const [block, next] = verifyHeaders(chain, headers);
  return disclosedKeys(chain.hash, next.state_root, block.height, state);
}
