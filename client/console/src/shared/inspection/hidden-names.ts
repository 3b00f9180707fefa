// Files, sheets and first rows may name people, so an inspection can be signed with numbers in place of their names.
import type { api } from '@sanquan/client';
import { hasUsualHeading } from '../scan/headings';
import {
  explanationOf,
  hasHeading,
  labelOf,
  NOTES_COLUMN,
  type Column,
  type Explanations,
  type Inspection,
} from './result';

/** The browser weighs no evidence. It asks unless each table has a usual heading, or one that only a program would write. */
export function hasDoubtfulNames({ columns }: Inspection): boolean {
  const named = columns.filter(hasHeading);
  const sure = new Set(
    named.filter(({ name }) => /^[a-z]+_[a-z_\d]+$/.test(name) || hasUsualHeading([name])).map(({ sheet }) => sheet),
  );
  return named.some(({ sheet }) => !sure.has(sheet));
}

/** Numbers what `layout` hides. The columns keep their order. */
export function withHiddenNames(result: Inspection, layout: Inspection['layout'] = {}): Inspection {
  const tables = [...new Set(result.columns.map(({ sheet }) => sheet).filter(Boolean))];
  const table = (name: string) => (layout.hides_tables && name ? `#${tables.indexOf(name) + 1}` : name);
  let place = 0;
  const columns = result.columns.map((column, at, all) => {
    place = at > 0 && all[at - 1].sheet === column.sheet ? place + 1 : 1;
    const name = layout.hides_columns && column.name !== NOTES_COLUMN ? `#${place}` : column.name;
    return { ...column, name, sheet: column.sheet && table(column.sheet) };
  });
  return { ...result, columns, sheets: result.sheets?.map(({ name, rows }) => ({ name: table(name), rows })) };
}

/** Moves each explanation to the column in the same place. */
export const movedExplanations = (all: Explanations, from: Column[], to: Column[]): Explanations =>
  Object.fromEntries(from.map((one, at) => [labelOf(to[at]), explanationOf(one, all)]).filter(([, reason]) => reason));

/** Gives hidden columns and their explanations the names that `file` has in the same places. */
export function withNamesOf(file: Inspection | undefined, signed: api.SignedInspection | undefined) {
  if (!file || !signed) return signed;
  const places = new Map(
    withHiddenNames(file, signed.result.layout).columns.map((one, at) => [labelOf(one), file.columns[at]]),
  );
  const columns = signed.result.columns.map((one) => {
    const { name, sheet } = places.get(labelOf(one)) ?? one;
    return { ...one, name, sheet };
  });
  return {
    ...signed,
    result: { ...signed.result, columns },
    explanations: movedExplanations(signed.explanations, signed.result.columns, columns),
  };
}

/** What a file is called on the ledger. That of personal data may be named after a person, also behind its dot. */
export const publicFileName = (name: string, sourceClass?: string) =>
  sourceClass === 'PERSONAL_DATA'
    ? `data${/\.([ct]sv|txt|jsonl?|xml|xlsx?|pdf|zip|gz|parquet)$/.exec(name)?.[0] ?? ''}`
    : name;
