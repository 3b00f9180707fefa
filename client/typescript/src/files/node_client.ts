// The calls that need files and pinned TLS, and therefore Node.js.
import { Api } from "../calls/api.js";
import { type ApiOptions, openMeter } from "../calls/licence.js";
import { type DescribedRoute, loadRoutes } from "../calls/routes.js";
import { Client, type ClientOptions } from "../client.js";
import type { Sale } from "../trade/assets.js";
import { Editions } from "../trade/editions.js";
import type { Identity } from "../trade/ledger_client.js";
import type { Renewal } from "../trade/renewals.js";
import type { Edition } from "../trade/series.js";
import { type Id, idOf } from "../trade/values.js";
import { warnOfMisdescribed, warnOfTerms } from "./delivery_checks.js";
import { Destination } from "./destination.js";
import { EditionFolder } from "./edition_folder.js";
import { type Fetched, Fetcher, type FetchOptions } from "./fetching.js";
import { follow, type FollowOptions } from "./following.js";
import { NodeSession } from "./node_session.js";
import { publish, type PublishOptions } from "./publishing.js";
import { buy, type BuyOptions, type Purchase } from "./purchase.js";
import { renew, type RenewOptions } from "./renewing.js";
import { Seller, type SellOptions } from "./selling.js";
import { type FolderUpdate, type HeldEdition, sync, type SyncOptions } from "./syncing.js";

type Alias = { alias: string; id: string };

export class NodeClient extends Client {
  /** The profile's folder, where `sell` notes its files for `sanquan serve`. */
  readonly folder?: string;
  /** Set by `openProfile`: the identity that the `sanquan` program finds in that folder too. */
  profileIdentity?: Identity;
  /** Hears of what the command line would warn of. By default, Node.js prints it to standard error. */
  onWarning = (message: string): void => process.emitWarning(message, "SanquanWarning");
  private readonly aliases: Alias[];

  constructor(options: ClientOptions & { folder?: string; aliases?: Alias[] }) {
    super(options);
    this.folder = options.folder;
    this.aliases = options.aliases ?? [];
  }

  /**
   * Orders a licence, downloads the file, checks it, accepts, settles, and saves the voucher as TO.voucher.
   * After any error or crash, repeat the call: it continues, and never pays twice. Wrong bytes throw `WrongContent`.
   * `maxPrice` also covers a fee for the first download. In place of a listing, pass an order to continue it.
   * For a series, `to` may be a folder such as "rain/", which then gets every edition that the licence includes.
   */
  buy(listing: Id, options: BuyOptions): Promise<Purchase> {
    return buy(new NodeSession(this), listing, options);
  }

  /**
   * Downloads and checks the file of an order, a grant, a listing that you bought, or an asset that is open, licensed or sold to you.
   * A counted or paid licence spends one use. Repeating an interrupted call spends none.
   * Without `edition`, you get the file as corrected, and for a series' code the newest edition that you may have.
   */
  async fetch(what: Id, options: FetchOptions): Promise<Fetched> {
    const session = new NodeSession(this);
    const fetched = await Destination.use(this.chain, options, (destination) =>
      new Fetcher(session, destination, options).fetch(idOf(what)),
    );
    if (await session.hasEditions()) await warnOfMisdescribed(session, fetched.asset, [fetched.file]);
    return fetched;
  }

  /** Brings the folder `to` up to date with the editions that your licences include. */
  async sync(asset: string, options: SyncOptions): Promise<FolderUpdate> {
    const session = new NodeSession(this);
    await new Editions(session).series(asset);
    return sync(session, await EditionFolder.open(options.to, asset), options);
  }

  /**
   * As `sync`, again and again: it yields each new edition until you leave the loop or abort.
   * It outlasts absent nodes and sellers, and throws when the licence has ended.
   */
  async *follow(asset: string, options: FollowOptions): AsyncGenerator<HeldEdition> {
    const session = new NodeSession(this);
    await new Editions(session).series(asset);
    yield* follow(session, asset, options);
  }

  /**
   * Buys another term or package, which continues your holding. A higher price than last time needs `maxPrice` or `plan`.
   * A repeat returns the same renewal until that one has begun to count. To pay further ahead, pass a new `reference`.
   */
  renew(asset: string, options: RenewOptions = {}): Promise<Renewal> {
    return renew(new NodeSession(this), asset, options);
  }

  /**
   * Publishes the next edition of a series, or a correction, after your host or `sanquan serve` has got its copy.
   * The `sanquan` program inspects the file, if it is installed.
   * A day in the file's name is the default `date`. A repeat returns the first edition.
   */
  publish(asset: string, file: string, options: PublishOptions = {}): Promise<Edition> {
    return publish(new NodeSession(this), { asset, file, profileFolder: this.folder }, options);
  }

  /**
   * Buys the licence of a listing of calls unless you have it, and opens a meter. Close the answer when you are done.
   * After a crash, `meters.list` finds the meter and `meters.close` returns its deposit.
   * A meter draws on one package, the oldest that has calls left.
   */
  async api(listing: Id, options: ApiOptions = {}): Promise<Api> {
    const session = new NodeSession(this);
    const found = await this.listings.get(listing);
    warnOfTerms(session, found);
    return new Api(session, await openMeter(session, found, options), found);
  }

  /** The routes of a listing of calls, with the parameters and examples that its seller publishes. This costs nothing. */
  async routes(listing: Id): Promise<DescribedRoute[]> {
    return loadRoutes(new NodeSession(this), await this.listings.get(listing));
  }

  /**
   * Registers a file, notes it for `sanquan serve`, and signs every step to its listing that you may sign now.
   * The answer's `next` says who must act. Repeat the call to continue.
   */
  async sell(file: string, options: SellOptions): Promise<Sale> {
    const session = new NodeSession(this);
    const host = this.aliases.find(({ alias }) => alias === options.host)?.id ?? options.host;
    return new Seller(session, { ...options, host }, await session.money(options.price)).sell(file, this.folder);
  }
}
