// Splits CSV into rows and finds its separator, as csv_rows.cc and csv.cc in client/import/sheets do.
import { plainCell } from './cells';

const SAMPLE_BYTES = 1 << 16;

export class CsvRows {
  at = 0;

  constructor(
    private readonly text: string,
    private readonly separator: string,
  ) {}

  get hasMore(): boolean {
    return this.at < this.text.length;
  }

  /** Gives nothing, and stays at this row, if a quotation mark is not closed. */
  take(heedsQuotes = true): string[] | undefined {
    const { text, at: start } = this;
    const cells: string[] = [];
    do {
      let first = this.at;
      while (text[first] === ' ') first++;
      const cell = heedsQuotes && text[first] === '"' ? this.takeQuoted(first) : this.takeBare();
      if (cell === undefined) return void (this.at = start);
      cells.push(cell);
    } while (text[this.at++] === this.separator);
    if (text.startsWith('\r\n', this.at - 1)) this.at++;
    return cells;
  }

  private takeBare(): string {
    const [{ text, at: start }, separator] = [this, this.separator.charCodeAt(0)];
    for (; this.at < text.length; this.at++) {
      const unit = text.charCodeAt(this.at);
      if (unit === separator || unit === 10 || unit === 13) break;
    }
    return text.slice(start, this.at);
  }

  private takeQuoted(open: number): string | undefined {
    for (this.at = open; this.text[this.at] === '"'; ) {
      this.at = this.text.indexOf('"', this.at + 1) + 1;
      if (this.at === 0) return undefined;
    }
    const [quoted, rest] = [this.text.slice(open + 1, this.at - 1).replaceAll('""', '"'), this.takeBare()];
    // A stray quote that pairs with one in a later row would swallow the rows between them.
    return /[^ ]/.test(rest) && /[\r\n]/.test(quoted) ? undefined : quoted + rest;
  }
}

/** The score counts the separators in the largest block of equally wide rows. */
function fitOf(sample: string, separator: string) {
  const fit = { separator, score: 0, rows: 0, even: 0, split: 0 };
  const [scores, counts]: number[][] = [[], []];
  const rows = new CsvRows(sample, separator);
  for (let cells; rows.hasMore && (cells = rows.take()); fit.rows++) {
    const last = cells.findLastIndex((cell) => plainCell(cell));
    fit.split += Number(cells.length > 1);
    if (last < 1) continue;
    fit.score = Math.max(fit.score, (scores[last] = (scores[last] ?? 0) + last));
    fit.even = Math.max(fit.even, (counts[cells.length] = (counts[cells.length] ?? 0) + 1));
  }
  return fit;
}

export function separatorOf(text: string): string {
  if (text.startsWith('sep=') && text.length > 4) return text[4];
  const start = text.slice(
    0,
    new TextEncoder().encodeInto(text.slice(0, SAMPLE_BYTES), new Uint8Array(SAMPLE_BYTES)).read,
  );
  const sample = start.length < text.length ? start.replace(/[\r\n][^\r\n]*$/, '') : start;
  const fits = [fitOf('', ','), ...['\t', ';', ',', '|'].map((separator) => fitOf(sample, separator))];
  const [best, evenest] = (['score', 'even'] as const).map((key) => fits.reduce((a, b) => (b[key] > a[key] ? b : a)));
  // Decimal commas and lists in cells can outnumber the separators, but the header lacks them.
  return (evenest.even > best.split && evenest.rows <= best.rows ? evenest : best).separator;
}
