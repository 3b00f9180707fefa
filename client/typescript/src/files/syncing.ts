// One pass over a folder of editions. With nothing new it costs two requests, however many editions there are.
import { SanquanError } from "../error.js";
import { editionPage, Editions } from "../trade/editions.js";
import { runningLicences } from "../trade/holdings.js";
import type { Price } from "../trade/money.js";
import { type Edition, readEdition } from "../trade/series.js";
import { AccessFinder, checkAccess } from "./access.js";
import { announceChange, updatePackage } from "./data_package.js";
import { warnOfMisdescribed } from "./delivery_checks.js";
import { Destination, type DownloadOptions } from "./destination.js";
import type { EditionFolder } from "./edition_folder.js";
import { Fetcher } from "./fetching.js";
import type { NodeSession } from "./node_session.js";

/** `to` is a folder. Run only one pass over it at a time, because Node.js cannot lock files. */
export interface SyncOptions extends DownloadOptions {
  /** The most that one download may cost, under a licence with a fee per use. Without it, no use is spent. */
  maxPrice?: Price;
}

export interface HeldEdition {
  edition: Edition;
  file: string;
}

/** What a pass has changed in a folder. */
export interface FolderUpdate {
  received: HeldEdition[];
  /** You may no longer use these. They were moved to stopped/. */
  stopped: HeldEdition[];
  /** Their seller has taken these off sale, and you keep them. */
  withdrawn: HeldEdition[];
}

// After any other error, the next editions would fail in the same way.
const FAULTS_OF_ONE_EDITION = [
  "EDITION_NOT_SERVED",
  "WRONG_CONTENT",
  "OUTPUT_EXISTS",
  "DOWNLOAD_TOO_LARGE",
  "FILE_CHANGED",
];
const DISPUTED = "SUBSCRIPTION_DISPUTED";

export class FolderPass {
  /** What kept an included edition away. The next pass asks for it again. */
  readonly errors: SanquanError[] = [];
  /** Whether datapackage.json needs no further run of the program. */
  isPackaged = false;
  private grants: string[] = [];
  private readonly seen = new Map<number, Edition>();
  private readonly received: Edition[] = [];
  private readonly editions: Editions;

  constructor(
    private readonly session: NodeSession,
    private readonly folder: EditionFolder,
    private readonly options: SyncOptions,
  ) {
    this.editions = new Editions(session);
  }

  private get asset(): string {
    return this.folder.state.asset;
  }

  /** A follower hands on `isPackaged`, so that a pass without news starts no program. */
  async run({ isPackaged = false } = {}): Promise<FolderUpdate> {
    this.isPackaged = isPackaged;
    const update = await this.takeAll();
    const files = update.received.map(({ file }) => file);
    await warnOfMisdescribed(this.session, this.asset, files);
    this.isPackaged ||= await updatePackage(this.session, this.folder);
    return update;
  }

  private beforeChange(): Promise<void> {
    this.isPackaged = false;
    return announceChange(this.session, this.folder);
  }

  private async takeAll(): Promise<FolderUpdate> {
    await this.findLicences();
    const revisions = await this.list();
    if (revisions !== this.folder.state.revisions) await this.beforeChange();
    try {
      for (const edition of [...this.seen.values()].sort((a, b) => a.number - b.number)) await this.take(edition);
    } catch (error) {
      if (!(error instanceof SanquanError)) throw error;
      this.errors.unshift(error);
      return this.arrange();
    }
    const update = await this.arrange();
    // Only a finished pass moves the mark, so an interrupted one is repeated with all its moves.
    const after = [...this.seen.keys()].reduce((a, b) => Math.max(a, b), this.folder.state.after);
    Object.assign(this.folder.state, { after, revisions, grants: this.grants });
    await this.folder.save();
    return update;
  }

  private async findLicences(): Promise<void> {
    const { session, asset } = this;
    this.grants = (await runningLicences(session, asset, { forDownloads: true })).map(({ grant }) => grant).reverse();
    if (this.grants.length > 0) return;
    const access = await new AccessFinder(session).find(asset);
    checkAccess(access, asset);
    // Our clock may be fast.
    if (access.grant) this.grants = [access.grant];
  }

  /** Reads the new editions and those to ask for again, or all of them after a change. Returns the series' revisions. */
  private async list(): Promise<number> {
    const { state, retry } = this.folder;
    const page = (after: number) => editionPage(this.session, this.asset, { after, grant: this.grants[0] });
    let after = String(state.grants) === String(this.grants) ? state.after : 0;
    let answer = await page(after);
    const { revisions } = answer.series;
    if (after > 0 && revisions !== state.revisions) answer = await page((after = 0));
    for (let reached = after; ; answer = await page(reached)) {
      for (const raw of answer.editions) this.seen.set(raw.number, readEdition(raw));
      if (!answer.next_after || answer.next_after <= reached) break;
      reached = answer.next_after;
    }
    for (const [first, last] of retry.ranges.filter(([first]) => first <= after)) {
      const query = { after: first - 1, limit: Math.min(last, after) - first + 1, grant: this.grants[0] };
      for (const edition of await this.editions.list(this.asset, query)) this.seen.set(edition.number, edition);
    }
    return revisions;
  }

  /** The licence that includes the edition, or the asset for an owner and the open channel; otherwise only a code. */
  private async entitlement(edition: Edition): Promise<{ what?: string; code?: string }> {
    if (this.grants.length === 0) return edition.withdrawn ? {} : { what: this.asset };
    let code: string | undefined;
    for (const grant of this.grants) {
      const { included } =
        grant === this.grants[0] ? edition : await this.editions.get(this.asset, edition.number, { grant });
      if (included === "OK") return { what: grant };
      if (code !== DISPUTED) code = included;
    }
    return { code };
  }

  private async take(edition: Edition): Promise<void> {
    const [{ folder, session }, { number, state }] = [this, edition];
    if (folder.have.has(number)) return folder.retry.delete(number);
    // The series' revisions tell when a stop or a review of one edition ends, but not when a stop of the whole asset does.
    if (["EDITION_WAITING", "EDITION_STOPPED", "CONTENT_WITHDRAWN"].includes(state)) return folder.retry.delete(number);
    const { what, code } = await this.entitlement(edition);
    if (!what) return code === DISPUTED ? folder.retry.add(number) : folder.retry.delete(number);
    folder.retry.add(number);
    const options = {
      ...this.options,
      to: folder.fileOf(edition),
      edition: number,
      spendsUses: this.options.maxPrice !== undefined,
    };
    try {
      await Destination.use(session.client.chain, options, (to) => new Fetcher(session, to, options).fetch(what));
    } catch (error) {
      if (!(error instanceof SanquanError && FAULTS_OF_ONE_EDITION.includes(error.code))) throw error;
      this.errors.push(error);
      return;
    }
    await this.beforeChange();
    folder.have.add(number);
    folder.retry.delete(number);
    this.received.push(edition);
    await folder.save();
  }

  private async arrange(): Promise<FolderUpdate> {
    const { folder } = this;
    const lines = new Map<number, Edition[]>();
    // The loop also visits what it adds, so it follows each line of corrections in both directions.
    for (const edition of this.seen.values()) {
      lines.set(edition.original, [...(lines.get(edition.original) ?? []), edition]);
      for (const number of [edition.replaces, edition.replacedBy])
        if (number && !this.seen.has(number)) this.seen.set(number, await this.editions.get(this.asset, number));
    }
    const stopped = [];
    for (const line of lines.values()) stopped.push(...(await folder.arrange(line)));
    const toldMs = Number(folder.state.withdrawn_ms);
    const withdrawn = [...this.seen.values()].filter(
      ({ number, raw }) => folder.have.has(number) && Number(raw.withdrawn_ms) > toldMs,
    );
    folder.state.withdrawn_ms = String(Math.max(toldMs, ...withdrawn.map(({ raw }) => Number(raw.withdrawn_ms))));
    await folder.save();
    const held = (editions: Edition[]) => editions.map((edition) => ({ edition, file: folder.fileOf(edition) }));
    return { received: held(this.received), stopped: held(stopped), withdrawn: held(withdrawn) };
  }
}

/** Takes every edition that it can, and then throws the first error. */
export async function sync(session: NodeSession, folder: EditionFolder, options: SyncOptions): Promise<FolderUpdate> {
  const pass = new FolderPass(session, folder, options);
  const update = await pass.run();
  if (pass.errors.length > 0) throw pass.errors[0];
  return update;
}
