// `client.balances`: what an organisation can spend.
import type { Answer } from "../http/answers.js";
import type { Money } from "./money.js";
import { readAll, type Session } from "./session.js";
import { segment } from "./values.js";

/** Banks and auditors may name another organisation. */
type Holder = { organisation?: string };

export class Balances {
  constructor(private readonly session: Session) {}

  /** Your balance, without what waits in escrow. */
  async get(currency = "CNY", holder: Holder = {}): Promise<Money> {
    return this.session.money({ currency, amount: (await this.load(holder))[currency] ?? "0" });
  }

  /** The balance in each currency. */
  async list(holder: Holder = {}): Promise<Money[]> {
    return readAll(Object.entries(await this.load(holder)), ([currency, amount]) =>
      this.session.money({ currency, amount }),
    );
  }

  private async load({ organisation = this.session.organisation }: Holder): Promise<Record<string, string>> {
    const path = `/v1/balances/${segment(organisation)}`;
    return (await this.session.get<Answer<"/v1/balances/{organisation}">>(path)).balances;
  }
}
