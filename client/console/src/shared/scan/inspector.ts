// Inspects a file, as client/inspect/scan/row_source.cc does. The bytes decide the format, never the name.
import { Gunzip, unzipSync } from 'fflate';
import { readBinaryWorkbook } from '../sheets/binary-workbook';
import type { Row } from '../sheets/cells';
import { CsvRows, separatorOf } from '../sheets/csv';
import { guessEncoding } from '../sheets/encoding';
import { isCutOff, outsideCells, readHtmlTables } from '../sheets/html-table';
import { readWorkbook } from '../sheets/workbook';
import { budget, Parts } from '../sheets/workbook-parts';
import { Counter, innerName, TABLES_MAX } from './counter';
import { WHOLE_FILE, type Inspection } from './inspection';
import { JsonTables } from './json-tables';
import { JsonTokens } from './json-tokens';
import { Layout } from './layout';

/** Of the file, and of all that it unpacks to. A larger one is searched for identifiers only in its head. */
const [BYTES_MAX, HEAD_BYTES] = [128 << 20, 8 << 20];
const [DEPTH_MAX, PACKED_PIECE_BYTES] = [3, 16 << 10];
const LITTER = /(^|\/)(\.DS_Store|Thumbs\.db|)$|^__MACOSX\/(.*\/)?\._[^/]*$/;
/** The parts of a workbook that hold no values, and those that describe it, with its author and links. */
const FORMAT_PARTS = /^xl\/((styles|calcChain)\.xml$|theme\/|printerSettings\/)/i;
const DESCRIBING_PARTS = /\.rels$|^(\[Content_Types]|docProps\/\w+|xl\/(workbook|metadata|tables\/\w+))\.xml$/i;
/** As in client/inspect/rows/formats.cc. */
const XLS_EXTRAS = ['\xb6\x01\x12\0', '_\0S\0X\0_\0D\0B\0', 'M\0B\0D\0'];

const decoded = (bytes: Uint8Array) => new TextDecoder(guessEncoding(bytes)).decode(bytes).replace(/^\ufeff+/, '');

/** Windows writes names in its own code page, which arrives here as Latin-1. */
const entryName = (name: string) =>
  /[\u0100-\uffff]/.test(name) ? name : decoded(Uint8Array.from(name, (one) => one.charCodeAt(0)));

/** One stray quotation mark must not hide the rows after it. In the last line, it shows a cut. */
function* csvLines(text: string): Generator<string[]> {
  const rows = new CsvRows(text.replace(/^sep=./, ''), separatorOf(text));
  while (rows.hasMore) {
    const cells = rows.take();
    yield cells ?? rows.take(false) ?? [];
    if (!cells && !rows.hasMore && !/[\r\n]$/.test(text)) throw new Error('the file is cut off');
  }
}

const isPage = (start: string) =>
  /^(<|MIME-Version:)/i.test(start) && /^<(table|div)|<(html|body|meta|style)/i.test(start) && /<table/i.test(start);
const isOtherFormat = (start: string) =>
  start.split(/[^\t-\r -\uffff]/).length > 3 || /^(<(?!.*>,)|(\/[/*]|```).*\r?\n[{[]|%PDF|\{\\rtf)/.test(start);

class FileTables {
  readonly counter = new Counter();
  private readonly spendBytes = budget(BYTES_MAX);
  private readonly spendFiles = budget(TABLES_MAX);

  async read(bytes: Uint8Array, name = '', depth = 0): Promise<void> {
    if (depth > DEPTH_MAX) throw new RangeError('the file is packed too often');
    const begins = (mark: string) => String.fromCharCode(...bytes.subarray(0, mark.length)) === mark;
    const before = this.counter.tables.length;
    if (begins('\x1f\x8b')) await this.readGzip(bytes, name, depth);
    else if (begins('PK\x03\x04')) await this.readZip(bytes, name, depth);
    else if (['\xd0\xcf\x11\xe0', '\x09\x08'].some(begins)) this.readXls(bytes, name);
    else this.readText(decoded(bytes), name);
    if (this.counter.tables.length === before) throw new Error('the file holds no table');
  }

  private readText(text: string, name: string): void {
    const start = text.slice(0, 1 << 16).trimStart();
    if (isPage(start)) return this.readPage(text, name);
    if (isOtherFormat(start.slice(0, 1024))) return;
    if (/^(\{\s*["}]|\[\s*([-{[\]"\d]|null))/.test(start))
      new JsonTables(new JsonTokens(text), this.counter, name).read();
    else new Layout(this.counter, name, true).read(csvLines(text));
  }

  private readPage(page: string, name: string): void {
    if (isCutOff(page)) return;
    this.addSheets([{ name: '', rows: readHtmlTables(page) }], name);
    this.counter.addText(outsideCells(page));
  }

  private readXls(bytes: Uint8Array, name: string): void {
    const noteUnread = (part: string) => this.counter.noteUnread(innerName(name, part));
    this.addSheets(readBinaryWorkbook(bytes, true, noteUnread), name);
    const text = new TextDecoder('latin1').decode(bytes);
    if (XLS_EXTRAS.some((mark) => text.includes(mark))) noteUnread('#comments-and-objects');
  }

  private readXlsx(bytes: Uint8Array, names: string[], outer: string): void {
    const parts = new Parts(bytes);
    this.addSheets(
      readWorkbook(bytes, true, parts, (rest) => this.counter.addText(rest)),
      outer,
    );
    for (const part of Object.values(unzipSync(bytes, { filter: ({ name }) => DESCRIBING_PARTS.test(name) })))
      this.counter.addText(decoded(part));
    for (const name of names.map((part) => part.replace(/\\/g, '/')))
      if (!parts.wasRead(name) && ![LITTER, FORMAT_PARTS, DESCRIBING_PARTS].some((known) => known.test(name)))
        this.counter.noteUnread(innerName(outer, entryName(name)));
  }

  private addSheets(sheets: { name: string; rows: Row[] }[], outer: string): void {
    for (const { name, rows } of sheets)
      new Layout(this.counter, innerName(outer, name)).read(rows.map(({ cells }) => cells));
  }

  private async readGzip(bytes: Uint8Array, name: string, depth: number): Promise<void> {
    const pieces: Uint8Array[] = [];
    const gunzip = new Gunzip((piece) => {
      this.spendBytes(piece.length);
      pieces.push(piece);
    });
    const readPieces = async (most?: number) =>
      this.read(new Uint8Array(await new Blob(pieces.splice(0)).slice(0, most).arrayBuffer()), name, depth + 1);
    try {
      for (let at = 0; at < bytes.length; )
        gunzip.push(bytes.subarray(at, (at += PACKED_PIECE_BYTES)), at >= bytes.length);
    } catch (error) {
      await readPieces(HEAD_BYTES).catch(() => undefined);
      throw error;
    }
    await readPieces();
  }

  private async readZip(bytes: Uint8Array, outer: string, depth: number): Promise<void> {
    const sizes = new Map<string, number>();
    unzipSync(bytes, {
      filter: ({ name, size, originalSize }) => (
        sizes.set(name, (sizes.get(name) ?? 0) + Math.max(size, originalSize)),
        false
      ),
    });
    if ([...sizes.keys()].some((name) => /^(\[Content_Types]|xl\/workbook)\.xml$/i.test(name))) {
      sizes.forEach((size) => this.spendBytes(size));
      return this.readXlsx(bytes, [...sizes.keys()], outer);
    }
    for (const [name, size] of sizes) {
      if (LITTER.test(name)) continue;
      this.spendFiles(1);
      this.spendBytes(size);
      try {
        await this.read(
          unzipSync(bytes, { filter: (entry) => entry.name === name })[name],
          innerName(outer, entryName(name)),
          depth + 1,
        );
      } catch (error) {
        // The command line has wider limits, so it would contradict a count without this file.
        if (error instanceof RangeError) throw error;
        this.counter.noteUnread(innerName(outer, entryName(name)));
      }
    }
  }
}

export async function inspectFile(file: Blob): Promise<Inspection> {
  const [tables, isWhole] = [new FileTables(), file.size <= BYTES_MAX];
  const bytes = new Uint8Array(await (isWhole ? file : file.slice(0, HEAD_BYTES)).arrayBuffer());
  const failure = await tables.read(bytes).then(
    () => undefined,
    (error) => (error instanceof RangeError ? 'too_large' : 'unreadable'),
  );
  if (failure || !isWhole) tables.counter.noteUnread(WHOLE_FILE);
  return tables.counter.finish(file.size, isWhole ? failure : 'too_large');
}
