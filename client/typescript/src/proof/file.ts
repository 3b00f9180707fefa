// Tells the kinds of proof file apart.
import { decode } from "../codec.js";
import { attempt, check } from "../error.js";
import { isEditionVoucher, type VerifiedEdition, verifyEdition } from "./edition.js";
import { isTradeVoucher, type VerifiedTrade, verifyTrade } from "./trade.js";
import { decodeTrustFile, type VerifiedTrust, verifyTrust } from "./trust.js";
import { checkKnownFormat, type Trusted, type VerifiedVoucher, verifyVoucher } from "./voucher.js";

/** Verifies a voucher of any format, a checkpoint or a trust file, as `sanquan verify` does. */
export function verifyFile(
  bytes: Uint8Array,
  trusted: Trusted,
): VerifiedVoucher | VerifiedTrade | VerifiedEdition | VerifiedTrust {
  if (isEditionVoucher(bytes)) return verifyEdition(bytes, trusted);
  if (isTradeVoucher(bytes)) return verifyTrade(bytes, trusted);
  if (!attempt(() => decodeTrustFile(bytes))) return verifyVoucher(bytes, trusted);
  check(
    typeof trusted === "string",
    "BAD_REQUEST",
    "a trust file starts at genesis; give the genesis digest instead of an anchor",
  );
  return verifyTrust(bytes, trusted);
}

/** The genesis digest that a file names, for messages. Verifying against it proves nothing: anybody can start a chain. */
export function claimedGenesis(bytes: Uint8Array): string {
  checkKnownFormat(bytes);
  const part = isEditionVoucher(bytes) ? 1 : isTradeVoucher(bytes) ? 0 : undefined;
  const voucher = part === undefined ? bytes : (decode("TradeVoucher", bytes).records[part] ?? "");
  return (attempt(() => decodeTrustFile(bytes)) ?? decodeTrustFile(decode("Voucher", voucher).trust)).chain.id;
}
