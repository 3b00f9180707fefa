// Goal: the browser inspects a file as the command line does, so that neither calls the other's signed count a lie.
// Method: its reader gets the inputs of the C++ tests. Then both read the importers' layouts, JSON and archives.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { unzipSync, zipSync } from 'fflate';
import { openModules } from './modules.mjs';
import { CASES, savedAgain } from './reading-cases.mjs';
import { binaryWorkbook } from './workbooks.mjs';

const VECTORS = JSON.parse(readFileSync(new URL('../../../tests/vectors/inspections.json', import.meta.url)));
const SHOPS = Buffer.from('shop,phone,kg\nDali,13912966274,1.5\nLijiang,,2\nLijiang,,2\n');
const modules = await openModules(
  'export const t = (_, english) => english, count = String, visible = String, hasRules5 = () => true, get = async () => globalThis.answer, getAll = async () => globalThis.statements;',
);
after(modules.close);
const [{ inspectFile }, { inspectionOperation }] = await Promise.all(
  ['shared/scan/inspector', 'shared/inspection/signed'].map(modules.load),
);
const inspect = (bytes) => inspectFile(new Blob([bytes]));

/** What `found` has in the places that `expected` names. */
function partOf(found, expected) {
  if (!found || typeof expected !== 'object') return found;
  if (Array.isArray(found)) return found.map((item, at) => partOf(item, expected[at]));
  return Object.fromEntries(Object.keys(expected).map((key) => [key, partOf(found[key], expected[key])]));
}

for (const { name, text, base64, expect } of VECTORS)
  test(name, async () =>
    assert.deepEqual(partOf(await inspect(text ?? Buffer.from(base64, 'base64')), expect), expect),
  );

function workbookWith(part, end, xml) {
  const parts = unzipSync(CASES['merged cells'].file);
  return zipSync({
    ...parts,
    [part]: Buffer.from(
      Buffer.from(parts[part])
        .toString()
        .replace(end, xml + end),
    ),
  });
}

const BESIDE_CELLS = {
  'a page header': workbookWith(
    'sheets/sheet 1.xml',
    '</worksheet>',
    '<headerFooter><oddHeader>&amp;CCall 13912966274</oddHeader></headerFooter>',
  ),
  'a deleted cell': workbookWith('xl/sharedStrings.xml', '</sst>', '<si><t>650102197202243774</t></si>'),
  'text around a table': '<html><p>Call 13912966274</p><table><tr><th>shop<th>kg<tr><td>Dali<td>1</table></html>',
};

test('it searches the text beside the cells, or names it', async () => {
  for (const [name, bytes] of Object.entries(BESIDE_CELLS)) assert.equal((await inspect(bytes)).identifiers, 1, name);
  const old = binaryWorkbook([['shop'], ['Dali']], [0, 0, 0, 0], { deleted: ['Lijiang'], header: 'Our shops' });
  assert.deepEqual((await inspect(old)).unread_parts, ['#page-headers', '#deleted-cells']);
});

const FILES = {
  ...BESIDE_CELLS,
  ...Object.fromEntries(VECTORS.filter(({ name }) => name.includes('JSON')).map(({ name, text }) => [name, text])),
  ...Object.fromEntries(Object.entries(CASES).map(([name, { file }]) => [name, file])),
  ...Object.fromEntries(Array.from({ length: 10 }, (_, seed) => [`layout ${seed}`, savedAgain(seed).file])),
  indented: ',shop,kg\n,Dali,1\n,Lijiang,2\n',
  'a title above one column': '会员清单\n手机号\n13912966274\n13903411852\n',
  'one line': 'Call 13912966274',
  gzip: gzipSync(SHOPS),
  archive: zipSync({ '门店.csv': SHOPS, 'b.gz': gzipSync(SHOPS), 'c.pdf': Buffer.from('%PDF'), '.DS_Store': SHOPS }),
  envelope: '{"tel":"13912966274","data":[{"id":650102197202243774,"at":{"2":null,"1":[1,{"a":2}]}},{"new":true}]}',
  'JSON Lines': '{"a":1}\n{"b":"\\u4e2d"}\n{"a":1}\n',
  'JSON columns': '{"day":["2026-01-01","2026-01-02"],"mm":[1,NaN]}',
  'JSON rows': '{"columns":["shop","kg"],"data":[["Dali",1],["Lijiang",2]]}',
  'JSON by key': '{"Wang":{"age":3},"Li":{"age":4}}',
  'cut JSON': '[{"phone":"13912966274"},{"phone":"139',
};

test('the command line finds the same', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sanquan-scan-'));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, bytes] of Object.entries(FILES))
    await context.test(name, async () => {
      writeFileSync(join(folder, 'file'), bytes);
      const { stdout } = spawnSync(join(process.env.SANQUAN_BIN, 'sanquan'), [
        '--json',
        'inspect',
        join(folder, 'file'),
      ]);
      const theirs = JSON.parse(stdout);
      // Only the command line searches a file without tables, so the browser names more of it as unread.
      const apart = { detail: '', layout: {}, ...(!theirs.inspected && { skipped_files: 0, unread_parts: [] }) };
      assert.deepEqual({ ...(await inspect(bytes)), ...apart }, { ...theirs, ...apart });
    });
});

test('it names the parts that it has not read', async () => {
  const [part, xml] = ['xl/pivotCache/pivotCacheRecords1.xml', Buffer.from('<r><s v="Dali"/></r>')];
  const workbook = zipSync({ ...unzipSync(CASES['merged cells'].file), [part]: xml });
  const { unread_parts } = await inspect(zipSync({ 'a.xlsx': workbook, 'b.xml': xml, '13912966274.xml': xml }));
  assert.deepEqual(unread_parts, [`a.xlsx/${part}`, 'b.xml', '#3']);
});

test('a very wide file fits a statement, and keeps its column of identifiers', async () => {
  const names = Array.from({ length: 900 }, (_, at) => `雨 量\u200e${at} mm`);
  const result = await inspect(`${names},phone\n${names.map(() => 7)},13912966274\n`);
  const { values } = inspectionOperation('A', 'ab', result, { phone: 'hotline' }).make_statement;
  assert(values.length <= 32);
  for (const { value } of values) assert(Buffer.byteLength(value) <= 512 && !/^ | $|\u200e/.test(value), value);
  const { columns, omitted_columns } = JSON.parse(
    values
      .slice(4)
      .map(({ value }) => value)
      .join(''),
  );
  assert.deepEqual([columns[0][0], columns.at(-1)], [names[0], ['phone', 'string', 0, [0, 1, 0, 0]]]);
  assert.equal(columns.length + omitted_columns, 901);
});

test('a buyer holds the seller to what was signed at the order, under any version', async () => {
  const [{ loadOrderedInspection }, { differences }] = await Promise.all(
    ['shared/inspection/ordered', 'shared/inspection/differences'].map(modules.load),
  );
  const result = await inspect(SHOPS);
  async function found(claim, seller) {
    const terms = inspectionOperation('A', 'ab', { ...result, ...claim }, {}).make_statement;
    globalThis.statements = [{ statement: { key: 'ab', signer: 'S', made_ms: '1', ended_ms: '9', terms } }];
    return differences(await loadOrderedInspection('A', { file: 'ab', seller }, 5), result);
  }
  for (const now of [undefined, { made_ms: '9', result, omitted_columns: 0 }]) {
    assert.deepEqual(await found({}, now), []);
    assert.deepEqual(await found({ rows: 50, repeated_rows: 0, version: 99 }, now), [
      'The number of rows is 3, not 50.',
    ]);
  }
});

test('a personal series keeps its identifiers, and gains none', async () => {
  globalThis.Worker = class {
    postMessage = async (file) => this.onmessage({ data: await inspectFile(file) });
    terminate() {}
  };
  globalThis.answer = { inspections: { latest: { result: await inspect(SHOPS), explanations: {} } } };
  const { loadEditionCheck } = await modules.load('shared/editions/edition-check');
  async function publish(row, desensitised = false) {
    const check = await loadEditionCheck({ code: 'A', asset: { source_class: 'PERSONAL_DATA', desensitised } }, true);
    check.chosen.attach({}).chosen(new Blob([`shop,phone,kg\n${row},1\n`]), {});
    await check.requirePassed({});
  }
  await publish('Dali,13903411852');
  await assert.rejects(publish('li@example.org,13903411852'), /“shop” holds 1/);
  await assert.rejects(publish('Dali,650102197202243774'), /“phone” holds 1/);
  await assert.rejects(publish('Dali,13903411852', true), /“phone” holds 1/);
});

test('a file past the limit is not inspected, but its head is searched', async () => {
  const megabyte = new Blob([`Dali,,${'x'.repeat(1 << 20)}\n`]);
  const { inspected, reason, identifiers } = await inspectFile(new Blob([SHOPS, ...Array(128).fill(megabyte)]));
  assert.deepEqual([inspected, reason, identifiers], [false, 'too_large', 1]);
});
