// Goal: the console and `sanquan` read a spreadsheet as its author saw it, and in the same way however it was saved.
// Method: both get the files of reading-cases.mjs. The console's modules run without a browser, and nothing needs a network.
import assert from 'node:assert/strict';
import { File } from 'node:buffer';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { openModules } from './modules.mjs';
import { CASES, savedAgain } from './reading-cases.mjs';
import { workbook } from './workbooks.mjs';

const SEEDS = process.env.SANQUAN_LONG ? 400 : 20;
const modules = await openModules('export const t = (_, english) => english;');
after(modules.close);
const [{ readSheets }, { guessColumns, tableOf }, { entriesOf }] = await Promise.all(
  ['shared/sheets/file', 'shared/sheets/columns', 'pages/products/sheet/entries'].map(modules.load),
);

const summary = ({ identifier, title, publisher, access, issued }) =>
  [identifier, title.zh, publisher, access, issued].join('|');

async function entriesIn(file) {
  const { sheets } = await readSheets(new File([file], 'list'));
  const table = tableOf(sheets[0].rows);
  return entriesOf(table, {
    columns: guessColumns(table.headings, table.rows),
    defaults: { sector: 'S01', level: 'GENERAL' },
    owners: { get: () => 'X-A' },
    hash: 'sha256',
    hasDetails: true,
    readSector: (cell) => cell,
  });
}

const READERS = {
  console: async (file) =>
    (await entriesIn(file)).map(({ state, notes, operation }) =>
      state === 'left-out' ? notes.map(({ en }) => en).join(' ') : summary(operation.register_asset.dataset),
    ),
  async sanquan(file) {
    const program = join(process.env.SANQUAN_BIN ?? '', 'sanquan');
    const done = spawnSync(program, ['--lang', 'en', '--json', 'catalogue', 'read', '-'], { input: file });
    const lines = String(done.stdout).split('\n').filter(Boolean);
    const records = lines.map((line) => JSON.parse(line)).filter(({ number }) => number);
    if (records.length === 0) throw new Error(`${done.stdout}${done.stderr}`);
    const causeOf = ({ place }) => new RegExp(`cell [A-Z]${/\d+$/.exec(place)}: .*`).exec(done.stderr)?.[0];
    return records.map((record) => (record.left_out ? (causeOf(record) ?? record.left_out) : summary(record.dataset)));
  },
};

async function check(read, { file, rows, refusal }) {
  if (refusal) return assert.rejects(read(file), refusal);
  const found = await read(file);
  assert.deepEqual(
    found.map((row, index) => (rows[index]?.test?.(row) ? rows[index] : row)),
    rows,
  );
}

for (const [reader, read] of Object.entries(READERS)) {
  for (const [name, one] of Object.entries(CASES)) test(`${reader}: ${name}`, () => check(read, one));
  test(`${reader}: a file that was saved again gives the same datasets`, async (context) => {
    for (let seed = 1; seed <= SEEDS; seed++) await context.test(`seed ${seed}`, () => check(read, savedAgain(seed)));
  });
}

test('the console also tries the identifiers that earlier releases registered', async () => {
  const earlier = async (...file) =>
    (await entriesIn(workbook(...file))).map((entry) =>
      entry.earlier.map((one) => one.register_asset.dataset.identifier),
    );
  assert.deepEqual(
    await earlier([
      ['编号', '名称'],
      [{ value: 101, format: '000000' }, '甲'],
      [102, '乙'],
    ]),
    [['101'], []],
  );
  assert.deepEqual(
    await earlier(
      [
        ['提供单位', '名称'],
        ['教育局', '甲'],
        ['', '乙'],
      ],
      { merges: ['A2:A3'] },
    ),
    [[], ['乙']],
  );
  assert.deepEqual(
    await earlier([
      ['数据集ID', '名称'],
      ['D-1', '甲'],
    ]),
    [['甲']],
  );
});

test('the console reads or refuses an .xls file with any number in it zeroed', async () => {
  const { file } = CASES['an .xls workbook'];
  for (let at = 8; at < file.length; at += 4)
    await readSheets(new File([Buffer.from(file).fill(0, at, at + 4)], 'list')).catch(({ message }) =>
      assert.match(message, /cannot be read|needs a row/),
    );
});

test('the console names a stray NUL', () =>
  assert.rejects(entriesIn('id,title,publisher\n1,Tides,Ports\0\n'), /Line 2 has an invisible NUL/));

test('the console joins the files of a dataset, empties placeholders and notes a rounded code', async () => {
  const [entry, ...others] = await entriesIn(
    '编号,名称,主题,开放属性,格式\n4.40305E+17,潮汐,暂无,公开,电子文件-pdf\n4.40305E+17,潮汐,暂无,公开,".csv, and .xml"\n',
  );
  const { themes, distributions } = entry.operation.register_asset.details;
  assert.deepEqual([others, themes], [[], []]);
  assert.equal(distributions.map(({ media_type }) => media_type).join(), 'application/pdf,text/csv,application/xml');
  assert.match(entry.notes.map(({ en }) => en).join(), /looks rounded/);
});
