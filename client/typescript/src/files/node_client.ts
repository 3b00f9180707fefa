// The calls that need files and pinned TLS, and therefore Node.js.
import { Api } from "../calls/api.js";
import { type ApiOptions, openMeter } from "../calls/licence.js";
import { Client, type ClientOptions } from "../client.js";
import type { Sale } from "../trade/assets.js";
import { Session } from "../trade/session.js";
import { type Id, idOf } from "../trade/values.js";
import { Destination } from "./destination.js";
import { type Fetched, Fetcher, type FetchOptions } from "./fetching.js";
import { buy, type BuyOptions, type Purchase } from "./purchase.js";
import { Seller, type SellOptions } from "./selling.js";

export class NodeClient extends Client {
  /** The profile's folder, where `sell` notes its files for `sanquan serve`. */
  readonly folder?: string;

  constructor(options: ClientOptions & { folder?: string }) {
    super(options);
    this.folder = options.folder;
  }

  /**
   * Orders a licence, downloads the file, checks it, accepts, settles, and saves the voucher as TO.voucher.
   * After any error or crash, repeat the call: it continues, and never pays twice. Wrong bytes throw `WrongContent`.
   * `maxPrice` also covers a fee for the first download. In place of a listing, pass an order to continue it.
   */
  buy(listing: Id, options: BuyOptions): Promise<Purchase> {
    return Destination.use(this.chain, options, (destination) => buy(new Session(this), destination, listing, options));
  }

  /**
   * Downloads and checks the file of an order, a grant, a listing that you bought, or an asset that is open, licensed or sold to you.
   * A counted or paid licence spends one use. Repeating an interrupted call spends none.
   */
  fetch(what: Id, options: FetchOptions): Promise<Fetched> {
    return Destination.use(this.chain, options, (destination) =>
      new Fetcher(new Session(this), destination, options).fetch(idOf(what)),
    );
  }

  /**
   * Buys the licence of a listing of calls unless you have it, and opens a meter. Close the answer when you are done.
   * After a crash, `meters.list` finds the meter and `meters.close` returns its deposit.
   */
  async api(listing: Id, options: ApiOptions = {}): Promise<Api> {
    const session = new Session(this);
    return new Api(session, await openMeter(session, await this.listings.get(listing), options));
  }

  /**
   * Registers a file, notes it for `sanquan serve`, and signs every step to its listing that you may sign now.
   * The answer's `next` says who must act. Repeat the call to continue.
   */
  async sell(file: string, options: SellOptions): Promise<Sale> {
    const session = new Session(this);
    return new Seller(session, options, await session.money(options.price)).sell(file, this.folder);
  }
}
