// What `sell` and `publish` tell the program about a file, and what they still check when it cannot act for them.
import { stat } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { check, SanquanError } from "../error.js";
import type * as api from "../generated/answers.js";
import { segment } from "../trade/values.js";
import { withFiles } from "./disk.js";
import type { NodeSession } from "./node_session.js";
import { findProgram, type Flags, Program, withOurNames } from "./program.js";

/** What a seller says about a file's columns. */
export interface ReadingOptions {
  /** For each column whose identifiers are not personal, the reason. It is published. */
  notPersonal?: Record<string, string>;
  /** The file of a Table Schema, with the columns' types and descriptions. It needs the `sanquan` program. */
  schema?: string;
  /** The rows with the headings, such as "1", "2-3" or "none". */
  headerRows?: string;
  delimiter?: "comma" | "semicolon" | "pipe" | "tab";
}

/** A part of the program's answer. */
export type Findings = { warnings?: string[]; inspection?: api.Inspection & { reason?: string } };

export function readingFlags({ notPersonal = {}, schema, headerRows, delimiter }: ReadingOptions): Flags {
  const reasons = Object.entries(notPersonal).map(([column, reason]) => `${column}=${reason}`);
  return { "not-personal": reasons, schema, "header-rows": headerRows, delimiter };
}

/** A job that failed often leaves an empty file. Returns the size. */
export async function checkNotEmpty(file: string): Promise<number> {
  const facts = await withFiles(() => stat(file));
  check(facts.isFile(), "BAD_REQUEST", `${file} is not a file`);
  check(facts.size > 0, "BAD_REQUEST", `${file} is empty; for a period without data, call editions.noData`);
  return facts.size;
}

export function tellFindings(session: NodeSession, file: string, { warnings = [], inspection }: Findings): void {
  const name = basename(file);
  for (const sentence of warnings) session.warn(`${name}: ${withOurNames(sentence)}`);
  if (inspection && !inspection.inspected)
    session.warn(
      `${name} was not inspected (${inspection.reason}); make sure that it is your data, and identifies nobody`,
    );
}

/** Those of the columns that the asset neither declares as personal nor has explained before. */
async function undeclared(session: NodeSession, asset: string, columns: string[]): Promise<string[]> {
  const path = `/v1/assets/${segment(asset)}`;
  const { source_class, desensitised } = (await session.get<api.Asset>(path)).asset;
  if (source_class === "PERSONAL_DATA" && !desensitised) return [];
  const answer = await session.get<api.InspectionsAnswer>(`${path}/inspections`).catch((error) => {
    // An older node knows no inspections.
    if (!(error instanceof SanquanError && error.status === 404)) throw error;
    return undefined;
  });
  const explained = (answer?.inspections ?? answer?.inspections_v2)?.latest?.explanations ?? {};
  return columns.filter((column) => !Object.hasOwn(explained, column));
}

/** For a file that gets no signed inspection. A program that lacks our keys can still count identifiers. */
export async function checkUnsigned(
  session: NodeSession,
  { file, asset }: { file: string; asset?: string },
  options: ReadingOptions & { promiseColumns?: boolean; newColumns?: boolean },
): Promise<void> {
  const [path, name, why] = [findProgram(), basename(file), session.whyNoProgram()];
  for (const option of ["schema", "promiseColumns", "newColumns"] as const)
    check(!options[option], "UNSUPPORTED", `\`${option}\` needs a signed inspection, but ${why}`);
  if (!path) return session.warn(`${name} was not inspected for people's identifiers or changed columns: ${why}`);
  const { notPersonal = {}, headerRows, delimiter } = options;
  const layout = readingFlags({ headerRows, delimiter });
  const inspection = await new Program(path, session).run<api.Inspection>(["inspect", resolve(file)], layout);
  let found = inspection.columns
    .filter(({ identifiers }) => identifiers > 0)
    .map((column) => (column.sheet ? `${column.sheet}/${column.name}` : column.name))
    .filter((column) => !(Object.hasOwn(notPersonal, column) && notPersonal[column]));
  if (asset && found.length > 0) found = await undeclared(session, asset, found);
  const advice = 'remove them, or say why they are not personal with `notPersonal: { COLUMN: "REASON" }`';
  check(found.length === 0, "UNDECLARED_IDENTIFIERS", `${name} identifies people in ${found.join(", ")}; ${advice}`);
  tellFindings(session, file, { inspection });
  session.warn(`${name} was not inspected for changed columns, and no inspection is signed: ${why}`);
}
