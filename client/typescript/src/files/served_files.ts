// The list that tells `sanquan serve` which local file is which asset (docs/reference/delivery-protocol.md).
import { existsSync } from "node:fs";
import { appendFile, mkdir, readdir, readFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { stringify } from "smol-toml";
import { check } from "../error.js";
import { parseConfig } from "./config_file.js";
import { loadOptional, withFiles } from "./disk.js";

type Entry = { asset: string; path?: string; salt?: string };

export class ServedFiles {
  readonly folder: string;
  private readonly list: string;

  constructor(profileFolder: string, seller: string) {
    check(/^[\w-]+$/.test(seller), "BAD_REQUEST", `"${seller}" is not an organisation's id`);
    this.folder = join(profileFolder, "serve", seller);
    this.list = join(this.folder, "files.toml");
  }

  /** The newest entry of a file. On Windows, `relative` ignores case. */
  async find(file: string): Promise<Entry | undefined> {
    return (await this.newestFirst()).find(({ path }) => path && relative(resolve(this.folder, path), file) === "");
  }

  /** The editions of an asset share its salt, so that a repeat has the same fingerprint. */
  async saltOf(asset: string): Promise<string | undefined> {
    check(/^[\w-]+$/.test(asset), "BAD_REQUEST", `"${asset}" is not an asset's code`);
    const listed = (await this.newestFirst()).find((entry) => entry.asset === asset && entry.salt)?.salt;
    const editions = join(this.folder, "editions", asset);
    if (listed || !existsSync(editions)) return listed;
    const kept = (await withFiles(() => readdir(editions))).sort().find((name) => name.endsWith(".salt"));
    return kept && (await loadOptional(join(editions, kept))).trim();
  }

  /** Node.js cannot take the list's lock, so it appends in one write and never rewrites what others have added. */
  add(asset: string, file: string): Promise<void> {
    return withFiles(async () => {
      if ((await this.find(file))?.asset === asset) return;
      await mkdir(this.folder, { recursive: true, mode: 0o700 });
      await appendFile(this.list, `\n${stringify({ files: [{ asset, path: resolve(file) }] })}\n`, { mode: 0o600 });
    });
  }

  private async newestFirst(): Promise<Entry[]> {
    const content = existsSync(this.list) ? await withFiles(() => readFile(this.list)) : new Uint8Array();
    const { files = [] }: { files?: Entry[] } = parseConfig(this.list, content, { isForServe: true });
    return files.reverse();
  }
}
