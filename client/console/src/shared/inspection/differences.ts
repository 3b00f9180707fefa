// Whether a file is what somebody said about it, by the rules of client/inspect/differences.cc. Each difference is a sentence.
import { count, t } from '../../frame';
import { commonType } from '../scan/cell-type';
import {
  hasHeading,
  INSPECTOR_VERSION,
  labelOf,
  namesText,
  NOTES_COLUMN,
  notInspectedText,
  typeText,
  type Column,
  type Inspection,
} from './result';
import { withHiddenNames } from './hidden-names';

const SENTENCES_MAX = 12;

export const fitsType = (found: string, promised: string) =>
  promised === 'any' || commonType(found, promised) === promised;

/** The files of a packed folder, and the sheets of a workbook, are often named after their day. */
export const undatedLabel = ({ sheet = '', name }: Column) =>
  `${sheet.replace(/(19|20)\d\d([-_]?\d\d){1,2}/, '')}/${name}`;

function unequal(what: string, found: number, stated: number): string[] {
  const [is, said] = [count(found), count(stated)];
  return found === stated ? [] : [t(`${what}为 ${is}，而非 ${said}。`, `${what} is ${is}, not ${said}.`)];
}

function otherType([stated, found]: Column[]): string[] {
  const [name, is, said] = [namesText([stated]), typeText(found.type), typeText(stated.type)];
  return fitsType(found.type, stated.type)
    ? []
    : [t(`“${name}”列的类型为${is}，而非${said}。`, `The type of “${name}” is ${is}, not ${said}.`)];
}

function otherCounts([stated, found]: Column[]): string[] {
  const name = namesText([stated]);
  return [
    ...unequal(
      t(`“${name}”列的个人标识数`, `The number of identifiers in “${name}”`),
      found.identifiers,
      stated.identifiers,
    ),
    ...unequal(t(`“${name}”列的空值数`, `The number of empty cells in “${name}”`), found.empty, stated.empty),
  ];
}

const listed = (columns: Column[], say: (names: string) => string) => (columns.length ? [say(namesText(columns))] : []);
const lacks = (names: string) => t(`文件缺少以下列：${names}。`, `The file lacks these columns: ${names}.`);
const adds = (names: string) => t(`文件多出以下列：${names}。`, `The file has further columns: ${names}.`);
const noTable = ({ reason }: Inspection) =>
  reason === 'too_large' ? [] : [t('该文件无法作为表格读取。', 'The file cannot be read as a table.')];

function match(stated: Column[], counted: Column[], keyOf = labelOf) {
  const [wanted, present] = [new Set(stated.map(keyOf)), new Map(counted.map((column) => [keyOf(column), column]))];
  const pairs = stated.flatMap((column) => {
    const found = present.get(keyOf(column));
    return found ? [[column, found]] : [];
  });
  return {
    pairs,
    missing: stated.filter((one) => !present.has(keyOf(one))),
    added: counted.filter((one) => !wanted.has(keyOf(one))),
  };
}

export interface Stated {
  result: Pick<Inspection, 'version' | 'bytes' | 'rows' | 'repeated_rows' | 'columns' | 'layout'>;
  omitted_columns: number;
}

/** The browser only guesses, so it cannot count by a layout that departs from its guess. */
export const needsCommandLine = ({ result: { layout } }: Stated) => Boolean(layout?.new_reading || layout?.schema);

/** An office calls only those counts wrong that were made in its own way. */
export const provenDifferences = (stated: Stated, counted: Inspection) =>
  stated.result.version === counted.version ? differences(stated, counted) : [];

/** The signer names the version, so the size, the rows and the names are compared under any. */
export function differences({ result: stated, omitted_columns: omitted }: Stated, counted: Inspection): string[] {
  const isComparable = stated.version === INSPECTOR_VERSION;
  const size = unequal(t('字节数', 'The number of bytes'), counted.bytes, stated.bytes);
  if (needsCommandLine({ result: stated, omitted_columns: omitted }) && !counted.layout) return size;
  if (!counted.inspected) return noTable(counted);
  const { pairs, missing, added } = match(stated.columns, withHiddenNames(counted, stated.layout).columns);
  // A signer leaves out columns without identifiers first, so an omission cannot hide any.
  const hadRoom = stated.columns.length === 0 || stated.columns.some(({ identifiers }) => !identifiers);
  const repeated = !isComparable || counted.repeated_rows_estimated ? stated.repeated_rows : counted.repeated_rows;
  return [
    ...unequal(t('行数', 'The number of rows'), counted.rows, stated.rows),
    ...size,
    ...unequal(t('重复行数', 'The number of repeated rows'), repeated, stated.repeated_rows),
    ...listed(missing, lacks),
    ...listed(
      added.filter(({ identifiers }) => added.length > omitted || (identifiers && hadRoom)),
      adds,
    ),
    ...(added.length < omitted
      ? unequal(t('列数', 'The number of columns'), counted.columns.length, stated.columns.length + omitted)
      : []),
    ...(isComparable ? [...pairs.flatMap(otherCounts), ...pairs.flatMap(otherType)] : []),
  ].slice(0, SENTENCES_MAX);
}

/** A series may change its columns after its sample was made, so a `later` edition needs only one of them. */
export function sampleMisfit(sample: Inspection, file: Inspection, isLater = false): string[] {
  if (!sample.inspected || !file.inspected || !file.columns.some(hasHeading)) return [];
  const [shown, names] = [sample.columns.filter(hasHeading), new Set(file.columns.map(({ name }) => name))];
  const missing = shown.filter(({ name }) => !names.has(name));
  if (isLater && missing.length < shown.length) return [];
  return listed(missing, (all) =>
    t(`文件缺少样例中的以下列：${all}。`, `The file lacks these columns of the sample: ${all}.`),
  );
}

/** How an edition departs from the columns that were promised, or that the last one had. */
export function departures(expected: Column[], edition: Inspection, isWhole = true): string[] {
  if (!edition.inspected) return [notInspectedText(edition)];
  if (!edition.rows) return [t('该文件没有数据行。', 'The file has no rows.')];
  const columns = edition.columns.filter(({ name }) => name !== NOTES_COLUMN);
  // A promise is about columns, whatever files hold them.
  const tablesOf = (all: Column[]) => [...new Set(all.map((one) => undatedLabel({ ...one, name: '' })))].sort().join();
  const { pairs, missing, added } = match(
    expected,
    columns,
    tablesOf(expected) === tablesOf(columns) ? undatedLabel : ({ name }) => name,
  );
  return [...listed(missing, lacks), ...listed(isWhole ? added : [], adds), ...pairs.flatMap(otherType)].slice(
    0,
    SENTENCES_MAX,
  );
}

/** It breaks no promise, because the members of a JSON record have no order. */
export function otherOrder(expected: Column[], { columns }: Inspection): string[] {
  const isMoved =
    expected.length === columns.length && expected.some((one, at) => undatedLabel(one) !== undatedLabel(columns[at]));
  return isMoved ? [t('各列的顺序有变。', 'The columns have another order.')] : [];
}
