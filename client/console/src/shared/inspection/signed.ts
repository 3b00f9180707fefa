// Inspections and promises of columns on the ledger, in the format of docs/reference/forms.md.
import type { api, wire } from '@sanquan/client';
import { get, hasRules5, t } from '../../frame';
import {
  expectedColumns,
  explanationOf,
  findingsOf,
  KINDS,
  NOTES_COLUMN,
  type Column,
  type Explanations,
  type Inspection,
} from './result';
import { movedExplanations, withHiddenNames } from './hidden-names';

const PIECE_BYTES_MAX = 512;
const PIECES_MAX = 28;

export const inspectionsIn = (holder: Pick<api.InspectionsAnswer, 'inspections' | 'inspections_v2'>) =>
  holder.inspections ?? holder.inspections_v2;

/** Without a `file`, it is about the one that a buyer would get now. Nothing can be signed before rules version 5. */
export const loadInspections = async (asset: string, file?: string) =>
  hasRules5()
    ? inspectionsIn(await get<api.InspectionsAnswer>(`/v1/assets/${encodeURIComponent(asset)}/inspections`, { file }))
    : undefined;

function packed({ name, type, empty, kinds, sheet = '', description = '' }: Column): unknown[] {
  const parts = [name, type, empty, kinds ? KINDS.map((kind) => kinds[kind]) : [], sheet, description];
  return parts.slice(0, 3 + [empty, kinds, sheet, description].findLastIndex(Boolean));
}

/** The ledger takes no invisible character in a value, and no space at either end. */
function detailValues(details: object): wire.Fact[] {
  const escaped = (letter: string) =>
    letter.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
  const [pieces, encoder] = [[''], new TextEncoder()];
  const room = PIECE_BYTES_MAX - 2 * escaped(' ').length;
  let bytes = 0;
  for (const letter of JSON.stringify(details).replace(/(?! )[\p{C}\p{Z}\p{DI}\u2800]/gu, escaped)) {
    const { length } = encoder.encode(letter);
    if (bytes + length > room) [pieces[pieces.length], bytes] = ['', 0];
    pieces[pieces.length - 1] += letter;
    bytes += length;
  }
  return pieces.map((piece) => ({ name: 'details', value: piece.replace(/^ | $/g, escaped) }));
}

function requireFit(values: wire.Fact[]): wire.Fact[] {
  if (values.length <= PIECES_MAX) return values;
  throw new Error(
    t('各列名称和说明过长，账本无法记录。', 'The columns and their explanations are too long for the ledger.'),
  );
}

/** A very wide file loses its last columns, and those with identifiers go last. */
function inspectionDetails(result: Inspection, explanations: Explanations): wire.Fact[] {
  const { version, bytes, skipped_files, repeated_rows, repeated_rows_estimated, columns, layout } = result;
  const form =
    layout?.hides_tables || layout?.hides_columns || columns.some(({ name }) => name === NOTES_COLUMN) ? 2 : undefined;
  const ranked = [...findingsOf(result), ...columns.filter(({ identifiers }) => !identifiers)];
  for (let most = columns.length; ; most = Math.floor(most * 0.9)) {
    const kept = new Set(ranked.slice(0, most));
    const values = detailValues({
      ...{ version, bytes, skipped_files, repeated_rows, repeated_rows_estimated, explanations, layout, form },
      sheets: result.sheets
        ?.filter(({ name }) => [...kept].some(({ sheet = '' }) => sheet === name))
        .map(({ name, rows }) => [name, rows]),
      omitted_columns: columns.length - most || undefined,
      columns: columns.filter((column) => kept.has(column)).map(packed),
    });
    if (values.length <= PIECES_MAX || most === 0) return requireFit(values);
  }
}

/** An `office` counts what the seller has explained, but does not sign those explanations as its own. */
export function inspectionOperation(
  asset: string,
  file: string,
  result: Inspection,
  explanations: Explanations,
  office?: { contradicts: boolean },
): wire.Operation {
  const { rows, identifiers, columns } = result;
  const unexplained = columns.reduce((sum, one) => sum + (explanationOf(one, explanations) ? 0 : one.identifiers), 0);
  const counts = Object.entries({ file, rows, identifiers, unexplained }).map(([name, value]) => ({
    name,
    value: String(value),
  }));
  const listed = withHiddenNames(result, result.layout);
  const values = [
    ...counts,
    ...inspectionDetails(listed, office ? {} : movedExplanations(explanations, columns, listed.columns)),
  ];
  return {
    make_statement: { form: 'data-inspection', subject: `asset/${asset}`, values, negative: office?.contradicts },
  };
}

export function promiseOperation(asset: string, columns: Column[], note?: string): wire.Operation {
  const promised = expectedColumns(columns).map(packed);
  const values = requireFit(detailValues({ note, columns: promised }));
  return { make_statement: { form: 'column-promise', subject: `asset/${asset}`, values } };
}
