// The options of `sell`, and their spelling for the `sanquan` program.
import { basename } from "node:path";
import type { AccessLevel, Level } from "../generated/wire.js";
import type { Money, Price } from "../trade/money.js";
import type { Frequency } from "../trade/series.js";
import { type Duration, durationMs } from "../trade/values.js";
import type { Vat } from "../trade/vat.js";
import type { ReadingOptions } from "./file_checks.js";
import type { Flags } from "./program.js";
import type { Rows } from "./repeated_nights.js";

/** For co-owners, operators, taxes and personal data, use `sanquan sell`. */
export interface SellOptions extends ReadingOptions {
  title: string;
  /** A code or a name. */
  sector: string;
  price: Price;
  /** For a new listing. `listings.setVat` changes it later. */
  vat?: Vat;
  /** Of each licence. */
  term: Duration;
  description?: string;
  purposes?: string[];
  /** Needed if the network has several. */
  exchange?: string;
  /** The exchange's share, in basis points; its tariff by default. */
  fee?: number;
  /** A government body must name it. */
  source?: "ENTERPRISE_DATA" | "PUBLIC_DATA";
  level?: Level;
  /** Who may see the description; everybody by default. */
  access?: AccessLevel;
  /** The file's name by default. */
  identifier?: string;
  /** Makes the file the first edition of a series, and the licence a subscription. `publish` adds the next ones. */
  updates?: Frequency;
  /** What the first edition is about; the day in the file's name, or today, by default. */
  date?: string;
  /** What each edition of the series does to a buyer's table. */
  rows?: Rows;
  /** Promises that every edition has this file's columns. It needs the `sanquan` program. */
  promiseColumns?: boolean;
  /** How far back a subscription includes editions. */
  history?: Duration | "all";
  /** The plan's name. `listings.addPlan` adds others. */
  plan?: string;
  /** The id or alias of a host, which gets the file once it is listed, delivers it for you, and can read it. */
  host?: string;
  /** Lists the file anew after a refusal or a withdrawal. */
  again?: boolean;
  /** How long to wait for the offices. */
  wait?: Duration;
}

export function vatText({ rate, included = true, exempt }: Vat): string {
  return exempt ? "exempt" : `${rate / 100}%${included ? "" : " extra"}`;
}

/** The identifier is always given, so that a run without the program finds the same asset. */
export function registrationFlags(file: string, options: SellOptions): Flags {
  const { title, description, source, level, access, updates, identifier = basename(file) } = options;
  return { title, description, source, level, access, updates, identifier };
}

export function listingFlags({ decimal, currency }: Money, options: SellOptions): Flags {
  const { term, purposes: purpose, exchange, again, plan, fee, vat, date, rows, updates, history = "0s" } = options;
  const series = updates && { date, rows, history: history === "all" || durationMs(history) ? history : "none" };
  return {
    price: `${decimal}:${currency}`,
    term,
    purpose,
    exchange,
    again,
    plan,
    fee,
    vat: vat && vatText(vat),
    ...series,
  };
}
