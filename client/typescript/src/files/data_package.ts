// The datapackage.json of a subscriber's folder (docs/reference/tables.md). The program writes it.
// A list that is out of date would give wrong rows, so it is removed if the program cannot update it.
import { rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { attempt, SanquanError } from "../error.js";
import { loadOptional, withFiles } from "./disk.js";
import type { EditionFolder } from "./edition_folder.js";
import type { NodeSession } from "./node_session.js";

/** A package without the member `sanquan` is the user's own. */
async function discard(session: NodeSession, { path, state }: EditionFolder): Promise<void> {
  const file = join(path, "datapackage.json");
  const text = await loadOptional(file);
  if (!attempt(() => JSON.parse(text).sanquan)) return;
  await withFiles(() => rm(file, { force: true }));
  session.warn(
    `${file} could not be updated, and was removed; \`sanquan fetch ${state.asset} -o ${path}\` writes it again`,
  );
}

/** Comes before the change, so that a crash leaves no old list behind for good. */
export async function announceChange(session: NodeSession, folder: EditionFolder): Promise<void> {
  if (!session.program()) await discard(session, folder);
}

/** False if a later attempt may do better. */
export async function updatePackage(session: NodeSession, folder: EditionFolder): Promise<boolean> {
  const program = session.program();
  try {
    await program?.run(["fetch", folder.state.asset], { out: resolve(folder.path), "package-only": true });
    return true;
  } catch (error) {
    if (!(error instanceof SanquanError)) throw error;
    session.warn(`the \`sanquan\` program did not write datapackage.json: ${error.message}`);
    await discard(session, folder);
    // An older program does not know the option.
    return error.code === "UNSUPPORTED";
  }
}
