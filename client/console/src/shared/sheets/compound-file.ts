// The container of an .xls workbook ([MS-CFB]). The package `cfb` would follow a damaged file's circular chain until memory ends.

const LAST_SECTOR = 0xfffffffa;
const HEADER = { sectorShift: 30, directory: 48, miniTable: 60, moreTables: 68, tables: 76, bytes: 512 };
const ENTRY = { left: 68, right: 72, child: 76, start: 116, size: 120, bytes: 128 };
const [NAME_BYTES, MINI_SECTOR_BYTES, MINI_STREAM_BYTES] = [64, 64, 4096];

const damaged = () => new Error('the container is damaged');
const partOf = (bytes: Uint8Array, size: number, index: number) => bytes.subarray(index * size, (index + 1) * size);

function numberAt(bytes: Uint8Array, at: number): number {
  if (at + 4 > bytes.length) throw damaged();
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(at, true);
}

const sectorsListed = (bytes: Uint8Array) =>
  Array.from({ length: bytes.length >> 2 }, (_, index) => numberAt(bytes, 4 * index)).filter((id) => id <= LAST_SECTOR);

function chainFrom(start: number, next: (id: number) => number): number[] {
  const chain = new Set<number>();
  for (let id = start; id <= LAST_SECTOR; id = next(id)) {
    if (chain.has(id)) throw damaged();
    chain.add(id);
  }
  return [...chain];
}

/** No stream is longer than the space that holds it. */
function joined(space: Uint8Array, size: number, ids: number[]): Uint8Array {
  if (ids.some((id, index) => Math.max(id, index) * size >= space.length)) throw damaged();
  const stream = new Uint8Array(ids.length * size);
  ids.forEach((id, index) => stream.set(partOf(space, size, id), index * size));
  return stream;
}

const streamIn = (space: Uint8Array, size: number, table: Uint8Array, start: number) =>
  joined(
    space,
    size,
    chainFrom(start, (id) => numberAt(table, 4 * id)),
  );

/** The entries at the top, by their name in lower case. An embedded workbook lies deeper. */
function topEntries(directory: Uint8Array): Map<string, Uint8Array> {
  const [entries, ids] = [new Map<string, Uint8Array>(), new Set([numberAt(directory, ENTRY.child)])];
  for (const id of ids) {
    if (id > LAST_SECTOR) continue;
    const entry = partOf(directory, ENTRY.bytes, id);
    ids.add(numberAt(entry, ENTRY.left)).add(numberAt(entry, ENTRY.right));
    entries.set(new TextDecoder('utf-16le').decode(entry.subarray(0, NAME_BYTES)).split('\0')[0].toLowerCase(), entry);
  }
  return entries;
}

/** The stream with the first of these names that the file has. */
export function readCompoundStream(file: Uint8Array, names: string[]): Uint8Array {
  const size = file[HEADER.sectorShift] === 12 ? 4096 : 512;
  const space = file.subarray(size);
  const lists = chainFrom(numberAt(file, HEADER.moreTables), (id) => numberAt(space, (id + 1) * size - 4));
  const table = joined(space, size, [
    ...sectorsListed(file.subarray(HEADER.tables, HEADER.bytes)),
    ...lists.flatMap((id) => sectorsListed(partOf(space, size, id).subarray(0, -4))),
  ]);
  const streamAt = (holder: Uint8Array, at: number) => streamIn(space, size, table, numberAt(holder, at));
  const directory = streamAt(file, HEADER.directory);
  const entries = topEntries(directory);
  const entry = names.map((name) => entries.get(name)).find(Boolean);
  if (!entry) throw damaged();
  const length = numberAt(entry, ENTRY.size);
  if (length >= MINI_STREAM_BYTES) return streamAt(entry, ENTRY.start).subarray(0, length);
  const [miniSpace, miniTable] = [streamAt(directory, ENTRY.start), streamAt(file, HEADER.miniTable)];
  return streamIn(miniSpace, MINI_SECTOR_BYTES, miniTable, numberAt(entry, ENTRY.start)).subarray(0, length);
}
