// Follows a series: one pass over its folder after another, with a renewal before the licence ends.
import { setTimeout as pause } from "node:timers/promises";
import { check, SanquanError } from "../error.js";
import { type Holding, Holdings } from "../trade/holdings.js";
import type { Price } from "../trade/money.js";
import { hasCode } from "../trade/session.js";
import { type Duration, durationMs } from "../trade/values.js";
import type { AcceptanceOptions } from "./delivery_checks.js";
import { EditionFolder } from "./edition_folder.js";
import type { NodeSession } from "./node_session.js";
import { renew } from "./renewing.js";
import { FolderPass, type FolderUpdate, type HeldEdition, type SyncOptions } from "./syncing.js";

export interface FollowOptions extends SyncOptions, AcceptanceOptions {
  /** Renews shortly before the licence ends, if one renewal costs at most this and the series is not overdue. */
  renewUpTo?: Price;
  /** How often it asks the ledger; every two seconds by default. */
  every?: Duration;
  signal?: AbortSignal;
  /** Hears of each pass that changed something, and so of stopped and withdrawn editions. */
  onUpdate?: (update: FolderUpdate) => void;
  /** Hears of each failure that it will try again, such as an absent seller or a renewal above the limit. */
  onRetry?: (error: SanquanError) => void;
}

const PASSING = [
  "UNREACHABLE",
  "TIMEOUT",
  "NO_SERVICE",
  "SELLER_UNREACHABLE",
  "EDITION_NOT_SERVED",
  "FILE_CHANGED",
  "NOT_DELIVERABLE",
];
// Silence pays the seller, so these must reach the caller.
const NEED_COMPLAINT = ["WRONG_CONTENT", "NOT_AS_DESCRIBED"];
const RENEW_BEFORE_MS_MAX = durationMs("3d");
const RENEWAL_RETRY_MS = 60_000;

function mayPass(error: unknown): error is SanquanError {
  return (
    error instanceof SanquanError && (PASSING.includes(error.code) || error.status === 429 || error.status === 503)
  );
}

/** In the last quarter of the latest licence, but at most three days before its end. */
export function isRenewalDue({ until, editionsUntil: end = until, licences }: Holding, nowMs: number): boolean {
  const lengthMs = end.getTime() - (licences.at(-1)?.start.getTime() ?? 0);
  return end.getTime() - nowMs <= Math.min(lengthMs / 4, RENEW_BEFORE_MS_MAX);
}

class Renewer {
  private notBefore = 0;
  private mayRenew = false;

  constructor(
    private readonly session: NodeSession,
    private readonly asset: string,
    private readonly options: FollowOptions,
  ) {}

  /** A licence that ends in the middle of a pass is renewed before the next one. */
  willMend(error: unknown): error is SanquanError {
    return this.mayRenew && hasCode(error, "GRANT_EXPIRED");
  }

  /** While the licence still runs, a failure here does not end the following. */
  async renewIfDue(): Promise<void> {
    const { renewUpTo, onRetry, ...download } = this.options;
    const holding = renewUpTo === undefined ? undefined : await new Holdings(this.session).get(this.asset);
    this.mayRenew = Boolean(holding?.renews);
    if (!holding?.renews || !isRenewalDue(holding, await this.session.client.ledgerTime())) return;
    if (holding.running && Date.now() < this.notBefore) return;
    try {
      await renew(this.session, this.asset, { ...download, maxPrice: renewUpTo }, holding.renews);
    } catch (error) {
      this.mayRenew = holding.running;
      if (!holding.running || !(error instanceof SanquanError) || NEED_COMPLAINT.includes(error.code)) throw error;
      this.notBefore = Date.now() + RENEWAL_RETRY_MS;
      onRetry?.(error);
    }
  }
}

export async function* follow(
  session: NodeSession,
  asset: string,
  options: FollowOptions,
): AsyncGenerator<HeldEdition> {
  const { signal, onUpdate, onRetry } = options;
  const everyMs = durationMs(options.every ?? "2s");
  check(everyMs > 0, "BAD_NUMBER", "`every` must be above zero");
  await session.optionalMoney(options.renewUpTo);
  const renewer = new Renewer(session, asset, options);
  for (let isPackaged = false; !signal?.aborted; ) {
    let [received, errors]: [HeldEdition[], unknown[]] = [[], []];
    try {
      await renewer.renewIfDue();
      // Another program may have used the folder during our pause.
      const pass = new FolderPass(session, await EditionFolder.open(options.to, asset), options);
      const update = await pass.run({ isPackaged });
      isPackaged = pass.isPackaged;
      if (Object.values(update).some((editions) => editions.length > 0)) onUpdate?.(update);
      [received, errors] = [update.received, pass.errors];
    } catch (error) {
      [errors, isPackaged] = [[error], false];
    }
    yield* received;
    for (const error of errors) {
      if (!mayPass(error) && !renewer.willMend(error)) throw error;
      onRetry?.(error);
    }
    await pause(everyMs, undefined, { signal }).catch(() => undefined);
  }
}
