// `client.meters`: the calls and the deposits of APIs. In Node.js, `client.api` opens a meter and calls under it.
import type * as api from "../generated/answers.js";
import type { Outcome } from "../http/answers.js";
import { Money } from "./money.js";
import { hasCode, readAll, type Session } from "./session.js";
import { type Id, idOf, segment, sleep, timeOf } from "./values.js";

export interface Meter {
  id: string;
  /** An ENDED meter takes no calls, and its seller may claim until `claimUntil`. */
  status: "OPEN" | "ENDED" | "CLOSED";
  /** How many it allows, and for how many the seller has been paid. */
  calls: number;
  claimed: number;
  /** A package has no money here. */
  paid?: Money;
  /** The rest of the deposit, which is back with the buyer once the meter is CLOSED. */
  left?: Money;
  order: string;
  listing: string;
  asset: string;
  buyer: string;
  seller: string;
  until: Date;
  claimUntil: Date;
  raw: api.Meter;
}

const POLL_MS = 200;

export class Meters {
  constructor(private readonly session: Session) {}

  /** Your meters that are not closed, as buyer or seller. */
  async list({ limit, ...query }: { asset?: string; limit?: number } = {}): Promise<Meter[]> {
    return readAll(await this.session.list("/v1/meters", (page: api.MeterPage) => page.meters, query, limit), (raw) =>
      this.read(raw),
    );
  }

  /** A meter that you are a party to, as it is now. */
  get(meter: Id): Promise<Meter> {
    return this.load(idOf(meter));
  }

  /**
   * Ends your calls, and waits until the seller has made its last claim and the rest of the deposit is back.
   * If the seller stays silent for the client's `patienceMs`, the meter is only ENDED. Repeat the call after its `claimUntil`.
   */
  async close(meter: Id): Promise<Meter> {
    let now = await this.get(meter);
    try {
      if (now.status !== "CLOSED")
        now = await this.load(now.id, await this.session.send({ close_meter: { meter: now.id } }));
    } catch (error) {
      if (!hasCode(error, "METER_CLOSED", "METER_TOO_EARLY")) throw error;
    }
    for (
      const deadline = Date.now() + this.session.client.patienceMs;
      now.status !== "CLOSED" && Date.now() < deadline;

    ) {
      await sleep(POLL_MS);
      now = await this.get(meter);
    }
    return now;
  }

  private async load(id: string, after?: Outcome): Promise<Meter> {
    return this.read((await this.session.getAfter<api.MeterAnswer>(after, `/v1/meters/${segment(id)}`)).meter);
  }

  private async read(raw: api.Meter): Promise<Meter> {
    const { id, order, listing, asset, buyer, seller } = raw;
    const [deposit, paid] = await readAll([raw.deposit, raw.paid], (sum) => this.session.optionalMoney(sum));
    return {
      id,
      status: raw.effective_status,
      calls: Number(raw.calls),
      claimed: Number(raw.claimed),
      paid,
      left: deposit && paid && new Money(deposit.currency, deposit.minor - paid.minor, deposit.places),
      order,
      listing,
      asset,
      buyer,
      seller,
      until: timeOf(raw.until_ms),
      claimUntil: timeOf(raw.claim_until_ms),
      raw,
    };
  }
}

// Released programs import this name from here.
export type { RawMeter } from "../http/answers.js";
