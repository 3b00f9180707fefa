// Follows the validator sets of a trust file, from the genesis digest or from a checkpoint.
import type { Bytes } from "../bytes.js";
import { decode, encode } from "../codec.js";
import { type Chain, domain, hexDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type { GenesisHead, SetChange } from "../generated/decoded.js";
import { decodeHeader, endsEpoch, follows } from "./header.js";
import { decodeValidatorSet, type ValidatorSet, verifyFinal, verifyRestart } from "./validators.js";

/** What a file says of itself. It proves nothing until `chain` has been compared with a trusted one. */
export type TrustFile = { chain: Chain; head: GenesisHead; changes: SetChange[] };

export interface NetworkName {
  network: string;
  /** The periods of a demo chain are seconds, not working days. Tell the reader. */
  profile: "demo" | "production";
}

export interface VerifiedTrust extends NetworkName {
  kind: "trust";
  sets: { epoch: string; validators: string[] }[];
  restarts: number;
}

export function decodeTrustFile(bytes: Bytes): TrustFile {
  const { format, genesis_head, changes } = decode("TrustFile", bytes, 15 << 20);
  check(format === 1, "UNSUPPORTED", `trust file format ${format} is unknown`);
  const head = decode("GenesisHead", genesis_head, 256 << 10);
  const hash = head.hash === "SM3" ? "sm3" : "sha256";
  return { chain: { id: hexDigest(hash, domain("genesis"), genesis_head), hash }, head, changes };
}

export function checkGenesis({ chain }: TrustFile, genesis: string): void {
  check(/^[0-9a-f]{64}$/.test(genesis), "BAD_REQUEST", "a genesis digest has 64 lower-case hexadecimal digits");
  check(chain.id === genesis, "WRONG_CHAIN", `the file belongs to a different chain than ${genesis}`);
}

export function networkName({ head }: TrustFile): NetworkName {
  return { network: head.network, profile: head.profile === "DEMO" ? "demo" : "production" };
}

export function claimedSet({ chain, head, changes }: TrustFile, epoch: number): ValidatorSet {
  check(epoch <= changes.length, "CERTIFICATE_INVALID", `the trust file does not reach epoch ${epoch}`);
  const { validators, leading_group } = head;
  return decodeValidatorSet(
    chain,
    epoch === 0 ? encode("ValidatorSet", { validators, leading_group }) : changes[epoch - 1].validator_set,
  );
}

/** The trusted set `start` and its successors. Earlier changes are ignored, because their keys may be stolen by now. */
export function verifyChanges(
  { chain, changes }: TrustFile,
  start: ValidatorSet,
): { sets: ValidatorSet[]; restarts: number } {
  const later = changes.slice(Number(start.epoch));
  const sets = [start];
  for (const change of later) {
    const before = sets[sets.length - 1];
    const header = decodeHeader(chain, change.header);
    check(
      header.epoch === before.epoch && header.validator_set === before.digest && endsEpoch(header),
      "BLOCK_INVALID",
      "a set change does not follow from the previous set",
    );
    if (change.restart) verifyRestart(chain, before, header, change.restart);
    else verifyFinal(chain, before, header, change.certificate);
    const next = decodeValidatorSet(chain, change.validator_set);
    check(
      follows(next.epoch, before.epoch) && header.next_validator_set === next.digest,
      "BLOCK_INVALID",
      "a set change shows a different set than its block names",
    );
    sets.push(next);
  }
  // A restart that builds on the last block of an epoch ends two epochs, and counts once.
  return { sets, restarts: later.filter(({ restart }, i) => restart && restart !== later[i - 1]?.restart).length };
}

/** Verifies a trust file against the genesis digest, and lists the validators of each epoch. */
export function verifyTrust(bytes: Uint8Array, genesis: string): VerifiedTrust {
  const file = decodeTrustFile(bytes);
  checkGenesis(file, genesis);
  const { sets, restarts } = verifyChanges(file, claimedSet(file, 0));
  const named = sets.map(({ epoch, validators }) => ({ epoch, validators: validators.map(({ name }) => name) }));
  return { kind: "trust", ...networkName(file), sets: named, restarts };
}
