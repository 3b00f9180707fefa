// Turns the rows of a table into registrations, and notes what it leaves out.
import { digest, toHex, type HashName, type Operation, type wire } from '@sanquan/client';
import type { Text } from '../../../frame';
import type { Receipt } from '../../../frame/signing/transact';
import { faultOf, isPlaceholder, isRoundedCode, type Row } from '../../../shared/sheets/cells';
import { listedColumns, type Columns, type FieldName, type Table } from '../../../shared/sheets/columns';
import { dateColumn } from '../../../shared/sheets/dates';
import { ownHeading } from '../../../shared/sheets/headings';
import { bilingual, readAccess, readLevel, readPeriod, readSourceClass } from '../../../shared/sheets/values';
import { filesOf, joinRepeats } from './files';

export interface Plan {
  columns: Columns;
  /** What an empty cell or a missing column means. */
  defaults: Partial<Record<FieldName, string>>;
  /** Organisations by publisher. */
  owners: Map<string, string>;
  catalogue: string;
  region: string;
  hash: HashName;
  /** Rules version 1 has no place for descriptions and distributions. */
  hasDetails: boolean;
  readSector(cell: string): string | undefined;
  /** Words for access that come before the usual ones. */
  readWay?(cell: string): string | undefined;
}

export interface Entry {
  number: number;
  title: string;
  owner?: string;
  state: 'unchecked' | 'ready' | 'registered' | 'known' | 'refused' | 'left-out';
  notes: (Text & { field?: FieldName })[];
  operation: Operation;
  /** The same registration under the other identifiers that earlier releases gave this row. */
  earlier: Operation[];
  result?: Receipt['results'][number];
  asset?: string;
}

const ROW_CHARACTERS_MAX = 40_000; // More than the rules take, and far less than a transaction holds.
// Without one of these cells, a row could become another dataset, or get another owner or other rights.
const DECISIVE = 'identifier title title_en publisher parent access licence sector level source_class'.split(' ');
// A declaration that is still open must not fall back to the default.
const DECLARATIONS = ['access', 'level', 'source_class'];
const FILES_MAX = 128;
const digestOf = (hash: HashName, written: string) => toHex(digest(hash, new TextEncoder().encode(written)));

const oneLine = (cell = '') => cell.replace(/\s+/g, ' ').normalize('NFC');
const pathOf = (cells: string[], { columns }: Pick<Plan, 'columns'>, ...fields: FieldName[]) =>
  fields.map((field) => oneLine(cells[columns[field]])).filter(Boolean);

/** The whole path, because two cities may each have a bureau of the same name. */
export const publisherOf = (cells: string[], plan: Plan) =>
  pathOf(cells, plan, 'parent', 'publisher')
    .filter((name) => !isPlaceholder(name))
    .join(' / ') ||
  plan.defaults.publisher ||
  '';

const identifierOf = (cells: string[], columns: Columns) =>
  columns.identifier < 0
    ? pathOf(cells, { columns }, 'parent', 'publisher', 'title').join('/')
    : oneLine(cells[columns.identifier]);

/** Rows that have no identifier, but the same publisher and title, are told apart by their addresses. */
function identifiersOf(rows: Row[], columns: Columns): string[] {
  const plain = rows.map(({ cells }) => identifierOf(cells, columns));
  if (columns.identifier >= 0) return plain;
  const addresses = rows.map(({ cells }) => cells[columns.page] || cells[columns.download] || '');
  const firstAddresses = new Map(plain.map((name, index) => [name, addresses[index]] as const).reverse());
  const shared = new Set(plain.filter((name, index) => firstAddresses.get(name) !== addresses[index]));
  return plain.map((name, index) =>
    shared.has(name) && addresses[index] ? `${name}#${digestOf('sha256', addresses[index]).slice(0, 12)}` : name,
  );
}

/** RFC 8785 for an object of strings. A JavaScript object would put numeric headings first. */
function canonical(headings: string[], cells: string[]): string {
  const record = new Map(headings.map((heading, index) => [heading, cells[index]] as const).filter(([, cell]) => cell));
  return `{${[...record.keys()]
    .sort()
    .map((heading) => `${JSON.stringify(heading)}:${JSON.stringify(record.get(heading))}`)
    .join(',')}}`;
}

type DateReader = ReturnType<typeof dateColumn>;

class RowReader {
  readonly notes: Entry['notes'] = [];
  readonly cells: string[];
  readonly files: wire.Distribution[];
  readonly faulty = new Set<FieldName>();
  isUsable = true;

  constructor(
    readonly row: Row,
    readonly plan: Plan,
    readonly identifier: string,
  ) {
    this.cells = [...row.cells];
    for (const [field, column] of Object.entries(plan.columns) as [FieldName, number][]) {
      const cell = row.cells[column];
      if (isPlaceholder(cell) && !DECLARATIONS.includes(field)) {
        this.notes.push({ field, zh: `“${cell}”按未填写处理。`, en: `“${cell}” is read as empty.` });
        this.cells[column] = '';
      }
      const fault = faultOf(row, column);
      if (!fault) continue;
      this.faulty.add(field);
      this.notes.push({ ...fault, field });
      this.cells[column] = '';
      if (DECISIVE.includes(field)) this.isUsable = false;
    }
    this.files = filesOf(this.line('format'), this.line('download'));
    if (isRoundedCode(identifier))
      this.notes.push({
        field: 'identifier',
        zh: `“${identifier}”疑似被表格软件舍入，登记后无法更改。请将此列设为文本格式后重新填写。`,
        en: `“${identifier}” looks rounded by a spreadsheet, and cannot be changed later. Format the column as text and enter it again.`,
      });
  }

  /** Takes the files of the later rows that repeat this dataset. */
  join(others: RowReader[]): void {
    if (others.length === 0) return;
    for (const other of others) {
      const license = other.line('licence') === this.line('licence') ? undefined : other.line('licence');
      this.files.push(...other.files.map((file) => ({ ...file, license })));
    }
    const numbers = others.map(({ row }) => row.number).join(', ');
    this.notes.push({ zh: `已并入第 ${numbers} 行的文件。`, en: `It also has the files of these rows: ${numbers}.` });
    if (this.files.splice(FILES_MAX).length)
      this.notes.push({ zh: `仅保留前 ${FILES_MAX} 个文件。`, en: `Only the first ${FILES_MAX} files are kept.` });
  }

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

  date(field: FieldName, read: DateReader): string | undefined {
    const date = read(this.row);
    if (typeof date !== 'object') return this.optional(field, () => date);
    this.notes.push({ ...date, field });
    return undefined;
  }

  /** A word that decides rights never falls back to the default, which might be the more open choice. */
  required(field: FieldName, read = (cell: string): string | undefined => cell): string | undefined {
    const cell = this.line(field);
    const value = read(cell);
    if (this.faulty.has(field)) return undefined;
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

function datasetOf(row: RowReader, headings: string[], dates: DateReader[]): wire.Dataset {
  const [title = '', publisher] = [row.required('title'), row.line('publisher')];
  return {
    catalogue: row.plan.catalogue,
    identifier: row.plan.columns.identifier < 0 ? row.identifier : row.required('identifier'),
    title: bilingual(title, row.line('title_en')),
    description: digestOf(row.plan.hash, canonical(headings, row.row.cells)),
    publisher,
    access: row.required(
      'access',
      (cell) => row.plan.readWay?.(cell) ?? readAccess(cell, ownHeading(headings[row.plan.columns.access] ?? '')),
    ) as wire.Dataset['access'],
    license: row.line('licence'),
    media_type: row.files.map(({ media_type }) => media_type).find(Boolean) ?? 'application/octet-stream',
    accrual_periodicity: row.optional('period', readPeriod),
    issued: row.date('issued', dates[0]),
    modified: row.date('modified', dates[1]),
    spatial: row.line('spatial'),
    landing_page: row.line('page'),
    keywords: row.list('keywords'),
  };
}

function detailsOf(row: RowReader): wire.DatasetDetails {
  const description = row.cells[row.plan.columns.description]?.replace(/\r\n?/g, '\n');
  return {
    description: description ? bilingual(description) : undefined,
    publisher_path: [row.line('parent'), row.line('publisher')].filter(Boolean),
    themes: row.list('theme'),
    distributions: row.files,
  };
}

export function entriesOf({ headings, rows }: Table, plan: Plan): Entry[] {
  const firstRows = new Map<string | undefined, number>();
  const isPadded = rows.every(({ cells }) => cells.length > headings.length);
  const dates = [dateColumn(rows, plan.columns.issued), dateColumn(rows, plan.columns.modified)];
  const identifiers = identifiersOf(rows, plan.columns);
  const isShifted = (cells: string[]) =>
    cells.length > headings.length && (!isPadded || cells.slice(headings.length).some(Boolean));
  const datasets = joinRepeats(
    rows.map((source, index) => new RowReader(source, plan, identifiers[index])),
    plan.columns,
    ({ cells, faulty }) => faulty.size === 0 && !isShifted(cells),
  );
  const claimed = new Set(['', ...datasets.map(([{ identifier }]) => identifier)]);
  const layouts = [plan.columns, listedColumns(headings)].filter(({ title }) => title >= 0);
  return datasets.map(([row, ...repeats]) => {
    const { number, cells } = row.row;
    row.join(repeats);
    const owner = plan.owners.get(publisherOf(cells, plan));
    const dataset = datasetOf(row, headings, dates);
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
    if (isShifted(cells))
      row.leaveOut('单元格比表头多，请检查是否多了逗号。', 'It has more cells than headings. Look for a stray comma.');
    if (written.length > ROW_CHARACTERS_MAX) row.leaveOut('内容过长，请精简。', 'It is too long. Shorten it.');
    if (written.includes('\ufffd'))
      row.notes.push({ zh: '含有乱码，请检查文字编码。', en: 'It has a broken character. Check the encoding.' });
    const operation = { register_asset: JSON.parse(written) };
    const earlier = layouts
      .map((columns) => identifierOf(row.row.earlier ?? cells, columns))
      .concat(repeats.map(({ identifier }) => identifier))
      .filter((identifier) => !claimed.has(identifier) && claimed.add(identifier))
      .map((identifier) => ({ register_asset: { ...operation.register_asset, dataset: { ...dataset, identifier } } }));
    return {
      number,
      title: row.line('title'),
      owner,
      state: row.isUsable ? 'unchecked' : 'left-out',
      notes: row.notes,
      operation,
      earlier,
    };
  });
}
