// What the ledger says about an asset's editions, and about the series that they form.
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import { optionalTimeOf, timeOf } from "./values.js";

/** An asset's editions as a whole. A one-off file has them too, once it has been corrected. */
export interface Series {
  /** Whether editions keep coming. */
  live: boolean;
  /** Whether the offices have approved it with its present description and frequency. */
  approved: boolean;
  /** In ISO 8601, such as "R/P1D", or "working-days"; empty without a promise. */
  frequency: string;
  /** The highest number, corrections included. */
  editions: number;
  /** The published original with the latest date. */
  newest: number;
  /** The edition that a new order is delivered; 0 if there is none. */
  onSale: number;
  last?: Date;
  /** The next edition is late after this. */
  due?: Date;
  overdue: boolean;
  onTime: number;
  late: number;
  /** Editions that wait for an office. */
  waiting: number[];
  /** The beginnings of the recent periods that say that they have no data. */
  noData: Date[];
  raw: api.Series;
}

/** One numbered file of an asset. */
export interface Edition {
  asset: string;
  number: number;
  /** The file's fingerprint. */
  content: string;
  /** In bytes; 0 if nobody stated it. */
  size: number;
  /** What the data is about, in ISO 8601. */
  date: string;
  note: string;
  /** The publisher's name for the file. Never use it as a path. */
  name: string;
  /** OK, or the code that says why nobody can download it. */
  state: string;
  /** OK, or the code that says why the `grant` or `order` that you named does not include it. */
  included?: string;
  /** The edition that it corrects. */
  replaces?: number;
  replacedBy?: number;
  /** The first edition in its line of corrections, or its own number. */
  original: number;
  recorded: Date;
  published?: Date;
  /** When its seller took it off sale. Whoever has paid for it keeps it. */
  withdrawn?: Date;
  late: boolean;
  /** Only where it was just published: an edition that its period had already, so that buyers get both. */
  samePeriodAs?: number;
  /** Likewise: the newest edition, if that has a later date. */
  olderThan?: number;
  raw: api.Edition;
}

export function readSeries(raw: api.Series): Series {
  const { live, approved, frequency, overdue, waiting } = raw;
  return {
    live,
    approved,
    frequency,
    editions: Number(raw.editions),
    newest: Number(raw.newest),
    onSale: Number(raw.on_sale),
    last: optionalTimeOf(raw.last_ms),
    due: optionalTimeOf(raw.due_ms),
    overdue,
    onTime: Number(raw.on_time),
    late: Number(raw.late),
    waiting,
    noData: (raw.no_data_ms ?? []).map((ms) => timeOf(ms)),
    raw,
  };
}

export function readEdition(raw: api.Edition): Edition {
  const { asset, number, content, date, note, name, state, included, late } = raw;
  return {
    asset,
    number,
    content,
    size: Number(raw.size),
    date,
    note,
    name,
    state,
    included,
    replaces: raw.replaces || undefined,
    replacedBy: raw.replaced_by || undefined,
    original: raw.original || number,
    recorded: timeOf(raw.recorded_ms),
    published: optionalTimeOf(raw.published_ms),
    withdrawn: optionalTimeOf(raw.withdrawn_ms),
    late,
    raw,
  };
}

const FREQUENCIES = {
  hourly: "R/PT1H",
  daily: "R/P1D",
  weekly: "R/P1W",
  monthly: "R/P1M",
  quarterly: "R/P3M",
  yearly: "R/P1Y",
  "working-days": "working-days",
  irregular: "",
};

/** A word, or a repeating duration of ISO 8601. */
export type Frequency = keyof typeof FREQUENCIES | `R/P${string}`;

export function periodOf(frequency: Frequency): string {
  if (Object.hasOwn(FREQUENCIES, frequency)) return FREQUENCIES[frequency as keyof typeof FREQUENCIES];
  const words = Object.keys(FREQUENCIES).join(", ");
  check(/^R\/P[\dT.YMWDHS]+$/.test(frequency), "BAD_REQUEST", `\`updates\` is one of ${words}, or like "R/P10D"`);
  return frequency;
}

// Released programs import these names from here.
export type { RawEdition, RawSeries } from "../http/answers.js";
