// `client.holdings`: a customer's licences and packages for one asset, taken together.
import type * as api from "../generated/answers.js";
import type { Session } from "./session.js";
import { optionalTimeOf, segment, timeOf } from "./values.js";

export interface HeldLicence {
  grant: string;
  /** A licence that the owners gave directly has no order and no listing. */
  order?: string;
  listing?: string;
  /** The plan's name, or empty. */
  plan: string;
  start: Date;
  until: Date;
  usesLeft?: number;
}

export interface Holding {
  asset: string;
  title: string;
  /** A term has not ended, even if its licence is barred. */
  running: boolean;
  /** The code that says why no licence can be used now. */
  blockedBy?: string;
  /** Running, and not barred. */
  usable?: boolean;
  /** When the last licence ends. */
  until: Date;
  /** When a subscription stops bringing new editions. Its licence can last longer. */
  editionsUntil?: Date;
  /** Of all running packages together. */
  usesLeft?: number;
  subscription: boolean;
  /** The order that a renewal would continue. */
  renews?: string;
  /** That order's listing, or its successor. */
  listing?: string;
  /** Oldest first, with those that have ended. */
  licences: HeldLicence[];
  raw: api.Holding;
}

/** The holder of a running licence. */
export interface Customer {
  holder: string;
  until: Date;
  order?: string;
  listing?: string;
}

function optionalCount(count?: string): number | undefined {
  return count === undefined ? undefined : Number(count);
}

function readLicence({ grant, order, listing, plan, from_ms, until_ms, uses_left }: api.HeldLicence): HeldLicence {
  return {
    grant,
    order: order || undefined,
    listing: listing || undefined,
    plan: plan?.name ?? "",
    start: timeOf(from_ms),
    until: timeOf(until_ms),
    usesLeft: optionalCount(uses_left),
  };
}

export class Holdings {
  constructor(private readonly session: Session) {}

  /** What this organisation has licences for, whether they run or have ended. */
  async list({ asset, limit }: { asset?: string; limit?: number } = {}): Promise<Holding[]> {
    await this.session.requireEditions("holdings");
    const found = await this.session.list("/v1/holdings", (page: api.HoldingPage) => page.holdings, { asset }, limit);
    return found.map((raw) => ({
      asset: raw.asset,
      title: this.session.text(raw.title),
      running: raw.running,
      blockedBy: raw.blocked_by,
      usable: raw.running && !raw.blocked_by,
      until: timeOf(raw.until_ms),
      editionsUntil: optionalTimeOf(raw.editions_until_ms),
      usesLeft: optionalCount(raw.uses_left),
      subscription: raw.subscription,
      renews: raw.renews || undefined,
      listing: raw.listing || undefined,
      licences: raw.licences.map(readLicence),
      raw,
    }));
  }

  /** Undefined if you never had a licence for the asset. */
  async get(asset: string): Promise<Holding | undefined> {
    return (await this.list({ asset })).find((holding) => holding.asset === asset && holding.licences.length > 0);
  }

  /** Who has a running licence for an asset that you own or sell. */
  async customers(asset: string, { limit }: { limit?: number } = {}): Promise<Customer[]> {
    await this.session.requireEditions("lists of customers");
    const found = await this.session.list(
      `/v1/assets/${segment(asset)}/customers`,
      (page: api.CustomerPage) => page.customers,
      {},
      limit,
    );
    return found.map(({ holder, until_ms, order, listing }) => ({
      holder,
      until: timeOf(until_ms),
      order: order || undefined,
      listing: listing || undefined,
    }));
  }
}

/** Undefined also under rules that know no holdings, where every licence stands alone. */
export async function optionalHolding(session: Session, asset: string): Promise<Holding | undefined> {
  return (await session.hasEditions()) ? new Holdings(session).get(asset) : undefined;
}

/** Oldest first. A subscription allows downloads for a while after its end. */
export async function runningLicences(
  session: Session,
  asset: string,
  { forDownloads = false } = {},
): Promise<HeldLicence[]> {
  if (!(await session.hasEditions())) return [];
  const { holdings, stamp } = await session.get<api.HoldingPage>("/v1/holdings", { asset });
  // A licence that was settled a moment ago has begun, even if our clock is slow.
  const now = Math.max(await session.client.ledgerTime(), Number(stamp.time_ms));
  const runs = (raw: api.HeldLicence) => Number(raw.from_ms) <= now && now < Number(raw.until_ms);
  const licences = holdings.filter((one) => one.asset === asset).flatMap((one) => one.licences);
  return licences.filter((raw) => runs(raw) || (forDownloads && raw.downloads_until_ms !== undefined)).map(readLicence);
}

// Released programs import this name from here.
export type { RawHolding } from "../http/answers.js";
