// Downloading again: the file of a licence, or one of its editions.
import { randomBytes } from "node:crypto";
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import { checkEditionNumber, Editions } from "../trade/editions.js";
import type { Price } from "../trade/money.js";
import { checkPrice, Orders } from "../trade/orders.js";
import { useOperation } from "../trade/purchase_operations.js";
import type { Edition } from "../trade/series.js";
import { hasCode, type Session } from "../trade/session.js";
import { type Access, AccessFinder, checkAccess, USE_NEEDED, restsOnKey } from "./access.js";
import type { Destination, DownloadOptions } from "./destination.js";
import * as references from "../payment_references.js";
import { Download, type Source } from "./service.js";

export interface FetchOptions extends DownloadOptions {
  /** The most that one use may cost. */
  maxPrice?: Price;
  purpose?: string;
  /** Whose service has an open asset; its largest owner's by default. */
  seller?: string;
  /** The number of one edition. */
  edition?: number;
}

export interface Fetched {
  file: string;
  asset: string;
  /** The file's fingerprint. */
  content: string;
  /** The reference of the use that it cost, if any. */
  use?: string;
  /** Its number, if the asset has editions. */
  edition?: number;
}

const NEWEST_TRIED_MAX = 50;

export class Fetcher {
  constructor(
    private readonly session: Session,
    private readonly destination: Destination,
    private readonly options: FetchOptions & { spendsUses?: boolean },
  ) {}

  async fetch(what: string): Promise<Fetched> {
    const { access, edition } = await this.choose(what);
    checkAccess(access, edition ? `edition ${edition} of ${what}` : what);
    const { code, seller, asset, fingerprint, grant, use } = access;
    const order = access.order && !grant ? await new Orders(this.session).get(access.order) : undefined;
    // The seller may have recorded another fingerprint than the one that was ordered.
    const content = (edition ? undefined : order?.content) ?? fingerprint;
    const source = {
      seller: this.options.seller ?? seller,
      asset,
      content,
      order: order?.id,
      grant: grant || undefined,
      use,
      isOwner: restsOnKey(access),
      edition,
    };
    if ((await this.destination.holds(content)) && order?.status !== "FUNDED") {
      this.destination.note = {};
    } else {
      const mayDownload = code !== USE_NEEDED || this.options.spendsUses !== false;
      check(mayDownload, code, "each edition spends a use of the licence; call `sync` with `maxPrice` to allow that");
      if (code === USE_NEEDED && grant) source.use = await this.spendUse(source, grant);
      await this.download(source);
    }
    const number = access.edition ? { edition: access.edition } : {};
    return { file: this.destination.file, asset, content, use: source.use, ...number };
  }

  /** Without an `edition`, it is the delivered file as corrected. A series that is named by its code gives its newest. */
  private async choose(what: string): Promise<{ access: Access; edition?: number }> {
    const find = (named: string, edition?: number) =>
      new AccessFinder(this.session, this.destination.note, edition).find(named);
    const { edition: asked } = this.options;
    if (asked !== undefined) {
      checkEditionNumber(asked);
      await this.session.requireEditions("editions");
      return { access: await find(what, asked), edition: asked };
    }
    const access = await find(what);
    const edition = access.edition && access.grant ? await this.betterEdition(access, what) : undefined;
    return edition && edition !== access.edition
      ? { access: await find(access.grant ?? what, edition), edition }
      : { access };
  }

  private async betterEdition({ asset, grant, edition = 1 }: Access, what: string): Promise<number | undefined> {
    const editions = new Editions(this.session);
    const isUsable = ({ state, included }: Edition) => state === "OK" && included === "OK";
    const found = [await editions.get(asset, edition)];
    if (what === asset) {
      const latest = await editions.list(asset, { newest: true, limit: NEWEST_TRIED_MAX, grant });
      // An archive that was loaded afterwards has higher numbers than the newest data.
      const onSale = latest.length === NEWEST_TRIED_MAX && (await editions.series(asset)).onSale;
      if (onSale) latest.push(await editions.get(asset, onSale, { grant }));
      found.push(...latest.filter(isUsable));
    }
    const dated = ({ raw }: Edition) => Number(raw.dated_ms ?? 0);
    const { original } = found.reduce((a, b) => ((dated(b) - dated(a) || b.original - a.original) > 0 ? b : a));
    for (let number = (await editions.get(asset, original)).raw.latest || original; ; ) {
      const one = await editions.get(asset, number, { grant });
      if (isUsable(one)) return number;
      if (!one.replaces || one.replaces >= number) return undefined;
      number = one.replaces;
    }
  }

  /** A service of an earlier release knows no editions, but still has the file that it delivered. */
  private async download(source: Source): Promise<void> {
    try {
      await new Download(this.session, source, this.destination).run();
    } catch (error) {
      if (!source.edition || !hasCode(error, "BAD_REQUEST")) throw error;
      const plain = await new AccessFinder(this.session).find(source.grant ?? source.order ?? source.asset);
      check(
        plain.fingerprint === source.content,
        "EDITION_NOT_SERVED",
        `the service of ${source.seller} knows no editions; ask it to install a newer \`sanquan serve\``,
      );
      await new Download(this.session, { ...source, edition: undefined }, this.destination).run();
    }
  }

  private async spendUse(source: Source, grant: string): Promise<string> {
    const { order = "", constraints = [] } = (await this.session.record<api.GrantRecord>(`grant/${grant}`)) ?? {};
    const purpose = this.options.purpose || (order && (await new Orders(this.session).get(order)).purpose);
    const reference = source.use ?? references.paidFetch(randomBytes(12).toString("hex"));
    const use = useOperation(grant, { constraints }, { purpose, reference });
    await checkPrice(this.session, await this.session.optionalMoney(use.record_use.paid), this.options.maxPrice);
    await new Download(this.session, source, this.destination).probe();
    // The reference reaches the disk first, so that a program that is killed here finds its use again.
    await this.destination.saveNote({ grant, use: reference });
    await this.session.client.send([use]).catch((error) => {
      if (!hasCode(error, "REFERENCE_USED")) throw error;
    });
    return reference;
  }
}
