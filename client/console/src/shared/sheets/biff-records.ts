// The records of an .xls workbook's stream ([MS-XLS] 2.1.4), as in client/import/sheets/biff_records.cc. Damage throws an Error.

const HEAD_BYTES = 4;
const CONTINUE = 0x3c;
const [WIDE, PHONETIC, FORMATTED] = [1, 4, 8];
const CODE_PAGES: Record<number, string> = { 932: 'shift_jis', 936: 'gb18030', 949: 'euc-kr', 950: 'big5' };

function decoded(bytes: Uint8Array, codePage: number): string {
  if (codePage) return new TextDecoder(CODE_PAGES[codePage] ?? `windows-${codePage}`).decode(bytes);
  const text = new TextDecoder().decode(bytes);
  return text.includes('\ufffd') ? new TextDecoder('gb18030').decode(bytes) : text;
}

export class BiffRecords {
  /** Set only before Excel 97, whose texts are in Unicode. 0 means that the file does not say. */
  codePage?: number;
  offset = 0;
  #at = 0;
  #end = 0;

  constructor(readonly stream: Uint8Array) {}

  /** The bytes that remain of this record, without its continuations. */
  get left(): number {
    return this.#end - this.#at;
  }

  /** Goes to the next record, and returns its type. */
  next(): number {
    [this.offset, this.#at] = [this.#end, this.#end + HEAD_BYTES];
    this.#end = this.#at + this.#wordAt(this.offset + 2);
    if (this.#end > this.stream.length) throw new Error('the workbook is cut off');
    return this.#wordAt(this.offset);
  }

  hasMore(): boolean {
    while (!this.left && this.#wordAt(this.#end) === CONTINUE) this.next();
    return this.left > 0;
  }

  number(bytes: number): number {
    let value = 0;
    for (let index = 0; index < bytes; index++) {
      if (!this.hasMore()) throw new Error('a record is too short');
      value += this.stream[this.#at++] * 256 ** index;
    }
    return value;
  }

  skip(bytes: number): void {
    while (bytes-- > 0) this.number(1);
  }

  text(lengthBytes: number): string {
    const length = this.number(lengthBytes);
    if (this.codePage !== undefined) {
      const bytes = Uint8Array.from({ length }, () => this.number(1));
      return decoded(bytes, this.codePage);
    }
    let flags = length || this.hasMore() ? this.number(1) : 0;
    const appendixBytes = (flags & FORMATTED ? 4 * this.number(2) : 0) + (flags & PHONETIC ? this.number(4) : 0);
    let text = '';
    while (text.length < length) {
      if (!this.left) flags = this.number(1); // Each continuation says anew how wide its characters are.
      text += String.fromCharCode(this.number(flags & WIDE ? 2 : 1));
    }
    this.skip(appendixBytes);
    return text;
  }

  #wordAt(at: number): number {
    return this.stream[at] | (this.stream[at + 1] << 8);
  }
}
