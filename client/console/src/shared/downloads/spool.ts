// Where a file waits until it is checked: in the browser's private folder on disk, or in memory if there is none.

export interface Spool {
  write(piece: Uint8Array): Promise<void>;
  finish(): Promise<Blob>;
  discard(): Promise<void>;
}

/** The browser does not say when it has copied a file to Downloads, so the spool stays this long. */
const KEEP_MS = 10 * 60_000;

const folder = async () => (await navigator.storage.getDirectory()).getDirectoryHandle('downloads', { create: true });

/** Removes what earlier downloads left. The browser refuses to remove a file that is still being written. */
export async function sweep(): Promise<void> {
  const spools = await folder().catch(() => undefined);
  if (!spools) return;
  for await (const file of (spools as unknown as { values(): AsyncIterable<FileSystemFileHandle> }).values()) {
    const { lastModified = 0 } = (await file.getFile().catch(() => undefined)) ?? {};
    if (Date.now() - lastModified >= KEEP_MS) await spools.removeEntry(file.name).catch(() => undefined);
  }
}

async function onDisk(): Promise<Spool> {
  const [spools, name] = [await folder(), crypto.randomUUID()];
  const file = await spools.getFileHandle(name, { create: true });
  const stream = await file.createWritable();
  const remove = () => spools.removeEntry(name).catch(() => undefined);
  return {
    write: (piece) => stream.write(piece),
    async finish() {
      await stream.close();
      setTimeout(remove, KEEP_MS);
      return file.getFile();
    },
    discard: () => stream.abort().then(remove, remove),
  };
}

function inMemory(): Spool {
  const pieces: Blob[] = [];
  return {
    write: async (piece) => void pieces.push(new Blob([piece])),
    finish: async () => new Blob(pieces),
    discard: async () => void pieces.splice(0),
  };
}

export const openSpool = (): Promise<Spool> => onDisk().catch(inMemory);
