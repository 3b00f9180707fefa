// Verifies the voucher of an edition: a trade's voucher, and the record of one edition of its asset.
import { fromHex } from "../bytes.js";
import { decode } from "../codec.js";
import { check } from "../error.js";
import type { EditionRecord } from "../generated/decoded.js";
import { type VerifiedTrade, verifyTrade } from "./trade.js";
import { checkKnownFormat, type Trusted, verifyVoucher } from "./voucher.js";

/** It proves the purchase, and the edition's number, date and fingerprint, but not that the licence includes the edition. */
export interface VerifiedEdition extends VerifiedTrade {
  edition: EditionRecord;
}

export const EDITION_VOUCHER_FORMAT = 3;
const INVALID = "PROOF_INVALID";

export function isEditionVoucher(bytes: Uint8Array): boolean {
  return bytes[0] === 8 && bytes[1] === EDITION_VOUCHER_FORMAT;
}

/** Returns what the voucher proves, with the assumptions of its later part, or throws a SanquanError. */
export function verifyEdition(bytes: Uint8Array, trusted: Trusted): VerifiedEdition {
  checkKnownFormat(bytes);
  const { format, records, claims } = decode("TradeVoucher", bytes);
  check(
    format === EDITION_VOUCHER_FORMAT && records.length === 2 && claims.length === 0,
    INVALID,
    "the voucher shows no edition",
  );
  const [purchase, record] = [verifyTrade(fromHex(records[0]), trusted), verifyVoucher(fromHex(records[1]), trusted)];
  const [{ trade }, { kind, key, value }] = [purchase, record.fact];
  check(trade.kind !== "paid-use" && trade.buyer, INVALID, "the voucher shows no purchase");
  const edition = (typeof value === "object" ? value : undefined) as EditionRecord | undefined;
  check(
    kind === "held" && edition && key === `edition/${trade.asset}/${edition.number}` && edition.published_ms !== "0",
    INVALID,
    "the voucher shows no published edition of the asset that was bought",
  );
  const isLater = BigInt(record.assumptions.certified_height) > BigInt(purchase.assumptions.certified_height);
  return { ...purchase, assumptions: (isLater ? record : purchase).assumptions, edition };
}
