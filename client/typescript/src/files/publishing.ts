// Publishing a file as an edition. The service or host gets its copy first, so the ledger never names what cannot be delivered.
import { existsSync } from "node:fs";
import { basename, join, parse, resolve } from "node:path";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Outcome } from "../http/answers.js";
import { checkEditionNumber, type EditionOptions, Editions } from "../trade/editions.js";
import { type Edition, readEdition } from "../trade/series.js";
import type { Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import { fingerprint } from "./disk.js";
import { isStopped } from "./edition_folder.js";
import {
  checkNotEmpty,
  checkUnsigned,
  type Findings,
  readingFlags,
  type ReadingOptions,
  tellFindings,
} from "./file_checks.js";
import { hostOf, Upload } from "./hosting.js";
import { discardCopy, keepEdition } from "./kept_editions.js";
import type { NodeSession } from "./node_session.js";
import { type Program, withOurNames } from "./program.js";
import { markedNote, placeNight, type Rows } from "./repeated_nights.js";
import { ServedFiles } from "./served_files.js";
import { loadService } from "./service.js";

export interface PublishOptions extends EditionOptions, ReadingOptions {
  /** For this edition alone. By default, it is what `sell` said. */
  rows?: Rows;
  /** Changes the promised columns to this file's, and tells subscribers. It needs the `sanquan` program. */
  newColumns?: boolean;
}

type Subject = { asset: string; file: string; profileFolder?: string };

interface Publication extends Findings, Pick<Outcome, "receipt"> {
  outcome: string;
  code: string;
  id?: string;
  edition: api.Edition;
  same_period_as?: number;
  older_than?: number;
}

// Six digits alone are more often a number than a month, so a month needs a separator.
const DATE = /(?<!\d)((?:19|20)\d\d)(?:(\d\d)(\d\d)|[-_.年](\d\d?)(?:[-_.月](\d\d?)日?|月)?)(?!\d)/;

/** The day or month in a name such as rain-2026-12-28.csv. The command line reads the same, so it finds a repeat. */
export function dateInName(file: string): string | undefined {
  const parts = DATE.exec(parse(file).name)?.slice(1) ?? [];
  const date = parts.flatMap((part) => (part ? [part.padStart(2, "0")] : [])).join("-");
  return date && new Date(date).toJSON()?.startsWith(date) ? date : undefined;
}

/** SECURITY: without a salt, anybody could test guesses about people against the public fingerprint. */
async function checkNeedsNoSalt(session: Session, asset: string): Promise<void> {
  const { source_class } = (await session.get<api.Asset>(`/v1/assets/${segment(asset)}`)).asset;
  const advice = `personal data needs a salt, and this profile has none; run \`sanquan publish ${asset} FILE\` once`;
  check(source_class !== "PERSONAL_DATA", "BAD_REQUEST", advice);
}

export function checkDate(date?: string): void {
  const day = /^(\d{4}(?:-\d\d){0,2})(?:T[\d:.+Z-]+)?$/.exec(date ?? "")?.[1];
  const advice = "write it as a string such as 2027-01-31, 2027-01 or 2027-01-31T08:00:00Z";
  check(!date || (day && new Date(day).toJSON()?.startsWith(day)), "BAD_REQUEST", `\`date\` is "${date}"; ${advice}`);
}

async function refusalOf(session: Session, file: string, answer: Publication): Promise<SanquanError> {
  const { code, id, receipt, inspection, warnings = [] } = answer;
  if (receipt) return session.refusal({ id, accepted: false, receipt } as Outcome);
  const advice = inspection?.rows
    ? " To change the promised columns, pass `newColumns: true`."
    : " For a period without data, call editions.noData.";
  const reasons = withOurNames(warnings.join(" ")) + (code === "COLUMNS_PROMISED" ? advice : "");
  return new SanquanError(code, `${file} was not published. ${reasons}`);
}

async function publishBy(
  session: NodeSession,
  program: Program,
  { asset, file }: Subject,
  options: PublishOptions,
): Promise<Edition> {
  await checkNotEmpty(file);
  await hostOf(session, await loadService(session, session.organisation), asset);
  const { date, note, replaces, standard, rows, newColumns } = options;
  const flags = {
    date,
    note,
    replaces,
    standard,
    rows,
    "new-columns": newColumns,
    yes: true,
    ...readingFlags(options),
  };
  const answer = await program.run<Publication>(["publish", asset, resolve(file)], flags);
  if (answer.outcome === "refused") throw await refusalOf(session, file, answer);
  tellFindings(session, file, answer);
  const { edition: raw, same_period_as: samePeriodAs, older_than: olderThan } = answer;
  const edition = raw.state ? readEdition(raw) : await new Editions(session).get(asset, raw.number);
  return { ...edition, ...(samePeriodAs && { samePeriodAs }), ...(olderThan && { olderThan }) };
}

async function storeAndRecord(
  session: NodeSession,
  { asset, file, profileFolder }: Subject,
  options: PublishOptions & { isDateStated: boolean },
): Promise<Edition> {
  const served = profileFolder ? new ServedFiles(profileFolder, session.organisation) : undefined;
  const [{ chain }, salt] = [session.client, await served?.saltOf(asset)];
  if (!salt) await checkNeedsNoSalt(session, asset);
  const [size, own] = [await checkNotEmpty(file), await loadService(session, session.organisation)];
  const host = await hostOf(session, own, asset);
  await checkUnsigned(session, { file, asset }, options);
  const copy = served && (await keepEdition(served.folder, chain, { asset, file, salt }));
  const content = copy?.content ?? (await fingerprint(file, "", chain));
  const night = { ...options, content, size: copy?.size ?? size, name: basename(file) };
  let mayBeRecorded = false;
  try {
    const { repeat, replaces } = await placeNight(session, asset, night);
    // A repeat must not bring back what the service has deleted.
    if (repeat && isStopped(repeat)) return repeat;
    if (host) await new Upload(session, { seller: host, asset, content }, salt).run(copy?.path ?? file);
    mayBeRecorded = true;
    const edition = repeat ?? (await new Editions(session).record(asset, { ...night, replaces }));
    mayBeRecorded = !isStopped(edition);
    // Released jobs record a file here and then store it on their server, so this is no error.
    if (!host && !(served && (own.host || existsSync(join(served.folder, "keys", `tls-${own.service?.tls_key}.pem`)))))
      session.warn(
        `no service delivers from this client's folder; run \`sanquan publish ${asset} FILE\` where \`sanquan serve\` runs`,
      );
    return edition;
  } catch (error) {
    // Without a receipt, the transaction may still take effect.
    if (error instanceof SanquanError && error.outcome) mayBeRecorded = false;
    throw error;
  } finally {
    if (copy?.isNew && !mayBeRecorded) await discardCopy(copy);
  }
}

/** What a caller who sees only success would not expect. */
function remarkOn(edition: Edition, asked: PublishOptions): string | undefined {
  const { asset, number, state, replaces, replacedBy, withdrawn, samePeriodAs, raw } = edition;
  const name = `edition ${number} of ${asset}`;
  if (samePeriodAs)
    return `the period of ${name} already has edition ${samePeriodAs}, so buyers get both; a correction needs \`replaces\``;
  if (replacedBy)
    return `this file is ${name}, which has been corrected; to go back to it, pass \`replaces: ${raw.latest || replacedBy}\``;
  if (state !== "OK") return `${name} is not delivered now (${state}); see \`sanquan edition show ${asset} ${number}\``;
  if (withdrawn) return `${name} stays withdrawn; to put the file on sale again, pass \`replaces: ${number}\``;
  return replaces && !asked.replaces ? `${name} corrects edition ${replaces}` : undefined;
}

export async function publish(session: NodeSession, subject: Subject, options: PublishOptions): Promise<Edition> {
  const note = markedNote(options.note, options.rows);
  checkDate(options.date);
  if (options.replaces !== undefined) checkEditionNumber(options.replaces);
  // An asset that does not exist must leave no folder behind.
  const { live, editions } = await new Editions(session).series(subject.asset);
  check(live || !options.rows, "BAD_REQUEST", "only a series has `rows`");
  const date = options.date || (live && !options.replaces ? dateInName(subject.file) : undefined);
  const program = session.program();
  const edition = program
    ? await publishBy(session, program, subject, options)
    : await storeAndRecord(session, subject, { ...options, note, date, isDateStated: Boolean(options.date) });
  if (live && edition.number <= editions && !date && !options.replaces)
    session.warn(
      `${basename(subject.file)} is edition ${edition.number} already, so nothing was added; if it is another day's data, pass its \`date\``,
    );
  const remark = remarkOn(edition, options);
  if (remark) session.warn(remark);
  return edition;
}
