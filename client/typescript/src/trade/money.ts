// Amounts as people read them. The ledger counts minor units, and says how many decimal places each currency has.
import { check, SanquanError } from "../error.js";

declare module "../error.js" {
  interface SanquanError {
    /** The amounts among `facts` and `wouldPass`. */
    money?: Record<string, Money>;
    wouldPassMoney?: Record<string, Money>;
  }
}

/** The form of the HTTP API, in minor units. */
export type WireMoney = { currency: string; amount: string };

/** Write "500.00:CNY" as on the command line, or pass a `Money`. */
export type Price = Money | WireMoney | string;

/** An exact amount. It prints as "CNY 500.00"; `decimal` is "500.00", and `minor` is that in fen. */
export class Money {
  constructor(
    readonly currency: string,
    readonly minor: bigint,
    readonly places: number,
  ) {}

  get decimal(): string {
    const digits = String(this.minor).padStart(this.places + 1, "0");
    return this.places ? `${digits.slice(0, -this.places)}.${digits.slice(-this.places)}` : digits;
  }

  toString(): string {
    return `${this.currency} ${this.decimal.replace(/^\d+/, (whole) => BigInt(whole).toLocaleString("en"))}`;
  }

  /** The form that operations take. */
  toJSON(): WireMoney {
    return { currency: this.currency, amount: String(this.minor) };
  }
}

const NUMBER = String.raw`(?<whole>\d+|\d{1,3}(?:,\d{3})+)(?:\.(?<fraction>\d+))?`;
const CURRENCY = "(?<currency>[A-Z][A-Z0-9]*)";
const FORMS = [new RegExp(`^${NUMBER}[: ]${CURRENCY}$`), new RegExp(`^${CURRENCY} ${NUMBER}$`)];

export async function readMoney(price: Price, placesOf: (currency: string) => Promise<number>): Promise<Money> {
  if (price instanceof Money) return price;
  if (typeof price === "object") return new Money(price.currency, BigInt(price.amount), await placesOf(price.currency));
  const parts = FORMS.map((form) => form.exec(price)?.groups).find(Boolean);
  if (!parts) throw new SanquanError("BAD_AMOUNT", `"${price}" is not an amount; write it like "500.00:CNY"`);
  const { whole, fraction = "", currency } = parts;
  const places = await placesOf(currency);
  // The command line reads "500:CNY" as 500 fen, which few programmers would expect.
  check(
    Math.min(places, 1) <= fraction.length && fraction.length <= places,
    "BAD_AMOUNT",
    `write "${price}" with ${places} decimal places`,
  );
  return new Money(currency, BigInt(whole.replaceAll(",", "") + fraction.padEnd(places, "0")), places);
}
