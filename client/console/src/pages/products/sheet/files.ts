// The files of a dataset, from one row or from rows that repeat it, as in client/import/catalogues/repeated_rows.cc.
import type { wire } from '@sanquan/client';
import { isPlaceholder } from '../../../shared/sheets/cells';
import type { Columns, FieldName } from '../../../shared/sheets/columns';
import { describedMediaType, listedFormats } from '../../../shared/sheets/values';

export const filesOf = (formats: string, download_url: string): wire.Distribution[] =>
  listedFormats(formats)
    .filter((format) => download_url || format)
    .map((format) => ({ download_url, format, media_type: describedMediaType(format) }));

/** Equal for rows that describe one dataset. The address of a closed file must not appear in an open dataset. */
function datasetKey(cells: string[], columns: Columns): string {
  const name = cells[columns.identifier < 0 ? columns.page : columns.identifier] ?? '';
  const fields: FieldName[] = ['parent', 'publisher', 'title', 'access', 'level', 'source_class'];
  if (!name || isPlaceholder(name)) fields.push('description', 'spatial');
  return JSON.stringify([name, ...fields.map((field) => cells[columns[field]] ?? '')]);
}

/** Groups the rows by dataset. A mere copy of the first row stays alone, as does a row that is not sound. */
export function joinRepeats<Row extends { cells: string[]; identifier: string; files: wire.Distribution[] }>(
  rows: Row[],
  columns: Columns,
  isSound: (row: Row) => boolean,
): Row[][] {
  const [groups, byKey, seen] = [new Array<Row[]>(), new Map<string, Row[]>(), new Set<string>()];
  for (const row of rows) {
    const key = isSound(row) ? datasetKey(row.cells, columns) : '';
    const files = row.files.filter(({ download_url, media_type, format }) => {
      const name = `${key}${download_url}\n${media_type ?? format}`;
      return !seen.has(name) && seen.add(name);
    });
    const group = byKey.get(key);
    if (group && (files.length || row.identifier !== group[0].identifier)) group.push(Object.assign(row, { files }));
    else groups.push([row]);
    if (key && !group) byKey.set(key, groups[groups.length - 1]);
  }
  return groups;
}
