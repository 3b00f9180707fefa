// Whether an edition adds rows, and what a night's second run is, for a seller without the program (docs/reference/tables.md).
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import { editionPage, Editions } from "../trade/editions.js";
import { type Edition, readEdition } from "../trade/series.js";
import type { Session } from "../trade/session.js";
import type { NodeSession } from "./node_session.js";

/** An edition adds its rows to those before it, or replaces the whole table. */
export type Rows = "add" | "replace";

export interface Night {
  name: string;
  content: string;
  date?: string;
  /** The caller gave the date. Otherwise any date comes from the name. */
  isDateStated: boolean;
  replaces?: number;
  rows?: Rows;
}

const MARKS = { add: "[adds rows]", replace: "[replaces the table]" };
const RECENT_MAX = 100;
const DAY_MS = 86_400_000;
const LEDGER_ZONE_MS = 8 * 3_600_000;

export function markedNote(note = "", rows?: Rows): string {
  if (rows === undefined) return note;
  check(Object.hasOwn(MARKS, rows), "BAD_REQUEST", '`rows` is "add" or "replace"');
  return note ? `${note} ${MARKS[rows]}` : MARKS[rows];
}

/** The mark of the edition, or otherwise of the nearest one that it corrects. */
async function markInLine(editions: Editions, { asset, number, note, replaces }: Edition): Promise<Rows | undefined> {
  const own = (["add", "replace"] as const).find((rows) => note.endsWith(MARKS[rows]));
  return own || !replaces || replaces >= number ? own : markInLine(editions, await editions.get(asset, replaces));
}

/** What edition 1 and its corrections say, which holds for every edition without a mark. */
export async function usualRows(session: Session, asset: string): Promise<Rows | undefined> {
  const editions = new Editions(session);
  const first = (await editions.list(asset, { limit: 1 })).at(0);
  return first && markInLine(editions, first.raw.latest > 1 ? await editions.get(asset, first.raw.latest) : first);
}

/** Whether two editions with this date are about the same period. An hourly series has many on one day. */
function isExact(date: string, { calendar, period_ms }: api.Series): boolean {
  const isDay = date.length === "2027-01-31".length;
  return (
    date.includes("T") || Boolean(calendar?.months) || (isDay && (period_ms === "0" || Number(period_ms) >= DAY_MS))
  );
}

/** The newest first. A night that is run again much later lies beyond the first page. */
async function loadRecent(
  session: Session,
  asset: string,
  date?: string,
): Promise<{ series: api.Series; recent: Edition[] }> {
  const { series, editions } = await editionPage(session, asset, { newest: true, limit: RECENT_MAX });
  const [recent, before] = [editions.map(readEdition), editions.at(-1)?.number ?? 1];
  const isNewDate =
    !date || (recent.some(({ number }) => number === series.newest) && recent.every((one) => one.date <= date));
  if (before === 1 || isNewDate) return { series, recent };
  const older = await new Editions(session).list(asset, { newest: true, before });
  return { series, recent: [...recent, ...older.filter((one) => one.date === date)] };
}

/** The edition that the file is already, or the one that it corrects. Throws where it could double a table's rows. */
export async function placeNight(
  session: NodeSession,
  asset: string,
  night: Night,
): Promise<{ repeat?: Edition; replaces?: number }> {
  const [{ series, recent }, { rows, replaces }] = [await loadRecent(session, asset, night.date), night];
  const isSameWish = (one: Edition) =>
    replaces ? one.replaces === replaces : !series.live || !night.date || one.date === night.date;
  const repeat = recent.find((one) => one.content === night.content && isSameWish(one));
  if (repeat && rows && !repeat.replacedBy) {
    const stated = (await markInLine(new Editions(session), repeat)) ?? (await usualRows(session, asset)) ?? "add";
    const advice = `to change that, call editions.withdraw, and publish it with \`replaces: ${repeat.number}\``;
    check(
      stated === rows,
      "BAD_REQUEST",
      `${night.name} is edition ${repeat.number}, with rows "${stated}"; ${advice}`,
    );
  }
  if (repeat || replaces || !series.live) return { repeat, replaces };
  const twin = recent.find(({ content }) => content === night.content);
  if (twin) session.warn(`${night.name} has the same bytes as edition ${twin.number}`);
  if (!rows && recent.at(0)?.note.endsWith(MARKS.replace) && !(await usualRows(session, asset)))
    session.warn(`the last edition replaced the table; without \`rows: "replace"\`, ${night.name} adds rows to it`);
  const date = night.date ?? new Date((await session.client.ledgerTime()) + LEDGER_ZONE_MS).toJSON().slice(0, 10);
  const earlier = isExact(date, series) ? recent.find((one) => one.date === date) : undefined;
  const meaning = earlier && (rows ?? (await usualRows(session, asset)));
  if (!earlier || !meaning) return {};
  if (night.isDateStated || (night.date && earlier.name === night.name)) return { replaces: earlier.number };
  check(
    meaning !== "add" || earlier.withdrawn || series.period_ms === "0",
    "BAD_REQUEST",
    `${date} already has edition ${earlier.number}, so rows could be doubled; pass this file's \`date\`, or \`replaces: ${earlier.number}\``,
  );
  return {};
}
