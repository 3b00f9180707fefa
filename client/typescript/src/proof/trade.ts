// Verifies trade vouchers: ordinary vouchers that together show one trade with its names, title and price.
import { fromHex, isAscending } from "../bytes.js";
import { decode } from "../codec.js";
import type { HashName } from "../crypto/digest.js";
import { check } from "../error.js";
import type * as decoded from "../generated/decoded.js";
import { followPath } from "./claims.js";
import { decodeTrustFile } from "./trust.js";
import { checkKnownFormat, type Trusted, type VerifiedVoucher, verifyVoucher } from "./voucher.js";

/** Anybody may choose any name, so rely on the id. */
export interface TradeParty {
  id: string;
  name?: decoded.Text;
}

/** A mere payee is shown its own payment, but no seller, buyer or price. A free licence has no price either. */
export interface Trade {
  kind: "licence" | "sale" | "paid-use";
  /** The order's id, or that of the journal's row. */
  id: string;
  time_ms: string;
  asset: string;
  title?: decoded.Text;
  seller?: TradeParty;
  buyer?: TradeParty;
  price?: decoded.Money;
  /** The currency's decimal places. */
  exponent?: number;
  grant?: string;
  payments: { payee: TradeParty; money: decoded.Money }[];
  /** The price stayed in escrow, so the voucher does not show that the seller received it. */
  deposit?: boolean;
}

/** `fact` is the record that holds the trade. The names rest on the same assumptions. */
export interface VerifiedTrade extends VerifiedVoucher {
  trade: Trade;
}

const INVALID = "PROOF_INVALID";
const CLAIMS_MAX = 1024;
const NO_MONEY = { currency: "", amount: "0" };

export function isTradeVoucher(bytes: Uint8Array): boolean {
  return bytes[0] === 8 && bytes[1] === 2;
}

function recordIn({ fact }: VerifiedVoucher, prefix: string): unknown {
  check(
    fact.kind === "held" && fact.key?.startsWith(prefix) && typeof fact.value === "object",
    INVALID,
    "a part of the voucher does not show the record that it should",
  );
  return fact.value;
}

function readOrder(basis: VerifiedVoucher): Trade {
  const order = recordIn(basis, "order/") as decoded.OrderRecord;
  check(order.status === "SETTLED", INVALID, "the order is not settled");
  return {
    kind: order.usage_grant ? "licence" : "sale",
    id: order.id,
    time_ms: order.settled_ms,
    asset: order.asset,
    seller: { id: order.seller },
    buyer: { id: order.buyer },
    ...(order.price?.currency && { price: order.price }),
    ...(order.usage_grant && { grant: order.usage_grant }),
    ...(order.price && order.paid.length === 0 && { deposit: true }),
    payments: order.paid.map(({ organisation, amount }) => ({
      payee: { id: organisation },
      money: { currency: order.price?.currency ?? "", amount },
    })),
  };
}

function readClaims(basis: VerifiedVoucher, hash: HashName, claims: decoded.TradeClaim[]): Trade {
  const block = recordIn(basis, "trades/") as decoded.TradesRecord;
  check(
    claims.length <= CLAIMS_MAX && claims.every(({ leaf, path }) => followPath(hash, leaf, path) === block.root),
    INVALID,
    "the trade does not lead to the root of its block's trades",
  );
  const leaves = claims.map(({ leaf }) => decode("TradeLeaf", leaf));
  const places = leaves.map(({ transaction, operation, step }) => `${transaction}.${operation}.${step}`);
  // The terms have no payee, so they sort first.
  check(
    new Set(places).size === 1 && isAscending(leaves.map(({ payee }) => payee)),
    INVALID,
    "the parts are of different trades, or out of order",
  );
  const { kind, asset, seller, buyer, money, grant, payee } = leaves[0];
  check(kind === "TRADE_SALE" || kind === "TRADE_PAID_USE", "UNSUPPORTED", "this kind of trade needs a newer package");
  return {
    kind: kind === "TRADE_SALE" ? "sale" : "paid-use",
    id: `${basis.fact.key?.slice("trades/".length)}.${places[0]}`,
    time_ms: block.time_ms,
    asset,
    ...(!payee && { seller: { id: seller }, buyer: { id: buyer }, price: money }),
    ...(grant && { grant }),
    payments: leaves
      .filter((leaf) => leaf.payee)
      .map((leaf) => ({ payee: { id: leaf.payee }, money: leaf.money ?? NO_MONEY })),
  };
}

function addNames(trade: Trade, basis: VerifiedVoucher, parts: string[], trusted: Trusted): void {
  const parties = [trade.seller, trade.buyer, ...trade.payments.map(({ payee }) => payee)].filter((one) => !!one);
  const currency = (trade.price ?? trade.payments.at(0)?.money)?.currency;
  const wanted = new Set([`dataset/${trade.asset}`, ...parties.map(({ id }) => `organisation/${id}`)]);
  if (currency) wanted.add(`currency/${currency}`);
  check(parts.length === wanted.size, INVALID, "the voucher lacks a name, or has one too many");
  const records = new Map<string, unknown>();
  [...wanted].sort().forEach((key, i) => {
    const part = verifyVoucher(fromHex(parts[i]), trusted);
    // The reader is told the assumptions of one record, so a name must not rest on others.
    check(
      part.fact.key === key &&
        part.assumptions.epoch === basis.assumptions.epoch &&
        part.assumptions.restarts === basis.assumptions.restarts,
      INVALID,
      "a name does not belong to this trade's voucher",
    );
    records.set(key, recordIn(part, key));
  });
  trade.title = (records.get(`dataset/${trade.asset}`) as decoded.DatasetRecord).dataset?.title;
  if (currency) trade.exponent = (records.get(`currency/${currency}`) as decoded.CurrencyRecord).exponent;
  for (const party of parties) {
    party.name = (records.get(`organisation/${party.id}`) as decoded.OrganisationRecord).name;
  }
}

/** Returns the one trade that the voucher proves, or throws a SanquanError. Check by its id that it is the one you expect. */
export function verifyTrade(bytes: Uint8Array, trusted: Trusted): VerifiedTrade {
  checkKnownFormat(bytes);
  const { format, records, claims } = decode("TradeVoucher", bytes);
  check(format === 2 && records.length > 0, INVALID, "the voucher shows no trade");
  const basis = verifyVoucher(fromHex(records[0]), trusted);
  const { hash } = decodeTrustFile(decode("Voucher", records[0]).trust).chain;
  const trade = claims.length > 0 ? readClaims(basis, hash, claims) : readOrder(basis);
  addNames(trade, basis, records.slice(1), trusted);
  return { ...basis, trade };
}
