// Reading and writing local files, with stable codes for what fails. What Windows does differently is handled here.
import { createHash, randomUUID } from "node:crypto";
import { chmod, open, readFile, rename } from "node:fs/promises";
import { basename } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { type Chain, contentHash } from "../crypto/digest.js";
import { check, SanquanError } from "../error.js";

const IS_WINDOWS = process.platform === "win32";
const BUSY_PAUSES_MS = [10, 50, 200, 700];
const NOT_FOR_WINDOWS = /[\p{Cc}<>:"|?*]|[. ]$|^(CON|PRN|AUX|NUL|(COM|LPT)[1-9]) *(\.|$)/iu;

export async function withFiles<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw cause instanceof Error && "syscall" in cause ? new SanquanError("IO", cause.message, { cause }) : cause;
  }
}

/**
 * What the ledger records of a file: the digest of the salt, if there is one, and the content. Both are hexadecimal.
 * It is SM3 for a `chain` of the SM suite, and otherwise SHA-256.
 */
export function fingerprint(file: string, salt = "", chain?: Chain): Promise<string> {
  return withFiles(async () => {
    const hash = createHash(contentHash(chain)).update(salt, "hex");
    const [content, buffer] = [await open(file), Buffer.allocUnsafe(1 << 20)];
    try {
      for (;;) {
        const { bytesRead } = await content.read(buffer, 0, buffer.length);
        if (bytesRead === 0) return hash.digest("hex");
        hash.update(buffer.subarray(0, bytesRead));
      }
    } finally {
      await content.close();
    }
  });
}

/** Empty if there is no such file. */
export function loadOptional(file: string): Promise<string> {
  return withFiles(() =>
    readFile(file, "utf8").catch((error) => (error.code === "ENOENT" ? "" : Promise.reject(error))),
  );
}

/** A crash leaves the old content or the new one. */
export function replaceFile(path: string, content: Uint8Array | string): Promise<void> {
  return withFiles(async () => {
    const draft = `${path}.${randomUUID()}.tmp`;
    const file = await open(draft, "wx");
    try {
      await file.writeFile(content);
      await file.sync();
    } finally {
      await file.close();
    }
    await moveFile(draft, path);
  });
}

/** Windows denies access to a file for as long as a virus scanner or an indexer has it open. */
async function patiently<T>(step: () => Promise<T>): Promise<T> {
  for (const ms of IS_WINDOWS ? BUSY_PAUSES_MS : []) {
    try {
      return await step();
    } catch (error) {
      if (!["EPERM", "EACCES", "EBUSY"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    }
    await pause(ms);
  }
  return step();
}

/** Replaces `to`. The caller must have closed both files. */
export function moveFile(from: string, to: string): Promise<void> {
  return patiently(() => rename(from, to));
}

async function flush(path: string, flags: string): Promise<void> {
  const handle = await patiently(() => open(path, flags));
  await handle.sync().finally(() => handle.close());
}

/** Windows flushes only what is open for writing, and the copy of a read-only file is read-only too. */
export async function flushCopy(file: string): Promise<void> {
  if (IS_WINDOWS) await chmod(file, 0o600);
  await flush(file, IS_WINDOWS ? "r+" : "r");
}

/** Windows cannot flush a folder. */
export async function flushFolder(folder: string): Promise<void> {
  if (!IS_WINDOWS) await flush(folder, "r");
}

/** Windows takes some names for a device or a hidden stream, so a download to them would be paid for and lost. */
export function checkFileName(path: string): void {
  const name = basename(path);
  check(
    !(IS_WINDOWS && NOT_FOR_WINDOWS.test(name)),
    "BAD_REQUEST",
    `Windows does not allow the file name "${name}"; choose another`,
  );
}
