// Where a download goes. FILE appears only once its fingerprint is right.
// The files beside it are those of the command line, so that each continues the other's downloads.
import { constants, existsSync, statSync } from "node:fs";
import { type FileHandle, open, rm } from "node:fs/promises";
import type { Chain } from "../crypto/digest.js";
import { attempt, check, WrongContent } from "../error.js";
import { checkFileName, fingerprint, loadOptional, moveFile, replaceFile, withFiles } from "./disk.js";
import { namesFolder } from "./edition_folder.js";

export interface DownloadOptions {
  /** The file to write, or the folder of a series. Run only one download to it at a time, because Node.js cannot lock files. */
  to: string;
  /** Replaces a file with other content. */
  overwrite?: boolean;
  /** Refuses a file with more bytes. */
  maxSize?: number;
  progress?: (received: number, size: number) => void;
}

type Note = { content?: string; size?: string; salt?: string; grant?: string; use?: string };
type Complete = (part: FileHandle) => Promise<void>;

// One sector, so that a single write replaces all of it.
const NOTE_BYTES = 512;
const OPEN_FLAGS = constants.O_RDWR | constants.O_CREAT | (constants.O_NOFOLLOW ?? 0); // Windows lacks the last

export class Destination {
  /** FILE.part.json says what FILE.part is the beginning of, and which use of a licence paid for it. */
  note: Note = {};

  private constructor(
    private readonly chain: Chain,
    readonly options: DownloadOptions,
    private readonly noteFile: FileHandle,
  ) {}

  static use<T>(chain: Chain, options: DownloadOptions, work: (destination: Destination) => Promise<T>): Promise<T> {
    return withFiles(async () => {
      const { to } = options;
      check(
        to && !namesFolder(to) && (statSync(to, { throwIfNoEntry: false })?.isFile() ?? true),
        "BAD_REQUEST",
        "`to` must name a file",
      );
      checkFileName(to);
      const destination = new Destination(chain, options, await open(`${to}.part.json`, OPEN_FLAGS));
      try {
        const text = await destination.noteFile.readFile("utf8");
        destination.note = { ...attempt(() => JSON.parse(text)) };
        return await work(destination);
      } finally {
        await destination.close();
      }
    });
  }

  get file(): string {
    return this.options.to;
  }

  /** What the seller announced. */
  get size(): number | undefined {
    return this.note.size === undefined ? undefined : Number(this.note.size);
  }

  beside(suffix: string): string {
    return `${this.file}.${suffix}`;
  }

  async saveNote(changes: Note): Promise<void> {
    await this.noteFile.write(JSON.stringify(Object.assign(this.note, changes)).padEnd(NOTE_BYTES), 0);
    await this.noteFile.sync();
  }

  async announce(size: number, salt: string): Promise<void> {
    const { maxSize = Infinity } = this.options;
    check(size <= maxSize, "DOWNLOAD_TOO_LARGE", `the file has ${size} bytes, more than maxSize`);
    if (size !== this.size || salt !== this.note.salt) await this.saveNote({ size: String(size), salt });
  }

  /** Whether the file is there already. Throws if another one is in the way. */
  async holds(content: string): Promise<boolean> {
    if (!existsSync(this.file)) return false;
    const salt = /^[0-9a-f]{64}/.exec(await loadOptional(this.beside("salt")))?.[0];
    const isSame = (await fingerprint(this.file, salt, this.chain)) === content;
    check(
      isSame || this.options.overwrite,
      "OUTPUT_EXISTS",
      `${this.file} has other content; choose another name, or pass \`overwrite\``,
    );
    return isSame;
  }

  /** Has FILE.part completed, and throws `WrongContent` unless it then has the fingerprint `content`. */
  async receive(content: string, order: string | undefined, complete: Complete): Promise<void> {
    const part = await open(this.beside("part"), OPEN_FLAGS);
    const received = await this.download(part, content, complete).finally(() => part.close());
    if (received !== content) {
      await moveFile(this.beside("part"), this.beside("rejected"));
      throw new WrongContent(content, received, this.beside("rejected"), order);
    }
    const { salt } = this.note;
    await (salt ? replaceFile(this.beside("salt"), `${salt}\n`) : rm(this.beside("salt"), { force: true }));
    await moveFile(this.beside("part"), this.file);
    this.note = {};
  }

  private async download(part: FileHandle, content: string, complete: Complete): Promise<string> {
    const fill = async () => {
      await complete(part);
      await part.sync();
      return fingerprint(this.beside("part"), this.note.salt, this.chain);
    };
    const isResumed = this.note.content === content && (await part.stat()).size > 0;
    if (isResumed && (await fill()) === content) return content;
    // The earlier bytes may have been damaged here, which is not the seller's fault.
    await part.truncate(0);
    this.note = { content, grant: this.note.grant, use: this.note.use };
    return fill();
  }

  private async close(): Promise<void> {
    await this.noteFile.close();
    if (statSync(this.beside("part"), { throwIfNoEntry: false })?.size) return;
    await rm(this.beside("part"), { force: true });
    if (!this.note.use) await rm(this.beside("part.json"), { force: true });
  }
}
