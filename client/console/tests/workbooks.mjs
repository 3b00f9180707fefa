// Writes small .xlsx and .xls files for the tests.
import CFB from 'cfb';
import { strToU8, zipSync } from 'fflate';

const escaped = (text) => text.replace(/[&<"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
const link = (type, target) => `<Relationship Id="${type}" Type="http://example.org/${type}" Target="${target}"/>`;

/**
 * A cell is a text, a number, or { value, format, xml, type }, where `format` is a code or the id of a built-in one.
 * `settings` goes into the workbook's part, and `rename` changes the names in the archive, but not the links to them.
 */
export function workbook(rows, { merges = [], settings = '', folder = 'xl', rename = (name) => name } = {}) {
  const [strings, formats] = [[], [0]];
  function cellXml(cell, address) {
    const { value, format = 0, xml, type } = typeof cell === 'object' ? cell : { value: cell };
    const start = `<c r="${address}" s="${formats.push(format) - 1}"`;
    if (xml) return `${start}${type ? ` t="${type}"` : ''}>${xml}</c>`;
    if (typeof value === 'number') return `${start}><v>${value}</v></c>`;
    return value ? `${start} t="s"><v>${strings.push(`<si><t>${escaped(value)}</t></si>`) - 1}</v></c>` : `${start}/>`;
  }
  const data = rows.map(
    (row, index) =>
      `<row r="${index + 1}">${row.map((cell, column) => cellXml(cell, String.fromCharCode(65 + column) + (index + 1))).join('')}</row>`,
  );
  const ids = formats.map((format, index) => (typeof format === 'number' ? format : 164 + index));
  const codes = formats.map((format, index) =>
    typeof format === 'number' ? '' : `<numFmt numFmtId="${ids[index]}" formatCode="${escaped(format)}"/>`,
  );
  const ranges = merges.map((range) => `<mergeCell ref="${range}"/>`);
  const parts = {
    '_rels/.rels': `<Relationships>${link('officeDocument', `${folder}/workbook.xml`)}</Relationships>`,
    [`${folder}/workbook.xml`]: `<workbook xmlns:r="r">${settings}<sheets><sheet name="List" r:id="worksheet"/></sheets></workbook>`,
    [`${folder}/_rels/workbook.xml.rels`]: `<Relationships>${link('worksheet', '../sheets/sheet%201.xml')}${link('styles', `/${folder}/styles.xml`)}${link('sharedStrings', 'sharedStrings.xml')}</Relationships>`,
    [`${folder}/sharedStrings.xml`]: `<sst>${strings.join('')}</sst>`,
    [`${folder}/styles.xml`]: `<styleSheet><numFmts>${codes.join('')}</numFmts><cellXfs>${ids.map((id) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs></styleSheet>`,
    'sheets/sheet 1.xml': `<worksheet><sheetData>${data.join('')}</sheetData><mergeCells>${ranges.join('')}</mergeCells></worksheet>`,
  };
  return Buffer.from(
    zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [rename(name), strToU8(xml)]))),
  );
}

const words = (...values) => Buffer.from(Uint16Array.from(values).buffer);
const wide = (text) => [words(text.length), Buffer.of(1), Buffer.from(text, 'utf16le')];
const record = (type, ...parts) => Buffer.concat([words(type, Buffer.concat(parts).length), ...parts]);

/** As Excel 97 saves it. A cell is a text or { value, format }, and a merge is [top, bottom, left, right] from 0. */
export function binaryWorkbook(rows, merge, { deleted = [], header = '&P' } = {}) {
  const [strings, formats] = [[...deleted], ['General']];
  const cells = rows.flatMap((row, index) =>
    row.map((cell, column) =>
      cell.format
        ? record(
            0x203,
            words(index, column, formats.push(cell.format) - 1),
            Buffer.from(Float64Array.of(cell.value).buffer),
          )
        : record(0xfd, words(index, column, 0, strings.push(cell) - 1, 0)),
    ),
  );
  const globals = (sheetOffset) =>
    Buffer.concat([
      record(0x809, words(0x600, 5)),
      ...formats.map((format, index) => record(0x41e, words(164 + index), ...wide(format))),
      ...formats.map((_, index) => record(0xe0, words(0, 164 + index))),
      record(0x85, words(sheetOffset, 0, 0, 4), Buffer.from('List')),
      record(0xfc, words(0, 0, strings.length, 0)),
      ...strings.map((text) => record(0x3c, ...wide(text))),
      record(0x0a),
    ]);
  const sheet = [
    record(0x809, words(0x600, 0x10)),
    record(0x14, ...wide(header)),
    ...cells,
    record(0xe5, words(1, ...merge)),
    record(0x0a),
  ];
  const container = CFB.utils.cfb_new();
  CFB.utils.cfb_add(container, 'Workbook', Buffer.concat([globals(globals(0).length), ...sheet]));
  return CFB.write(container, { type: 'buffer' });
}
