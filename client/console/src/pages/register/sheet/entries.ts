// Turns the rows of a table into registrations, and notes what it leaves out.
import { digest, toHex, type Operation, type wire } from '@sanquan/client';
import type { Text } from '../../../frame';
import type { Receipt } from '../../../frame/signing/transact';
import type { Columns, FieldName, Table } from './columns';
import { bilingual, readAccess, readDate, readLevel, readMediaType, readPeriod, readSourceClass } from './values';

export interface Plan {
  columns: Columns;
  /** What an empty cell or a missing column means. */
  defaults: Partial<Record<FieldName, string>>;
  /** Organisations by publisher. */
  owners: Map<string, string>;
  catalogue: string;
  region: string;
  /** Rules version 1 has no place for descriptions and distributions. */
  hasDetails: boolean;
  readSector(cell: string): string | undefined;
}

export interface Entry {
  number: number;
  title: string;
  owner?: string;
  state: 'unchecked' | 'ready' | 'registered' | 'known' | 'refused' | 'left-out';
  notes: (Text & { field?: FieldName })[];
  operation: Operation;
  result?: Receipt['results'][number];
  asset?: string;
}

const ROW_CHARACTERS_MAX = 40_000; // More than the rules take, and far less than a transaction holds.
const sha256 = (written: string) => toHex(digest('sha256', new TextEncoder().encode(written)));

const oneLine = (cell = '') => cell.replace(/\s+/g, ' ').normalize('NFC');
const pathOf = (cells: string[], { columns }: Plan, ...fields: FieldName[]) =>
  fields.map((field) => oneLine(cells[columns[field]])).filter(Boolean);

/** The whole path, because two cities may each have a bureau of the same name. */
export const publisherOf = (cells: string[], plan: Plan) =>
  pathOf(cells, plan, 'parent', 'publisher').join(' / ') || plan.defaults.publisher || '';

/** RFC 8785 for an object of strings. A JavaScript object would put numeric headings first. */
function canonical(headings: string[], cells: string[]): string {
  const record = new Map(headings.map((heading, index) => [heading, cells[index]] as const).filter(([, cell]) => cell));
  return `{${[...record.keys()]
    .sort()
    .map((heading) => `${JSON.stringify(heading)}:${JSON.stringify(record.get(heading))}`)
    .join(',')}}`;
}

class RowReader {
  readonly notes: Entry['notes'] = [];
  isUsable = true;

  constructor(
    readonly cells: string[],
    readonly plan: Plan,
  ) {}

  line(field: FieldName): string {
    return oneLine(this.cells[this.plan.columns[field]]) || this.plan.defaults[field] || '';
  }

  list(field: FieldName): string[] {
    return [
      ...new Set(
        this.line(field)
          .split(/ ?[,;，；、|] ?/)
          .filter(Boolean),
      ),
    ];
  }

  leaveOut(zh: string, en: string, field?: FieldName): void {
    this.isUsable = false;
    this.notes.push({ zh, en, field });
  }

  optional(field: FieldName, read: (cell: string) => string | undefined): string | undefined {
    const cell = this.line(field);
    const value = read(cell);
    if (cell && value === undefined)
      this.notes.push({
        field,
        zh: `无法识别“${cell}”，此项留空。`,
        en: `“${cell}” is not understood, so the field stays empty.`,
      });
    return value;
  }

  /** A word that decides rights never falls back to the default, which might be the more open choice. */
  required(field: FieldName, read = (cell: string): string | undefined => cell): string | undefined {
    const cell = this.line(field);
    const value = read(cell);
    if (!cell)
      this.leaveOut('未填写。请补全表格，或调整第 1 步。', 'It is missing. Fill it in, or change step 1.', field);
    else if (!value)
      this.leaveOut(
        `无法识别“${cell}”，请改用上方列出的选项。`,
        `“${cell}” is not understood. Use one of the choices above.`,
        field,
      );
    return value;
  }
}

function datasetOf(row: RowReader, headings: string[]): wire.Dataset {
  const [title = '', publisher] = [row.required('title'), row.line('publisher')];
  return {
    catalogue: row.plan.catalogue,
    identifier:
      row.plan.columns.identifier < 0
        ? pathOf(row.cells, row.plan, 'parent', 'publisher', 'title').join('/')
        : row.required('identifier'),
    title: bilingual(title, row.line('title_en')),
    description: sha256(canonical(headings, row.cells)),
    publisher,
    access: row.required('access', (cell) =>
      readAccess(cell, headings[row.plan.columns.access]),
    ) as wire.Dataset['access'],
    license: row.line('licence'),
    media_type: readMediaType(row.line('format')) ?? 'application/octet-stream',
    accrual_periodicity: row.optional('period', readPeriod),
    issued: row.optional('issued', readDate),
    modified: row.optional('modified', readDate),
    spatial: row.line('spatial'),
    landing_page: row.line('page'),
    keywords: row.list('keywords'),
  };
}

function detailsOf(row: RowReader): wire.DatasetDetails {
  const [download_url, format] = [row.line('download'), row.line('format')];
  const description = row.cells[row.plan.columns.description]?.replace(/\r\n?/g, '\n');
  return {
    description: description ? bilingual(description) : undefined,
    publisher_path: [row.line('parent'), row.line('publisher')].filter(Boolean),
    themes: row.list('theme'),
    distributions: download_url || format ? [{ download_url, format, media_type: readMediaType(format) }] : [],
  };
}

export function entriesOf({ headings, rows }: Table, plan: Plan): Entry[] {
  const firstRows = new Map<string | undefined, number>();
  const isPadded = rows.every(({ cells }) => cells.length > headings.length);
  return rows.map(({ number, cells }) => {
    const row = new RowReader(cells, plan);
    const owner = plan.owners.get(publisherOf(cells, plan));
    const dataset = datasetOf(row, headings);
    const written = JSON.stringify({
      dataset,
      details: plan.hasDetails ? detailsOf(row) : undefined,
      owners: [{ organisation: owner, basis_points: 10_000 }],
      responsible_officer: owner,
      region: plan.region,
      sector: row.required('sector', plan.readSector),
      level: row.required('level', readLevel),
      source_class:
        row.line('source_class') || !plan.hasDetails ? row.required('source_class', readSourceClass) : undefined,
    });
    const first = firstRows.get(dataset.identifier);
    if (first && dataset.identifier) row.leaveOut(`与第 ${first} 行重复。`, `It repeats row ${first}.`, 'identifier');
    else firstRows.set(dataset.identifier, number);
    if (!owner) row.leaveOut('请在上方指定所有权人。', 'Choose its owner above.');
    if (cells.length > headings.length && (!isPadded || cells.slice(headings.length).some(Boolean)))
      row.leaveOut('单元格比表头多，请检查是否多了逗号。', 'It has more cells than headings. Look for a stray comma.');
    if (written.length > ROW_CHARACTERS_MAX) row.leaveOut('内容过长，请精简。', 'It is too long. Shorten it.');
    if (written.includes('\ufffd'))
      row.notes.push({ zh: '含有乱码，请检查文字编码。', en: 'It has a broken character. Check the encoding.' });
    const operation = { register_asset: JSON.parse(written) };
    return {
      number,
      title: row.line('title'),
      owner,
      state: row.isUsable ? 'unchecked' : 'left-out',
      notes: row.notes,
      operation,
    };
  });
}
