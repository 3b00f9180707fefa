// The copies from which `sanquan serve` delivers editions, even after the original has changed (docs/reference/delivery-protocol.md).
import { randomUUID } from "node:crypto";
import { constants, existsSync } from "node:fs";
import { copyFile, mkdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Chain } from "../crypto/digest.js";
import { check } from "../error.js";
import { fingerprint, flushCopy, flushFolder, moveFile, replaceFile, withFiles } from "./disk.js";

export interface KeptCopy {
  path: string;
  content: string;
  size: number;
  /** False if the service had it already. */
  isNew: boolean;
}

/** The fingerprint is that of the copy, so it holds even if the file changes afterwards. */
export function keepEdition(
  serviceFolder: string,
  chain: Chain,
  { asset, file, salt }: { asset: string; file: string; salt?: string },
): Promise<KeptCopy> {
  return withFiles(async () => {
    check(/^[\w-]+$/.test(asset), "BAD_REQUEST", `"${asset}" is not an asset's code`);
    const before = await stat(file);
    check(before.isFile(), "BAD_REQUEST", `${file} is not a file`);
    const [folder, unfinished] = [asset, ".unfinished"].map((name) => join(serviceFolder, "editions", name));
    for (const one of [folder, unfinished]) await mkdir(one, { recursive: true, mode: 0o700 });
    const draft = join(unfinished, randomUUID());
    try {
      await copyFile(file, draft, constants.COPYFILE_FICLONE);
      const { size, mtimeMs } = await stat(file);
      check(size === before.size && mtimeMs === before.mtimeMs, "FILE_CHANGED", `${file} is still being written`);
      await flushCopy(draft);
      const content = await fingerprint(draft, salt, chain);
      const path = join(folder, content);
      const isNew = !existsSync(path);
      if (salt) await replaceFile(`${path}.salt`, `${salt}\n`);
      await moveFile(draft, path);
      await flushFolder(folder);
      return { path, content, size, isNew };
    } finally {
      await rm(draft, { force: true });
    }
  });
}

export async function discardCopy({ path }: KeptCopy): Promise<void> {
  await withFiles(() => Promise.all([path, `${path}.salt`].map((one) => rm(one, { force: true }))));
}
