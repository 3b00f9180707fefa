// Publishing a file as an edition. The service gets its copy first, so the ledger never names what cannot be delivered.
import { stat } from "node:fs/promises";
import { basename, parse } from "node:path";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import { type EditionOptions, Editions } from "../trade/editions.js";
import type { Edition } from "../trade/series.js";
import type { Session } from "../trade/session.js";
import { segment } from "../trade/values.js";
import { fingerprint, withFiles } from "./disk.js";
import { isStopped } from "./edition_folder.js";
import { discardCopy, keepEdition } from "./kept_editions.js";
import { ServedFiles } from "./served_files.js";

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

export async function publish(
  session: Session,
  { asset, file, profileFolder }: { asset: string; file: string; profileFolder?: string },
  options: EditionOptions,
): Promise<Edition> {
  const [editions, { chain }] = [new Editions(session), session.client];
  // An asset that does not exist must leave no folder behind.
  const { live } = await editions.series(asset);
  const date = options.date ?? (live && !options.replaces ? dateInName(file) : undefined);
  const note = { ...options, date, name: basename(file) };
  const served = profileFolder ? new ServedFiles(profileFolder, session.organisation) : undefined;
  const salt = await served?.saltOf(asset);
  if (!salt) await checkNeedsNoSalt(session, asset);
  if (!served) {
    const { size } = await withFiles(() => stat(file));
    return editions.record(asset, { ...note, size, content: await fingerprint(file, "", chain) });
  }
  const copy = await keepEdition(served.folder, chain, { asset, file, salt });
  const edition = await editions
    .record(asset, { ...note, size: copy.size, content: copy.content })
    .catch(async (error) => {
      // Without a receipt, the transaction may still take effect.
      if (copy.isNew && error instanceof SanquanError && error.outcome) await discardCopy(copy);
      throw error;
    });
  // A repeat must not bring back what the service has deleted.
  if (copy.isNew && isStopped(edition)) await discardCopy(copy);
  return edition;
}
