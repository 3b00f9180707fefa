// An exchange's tariff: the share of each payment that it asks of new listings. It is a public statement.
import { check } from "../error.js";
import type { CreateListing, MakeStatement, SplitShare } from "../generated/wire.js";
import type { RawTariff } from "../http/answers.js";
import { rank } from "./values.js";

/** In basis points: 300 is 3%. */
export type Tariff = { files: number; calls: number };
/** By exchange. */
export type Tariffs = Partial<Record<string, Tariff>>;

const FORM = "exchange-tariff";
/** For /v1/statements, from rules version 4 on. */
export const TARIFF_QUERY = { subject: "network", form: FORM, status: "IN_FORCE" };

export function readTariffs(entries: RawTariff[]): Tariffs {
  const tariffs: Tariffs = {};
  for (const { statement } of entries) {
    const fee = (field: string) => Number(statement.terms.values?.find(({ name }) => name === field)?.value ?? 0);
    tariffs[statement.signer] = { files: fee("files"), calls: fee("calls") };
  }
  return tariffs;
}

/** It replaces the sender's earlier tariff. */
export function tariffOperation({ files, calls }: Tariff): { make_statement: MakeStatement } {
  const values = Object.entries({ files, calls }).map(([name, fee]) => ({ name, value: String(fee) }));
  return { make_statement: { form: FORM, subject: "network", values } };
}

/** What the listing's exchange asks of it. Nothing without a tariff, and for a listing that takes no money. */
export function askedFee(
  tariffs: Tariffs,
  { exchange = "", price, calls, constraints }: CreateListing,
): number | undefined {
  const isPaid = price || calls?.price || constraints?.some((one) => one.left_operand === "payAmount");
  return isPaid ? tariffs[exchange]?.[calls ? "calls" : "files"] : undefined;
}

export function feeOf(split: SplitShare[] = []): number {
  return split.reduce((sum, { part, basis_points = 0 }) => sum + (part === "EXCHANGE_FEE" ? basis_points : 0), 0);
}

export function checkFee(fee = 0): void {
  check(Number.isInteger(fee) && fee >= 0 && fee < 10_000, "BAD_REQUEST", "`fee` is in basis points: pass 300 for 3%");
}

/** Only the seller's own share pays for the difference. If that is too small, the fee stays lower. */
export function withFee(
  split: SplitShare[],
  { seller, exchange, fee }: { seller: string; exchange?: string; fee?: number },
): SplitShare[] {
  checkFee(fee);
  const own = split.find(
    ({ part, organisation }) => organisation === seller && (part === "OPERATOR" || part === "OWNER"),
  );
  if (!own || fee === undefined) return split;
  const both = (own.basis_points ?? 0) + feeOf(split);
  const paid = Math.min(fee, both - 1);
  const shares = split
    .filter(({ part }) => part !== "EXCHANGE_FEE")
    .map((share) => (share === own ? { ...own, basis_points: both - paid } : share));
  if (paid > 0) shares.push({ part: "EXCHANGE_FEE", organisation: exchange, basis_points: paid });
  return shares.sort((a, b) => rank("SplitPart", a.part ?? "") - rank("SplitPart", b.part ?? ""));
}

// Released programs import this name from here.
export type { RawTariff };
