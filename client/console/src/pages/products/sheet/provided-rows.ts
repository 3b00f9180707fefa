// Gives the registered rows of a spreadsheet their files, and works out what is left to sign for each.
import type { api, wire } from '@sanquan/client';
import { errorText, get, t } from '../../../frame';
import { fileFingerprint } from '../../../frame/fingerprint';
import type { Answers } from '../../../shared/forms/form';
import { findingsOf, findingText, inspect, type Inspection } from '../../../shared/inspection/result';
import { inspectionOperation } from '../../../shared/inspection/signed';
import { entrustingValues, loadEntrustingTerms } from '../../../shared/provision/entrusting-terms';
import { checkLength, linesOf, provisionOperation, type ProvisionTerms } from '../../../shared/provision/provision';
import { sectorOf } from '../../../shared/records/franchises';
import { myId } from '../../../shared/records/records';
import { contentOperation } from '../../../shared/registration/registration';
import { hostOperations } from '../../../shared/selling/hosting';
import { wrongFileText, type Parcel } from '../../../shared/selling/upload';
import { isPlaceholder } from '../../../shared/sheets/cells';
import { folded, type Table } from '../../../shared/sheets/columns';
import { oneOf } from '../../../shared/sheets/values';
import type { Entry } from './entries';
import { hasDoubtfulNames } from '../../../shared/inspection/hidden-names';

/** The label in Chinese and in English, and then other headings. */
export const PROVISION_HEADINGS = {
  file: ['文件', 'File', '文件名', '文件名称', '数据文件', 'file name'],
  conditions: ['开放条件', 'Conditions', '申请条件'],
  offices: ['共享对象', 'Share with', 'shared with', '共享部门'],
  terms: ['使用条款', 'Terms of use', '许可协议', 'licence', 'license'],
  share: ['分成比例', 'Share', '分成'],
  minimum: ['最低价格', 'Minimum price', '最低售价'],
  term: ['授权期限', 'Term'],
};
type Column = keyof typeof PROVISION_HEADINGS;
const ENTRUSTING_COLUMNS = ['share', 'minimum', 'term'] as const;

export const columnsFor = (entrusts: boolean): Column[] =>
  entrusts ? ['file', ...ENTRUSTING_COLUMNS, 'terms'] : ['file', 'conditions', 'offices', 'terms'];

/** 共享 is sharing within government, so such a row must not reach the shop. */
export const readWay = oneOf([
  ['NON_PUBLIC', ['shared', 'share', '共享', '无条件共享', '有条件共享']],
  ['RESTRICTED_PUBLIC', ['application', 'on application', 'on-application', 'conditional']],
]);
/** Only the form that entrusts reads these words, because any other would offer such a row on application. */
export const readEntrustedWay = oneOf([['RESTRICTED_PUBLIC', ['entrusted', 'entrust', '授权运营']]]);
export const wayColumn = ({ headings }: Table) =>
  headings.findIndex((heading) => ['opening', 'way', '提供方式'].includes(folded(heading)));

interface NamedFiles {
  table: Table;
  columns: Record<Column, number>;
  files: File[];
}

export interface Supplies extends NamedFiles {
  findOffice(name: string): string | undefined;
  host?: string;
  hosted: string[];
  /** If the rows are entrusted: the terms for what they do not say. */
  usualTerms?: Answers;
}

export interface ProvidedRow {
  entry: Entry;
  way?: string;
  parcel?: Parcel;
  operations: wire.Operation[];
  mistake?: string;
  isStored?: boolean;
}

export function provisionColumns({ headings }: Table): Supplies['columns'] {
  const find = (names: string[]) =>
    names.map((name) => headings.map(folded).indexOf(folded(name))).find((at) => at >= 0) ?? -1;
  return Object.fromEntries(
    Object.entries(PROVISION_HEADINGS).map(([column, names]) => [column, find(names)]),
  ) as Supplies['columns'];
}

function refuse(zh: string, en: string): never {
  throw new Error(t(zh, en));
}

/** A browser tells a file's name, but not its folder. */
const baseName = (path = '') => (path.split(/[/\\]/).pop() ?? '').normalize('NFC');

/** SECURITY: a file under another row's name could be opened by mistake, so a name must be unambiguous. */
function findFile(name: string, { table, columns, files }: NamedFiles): File {
  if (!name) refuse('该行未填写文件名。', 'The row names no file.');
  if (table.rows.filter(({ cells }) => baseName(cells[columns.file]) === name).length > 1)
    refuse(
      `多行使用了文件名“${name}”，请改为不同的名称。`,
      `Several rows name a file “${name}”. Give each its own name.`,
    );
  const file =
    files.find((one) => baseName(one.name) === name) ??
    refuse(`所选文件中没有“${name}”。`, `“${name}” is not among the chosen files.`);
  return file.size ? file : refuse('文件为空。', 'This file is empty.');
}

async function loadTerms(
  { number, operation, asset = '' }: Entry,
  { table, columns, findOffice, usualTerms }: Supplies,
): Promise<ProvisionTerms> {
  const cells = table.rows.find((row) => row.number === number)?.cells ?? [];
  const cell = (column: Column) => (isPlaceholder(cells[columns[column]]) ? '' : (cells[columns[column]] ?? ''));
  const [stated, conditions] = [{ file: baseName(cell('file')), terms: cell('terms') }, linesOf(cell('conditions'))];
  const tooLong = [stated.terms, ...conditions].map(checkLength).find(Boolean);
  if (tooLong) throw new Error(tooLong);
  if (usualTerms) {
    const own = Object.fromEntries(ENTRUSTING_COLUMNS.filter(cell).map((column) => [column, cell(column)]));
    return {
      ...stated,
      way: 'entrusted',
      entrusting: await loadEntrustingTerms({ ...usualTerms, ...own }, sectorOf(asset)),
    };
  }
  const access = operation.register_asset?.dataset?.access;
  if (access === 'PUBLIC') return { ...stated, way: 'open' };
  if (access === 'RESTRICTED_PUBLIC') return { ...stated, way: 'application', conditions };
  if (cells.some((one) => /^不予?共享$/.test(one))) refuse('该数据不予共享。', 'The row says that it is not shared.');
  const offices = linesOf(cell('offices').replace(/[,;，；、]/g, '\n')).map(
    (name) => findOffice(name) || refuse(`无法确定“${name}”是哪个机构。`, `“${name}” does not name one organisation.`),
  );
  if (!offices.length)
    refuse('该数据不予开放，且未填写共享对象。', 'It is not public, and names no office to share with.');
  return { ...stated, way: 'shared', offices };
}

const examined = new WeakMap<File, { content: string; result: Inspection }>();

async function examine(file: File) {
  const found = examined.get(file) ?? { content: await fileFingerprint(file), result: await inspect(file) };
  examined.set(file, found);
  return found;
}

function requireNoIdentifiers(result: Inspection): void {
  const findings = findingsOf(result).map(findingText).join(t('', ' '));
  if (findings)
    refuse(
      `${findings}请删除这些内容，或单独提供该文件并作说明。`,
      `${findings} Remove them, or provide this file alone, so that you can explain them.`,
    );
}

/** An entry that is registered without its file can get one only after its certificate, so such a row waits. */
export async function attachFile(entry: Entry, named: NamedFiles): Promise<void> {
  // Personal data gets its file, and a salt, on its own page.
  if (entry.operation.register_asset?.source_class === 'PERSONAL_DATA') return;
  const name = named.table.rows.find(({ number }) => number === entry.number)?.cells[named.columns.file];
  try {
    const file = findFile(baseName(name), named);
    const { content, result } = await examine(file);
    requireNoIdentifiers(result);
    Object.assign(entry.operation.register_asset ?? {}, { content });
    const dataset = entry.operation.register_asset?.dataset;
    if (dataset?.media_type === 'application/octet-stream' && file.type) dataset.media_type = file.type;
  } catch (error) {
    entry.state = 'left-out';
    entry.notes.push({ zh: errorText(error), en: errorText(error) });
  }
}

async function planOrRefuse(entry: Entry, supplies: Supplies): Promise<ProvidedRow> {
  const { code, asset, provision } = await get<api.Asset>(`/v1/assets/${entry.asset}`);
  if (asset.source_class === 'PERSONAL_DATA' || asset.owners.some(({ organisation }) => organisation !== myId()))
    refuse(
      '个人数据和有其他所有权人的数据，须在其页面单独提供。',
      'Personal data, and data with other owners, is provided on its own page.',
    );
  const terms = await loadTerms(entry, supplies);
  const file = findFile(terms.file, supplies);
  const { content, result } = await examine(file);
  const parcel = { asset: code, content, file };
  const inspection = result.inspected
    ? [inspectionOperation(code, content, { ...result, layout: { hides_columns: hasDoubtfulNames(result) } }, {})]
    : [];
  if (!asset.content && !asset.certificate)
    refuse(
      '该条目登记时没有文件，请在确权发证后再次提交本表。',
      'This entry was registered without a file. Bring the table again once it is certified.',
    );
  if (asset.content && asset.content !== parcel.content) throw new Error(wrongFileText());
  if (provision && provision.way !== terms.way)
    refuse(
      '该数据已按其他方式提供，请在其页面变更。',
      'It is already provided in another way. Change that on its own page.',
    );
  const [before, now] = [provision, terms].map(
    (one) => one?.entrusting && JSON.stringify(entrustingValues(one.entrusting)),
  );
  const { host, hosted } = supplies;
  const operations = [
    ...(asset.content ? [] : [contentOperation(code, asset, parcel.content)]),
    ...(provision && before === now ? [] : [provisionOperation(code, terms)]),
    ...(provision ? [] : inspection),
    ...(host && !hosted.includes(code) ? hostOperations(code, host, { consents: true }) : []),
  ];
  return { entry, way: terms.way, parcel, operations };
}

/** What the ledger has already is left out, so the same table can be brought again. */
export const planRow = (entry: Entry, supplies: Supplies): Promise<ProvidedRow> =>
  planOrRefuse(entry, supplies).catch((error: unknown) => ({ entry, operations: [], mistake: errorText(error) }));
