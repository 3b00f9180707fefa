// Reads the visible sheets of an .xls file ([MS-XLS]), as client/import/sheets/binary_workbook.cc does.
import { BiffRecords } from './biff-records';
import { NOT_CALCULATED, type Row } from './cells';
import { readCompoundStream } from './compound-file';
import { FORMAT_COST, Grid } from './grid';
import { numberFormat, shownNumber, shownText, type NumberFormat } from './number-format';

/** The types of records, named as in [MS-XLS] 2.3. */
const TYPE = {
  formula: 0x06,
  eof: 0x0a,
  header: 0x14,
  footer: 0x15,
  date1904: 0x22,
  filePass: 0x2f,
  codePage: 0x42,
  uncalced: 0x5e,
  boundSheet: 0x85,
  mulRk: 0xbd,
  rString: 0xd6,
  xf: 0xe0,
  mergeCells: 0xe5,
  sst: 0xfc,
  labelSst: 0xfd,
  number: 0x203,
  label: 0x204,
  boolErr: 0x205,
  string: 0x207,
  rk: 0x27e,
  format: 0x41e,
  bof: 0x809,
};
const CELL_TYPES = [
  TYPE.labelSst,
  TYPE.label,
  TYPE.rString,
  TYPE.number,
  TYPE.rk,
  TYPE.mulRk,
  TYPE.boolErr,
  TYPE.formula,
];
const [EXCEL_97, WORKSHEET, CALCULATE_ON_LOAD, NO_WORKSHEET, HIDDEN_SHEET] = [0x600, 0x10, 2, 0xff00, 3];
/** A page header that has only a code such as &P, for the page's number. */
const BARE_HEADER_BYTES_MAX = 7;
const ERRORS: Record<number, string> = {
  0: '#NULL!',
  7: '#DIV/0!',
  15: '#VALUE!',
  23: '#REF!',
  29: '#NAME?',
  36: '#NUM!',
};

function doubleOf(low: number, high: number): number {
  const bits = new DataView(new ArrayBuffer(8));
  bits.setUint32(0, high);
  bits.setUint32(4, low);
  return bits.getFloat64(0);
}

/** A number in 30 bits: whole or the top of a double, and perhaps in hundredths (2.5.217). */
const rkNumber = (bits: number) => (bits & 2 ? bits >> 2 : doubleOf(0, bits & ~3)) / (bits & 1 ? 100 : 1);

const truthOrError = (value: number, isError: boolean) =>
  isError ? (ERRORS[value] ?? '#N/A') : String(value !== 0).toUpperCase();

class BinaryWorkbook extends Grid {
  readonly strings: string[] = [];
  readonly formatCodes = new Map<number, string>();
  readonly formats = new Map<number, NumberFormat>();
  readonly formatIds: number[] = [];
  readonly wantedSheets: { offset: number; name: string }[] = [];
  readonly usedStrings = new Set<number>();
  hasPageHeaders = false;
  place = { row: 1, column: 0, style: 0 };
  awaitsCalculation = false;

  constructor(readonly records: BiffRecords) {
    super();
  }

  read(): { name: string; rows: Row[] }[] {
    const { records } = this;
    if (records.next() !== TYPE.bof) throw new Error('this is not a workbook');
    if (this.word() !== EXCEL_97) records.codePage = 0;
    const isOneSheet = this.word() === WORKSHEET;
    const rows = this.readSubstream();
    if (isOneSheet) return [{ name: '', rows }];
    const sheets = this.wantedSheets.splice(0).sort((one, other) => one.offset - other.offset);
    return sheets.map(({ offset, name }) => {
      let type = records.next();
      while (records.offset < offset) type = records.next();
      if (type !== TYPE.bof) throw new Error('a sheet is missing');
      return { name, rows: this.readSubstream() };
    });
  }

  /** A chart inside a sheet has a beginning, an end and numbers of its own. */
  readSubstream(): Row[] {
    this.awaitsCalculation = false;
    for (let depth = 1; depth > 0; ) {
      const type = this.records.next();
      depth += Number(type === TYPE.bof) - Number(type === TYPE.eof);
      if (depth !== 1) continue;
      if (CELL_TYPES.includes(type)) this.readCell(type);
      else this.readOther(type);
    }
    return this.take();
  }

  readOther(type: number): void {
    const { records } = this;
    const isOld = records.codePage !== undefined;
    if (type === TYPE.filePass) throw new Error('the workbook is encrypted');
    if (type === TYPE.codePage && isOld) records.codePage = this.word();
    if (type === TYPE.date1904) this.countsFrom1904 = this.word() !== 0;
    if (type === TYPE.header || type === TYPE.footer) this.hasPageHeaders ||= records.left > BARE_HEADER_BYTES_MAX;
    if (type === TYPE.uncalced) this.awaitsCalculation = true;
    if (type === TYPE.format) this.formatCodes.set(this.word(), records.text(isOld ? 1 : 2));
    if (type === TYPE.xf) this.formatIds.push(records.number(4) >>> 16);
    // This is the result of the formula before it.
    if (type === TYPE.string && !this.awaitsCalculation) this.putValue(records.text(2));
    if (type === TYPE.boundSheet) {
      const offset = records.number(4);
      if (!(this.word() & (NO_WORKSHEET | (this.withHidden ? 0 : HIDDEN_SHEET))))
        this.wantedSheets.push({ offset, name: records.text(1) });
    }
    if (type === TYPE.sst) {
      records.skip(4);
      for (let count = records.number(4); count > 0 && records.hasMore(); count--) this.strings.push(records.text(2));
    }
    if (type === TYPE.mergeCells)
      for (let count = this.word(); count > 0; count--)
        this.merges.push({ top: this.word() + 1, bottom: this.word() + 1, left: this.word(), right: this.word() });
  }

  readCell(type: number): void {
    const { records } = this;
    this.place = { row: this.word() + 1, column: this.word(), style: this.word() };
    if (type === TYPE.labelSst) {
      const index = records.number(4);
      this.usedStrings.add(index);
      this.putValue(this.strings[index]);
    }
    if (type === TYPE.label || type === TYPE.rString) this.putValue(records.text(2));
    if (type === TYPE.number) this.putValue(doubleOf(records.number(4), records.number(4)));
    if (type === TYPE.boolErr) this.putShown(truthOrError(records.number(1), records.number(1) !== 0));
    if (type === TYPE.formula) this.readFormula();
    if (type !== TYPE.rk && type !== TYPE.mulRk) return;
    for (; records.left >= 10; this.place.column++) {
      this.putValue(rkNumber(records.number(4)));
      this.place.style = this.word();
    }
    this.putValue(rkNumber(records.number(4)));
  }

  /** Libraries that cannot calculate store 0 as each result, and ask the next program to recalculate. */
  readFormula(): void {
    const [low, high] = [this.records.number(4), this.records.number(4)];
    const kind = low & 0xff; // It is a text, a truth value, an error or an empty text (2.5.133).
    if (this.awaitsCalculation || (!low && !high && this.word() & CALCULATE_ON_LOAD)) this.putShown(NOT_CALCULATED);
    else if (high >>> 16 !== 0xffff) this.putValue(doubleOf(low, high));
    else if (kind === 1 || kind === 2) this.putShown(truthOrError((low >>> 16) & 0xff, kind === 2));
  }

  putValue(value?: string | number): void {
    if (value === undefined) throw new Error('a shared string is missing');
    const id = this.formatIds[this.place.style] ?? 0;
    if (!this.formats.has(id)) this.spendText(FORMAT_COST);
    const format = this.formats.get(id) ?? numberFormat(id, this.formatCodes.get(id));
    this.formats.set(id, format);
    const stored = String(value).replaceAll('\0', '');
    const shown =
      typeof value === 'string' ? shownText(stored, format) : shownNumber(stored, format, this.countsFrom1904);
    this.putShown(this.textOf(shown, stored));
  }

  putShown(text: string): void {
    this.put(this.place.row, this.place.column, text);
  }

  word(): number {
    return this.records.number(2);
  }
}

/** Some portals export the bare stream, without its container. */
export function readBinaryWorkbook(
  bytes: Uint8Array,
  withHidden = false,
  onUnread?: (part: string) => void,
): { name: string; rows: Row[] }[] {
  const stream = bytes[0] === 0xd0 ? readCompoundStream(bytes, ['workbook', 'book']) : bytes;
  const book = Object.assign(new BinaryWorkbook(new BiffRecords(stream)), { withHidden });
  const sheets = book.read();
  if (book.hasPageHeaders) onUnread?.('#page-headers');
  if (book.strings.some((text, at) => text.trim() && !book.usedStrings.has(at))) onUnread?.('#deleted-cells');
  return sheets;
}
