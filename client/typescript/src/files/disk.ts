// Reading and writing local files, with stable codes for what fails.
import { createHash, randomUUID } from "node:crypto";
import { open, readFile, rename } from "node:fs/promises";
import { type Chain, contentHash } from "../crypto/digest.js";
import { SanquanError } from "../error.js";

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
    await rename(draft, path);
  });
}
