// A buyer's folder of editions, in the layout of the command line (docs/reference/delivery-protocol.md), so that each continues the other's.
// Its top level holds the files to use. Nothing in it is ever deleted.
import { existsSync, statSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { attempt, check } from "../error.js";
import type { Edition } from "../trade/series.js";
import { loadOptional, moveFile, replaceFile, withFiles } from "./disk.js";

type Range = [first: number, last: number];
type Subfolder = "" | "replaced" | "stopped";
type State = {
  format: number;
  asset: string;
  after: number;
  revisions: number;
  grants: string[];
  have: Range[];
  retry: Range[];
  withdrawn_ms: string;
};

const STATE_FILE = ".sanquan-editions.json";
const SUBFOLDERS: Subfolder[] = ["", "replaced", "stopped"];
const NAME_LENGTH_MAX = 60;

export function namesFolder(path: string): boolean {
  return path.endsWith("/") || path.endsWith(sep) || (attempt(() => statSync(path).isDirectory()) ?? false);
}

export function isStopped({ state }: Edition): boolean {
  return state === "EDITION_STOPPED" || state === "CONTENT_WITHDRAWN";
}

/** SECURITY: the seller chose the name, so it must not leave the folder or hide a file. */
export function editionFileName(edition: Pick<Edition, "number" | "original" | "name" | "date">): string {
  const { number, original, name, date } = edition;
  const tail = Array.from(name || date || "edition").slice(-NAME_LENGTH_MAX);
  const safe = tail.join("").replace(/[^A-Za-z0-9._\u4e00-\u9fff-]|\.$/gu, "_");
  return `${String(Number(original)).padStart(6, "0")}${original === number ? "" : `.${Number(number)}`}-${safe}`;
}

/** Numbers as ascending ranges, so that years of editions take a few bytes. */
export class NumberSet {
  constructor(public ranges: Range[] = []) {}

  has(number: number): boolean {
    return this.ranges.some(([first, last]) => first <= number && number <= last);
  }

  add(number: number): void {
    const merged: Range[] = [];
    for (const [first, last] of [...this.ranges, [number, number]].sort((a, b) => a[0] - b[0])) {
      const before = merged.at(-1);
      if (before && first <= before[1] + 1) before[1] = Math.max(before[1], last);
      else merged.push([first, last]);
    }
    this.ranges = merged;
  }

  delete(number: number): void {
    const parts = this.ranges.flatMap(([first, last]): Range[] => [
      [first, Math.min(last, number - 1)],
      [Math.max(first, number + 1), last],
    ]);
    this.ranges = parts.filter(([first, last]) => first <= last);
  }
}

function areRanges(ranges: unknown): boolean {
  return (
    Array.isArray(ranges) &&
    ranges.every((one) => Array.isArray(one) && one.length === 2 && one.every(Number.isInteger))
  );
}

function isState(state?: State): state is State {
  return (
    state?.format === 1 &&
    [state.after, state.revisions].every(Number.isInteger) &&
    Array.isArray(state.grants) &&
    [state.have, state.retry].every(areRanges)
  );
}

export class EditionFolder {
  /** Editions that were received once. A file that the user has moved away is not fetched again. */
  readonly have: NumberSet;
  /** Included editions that each pass asks for again. */
  readonly retry: NumberSet;
  private saved: string;

  private constructor(
    readonly path: string,
    readonly state: State,
  ) {
    [this.have, this.retry] = [new NumberSet(state.have), new NumberSet(state.retry)];
    this.saved = JSON.stringify(state);
  }

  static open(path: string, asset: string): Promise<EditionFolder> {
    return withFiles(async () => {
      check(path && (!existsSync(path) || statSync(path).isDirectory()), "BAD_REQUEST", "`to` must name a folder");
      await mkdir(path, { recursive: true });
      const [file, empty] = [join(path, STATE_FILE), { after: 0, revisions: 0, grants: [], have: [], retry: [] }];
      const text = await loadOptional(file);
      const read = text ? attempt(() => JSON.parse(text)) : { format: 1, asset };
      const state = read && { ...empty, withdrawn_ms: "0", ...read };
      check(isState(state), "BAD_REQUEST", `${file} is damaged or too new; remove it, and the files are checked again`);
      check(state.asset === asset, "OUTPUT_EXISTS", `${path} holds the editions of ${state.asset}; choose another`);
      return new EditionFolder(path, state);
    });
  }

  async save(): Promise<void> {
    const text = JSON.stringify({ ...this.state, have: this.have.ranges, retry: this.retry.ranges });
    if (text !== this.saved) await replaceFile(join(this.path, STATE_FILE), `${text}\n`);
    this.saved = text;
  }

  /** Where the edition is, or otherwise where it is downloaded. */
  fileOf(edition: Edition): string {
    const places = SUBFOLDERS.map((subfolder) => join(this.path, subfolder, editionFileName(edition)));
    return places.find((place) => existsSync(place)) ?? places[0];
  }

  async voucherFile(order: string): Promise<string> {
    check(/^[\w-]+$/.test(order), "BAD_ANSWER", "the order's id is malformed");
    await withFiles(() => mkdir(join(this.path, "vouchers"), { recursive: true }));
    return join(this.path, "vouchers", `${order}.voucher`);
  }

  /** Of an edition and its corrections, the latest that is not stopped stays on top. Returns those that it put away as stopped. */
  async arrange(line: Edition[]): Promise<Edition[]> {
    const held = line.filter(({ number }) => this.have.has(number));
    const current = Math.max(...held.filter((one) => !isStopped(one)).map(({ number }) => number));
    const stopped = [];
    for (const edition of held) {
      const subfolder = isStopped(edition) ? "stopped" : edition.number === current ? "" : "replaced";
      if ((await this.move(edition, subfolder)) && subfolder === "stopped") stopped.push(edition);
    }
    return stopped;
  }

  private move(edition: Edition, subfolder: Subfolder): Promise<boolean> {
    return withFiles(async () => {
      const [from, wanted] = [this.fileOf(edition), join(this.path, subfolder, editionFileName(edition))];
      if (from === wanted || !existsSync(from)) return false;
      let to = wanted;
      for (let copy = 1; existsSync(to); copy++) to = `${wanted}.${copy}`;
      await mkdir(dirname(to), { recursive: true });
      if (existsSync(`${from}.salt`)) await moveFile(`${from}.salt`, `${to}.salt`);
      await moveFile(from, to);
      return true;
    });
  }
}
