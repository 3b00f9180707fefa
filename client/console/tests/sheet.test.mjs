// Goal: a steward registers spreadsheets, and a visitor finds the datasets and their revisions.
// Method: a flawed GB18030 file and a workbook go through the page to a real network.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import test from 'node:test';
import { startStage } from './stage.mjs';
import { workbook } from './workbooks.mjs';

const CSV = `数据清单,,,,,
编号,条目,提供单位,开放属性,发布日期,许可
1,"气候观测,逐日",观测站,无条件开放,2025/3/9,CC-BY-4.0
2,气候预测,观测站,无条件开放,2025/2/30,CC0-1.0
2,重复,观测站,无条件开放,,
3,值班表,观测站,待定,,
4,${'长'.repeat(200)},观测站,不予开放,,
`;

test('spreadsheets become a catalogue', async (context) => {
  const stage = await startStage();
  context.after(() => stage.close());
  const owner = await stage.play('member', ['weather']);
  const page = await stage.open('#/register?from=sheet', { as: owner });
  const click = (name) => page.getByRole('button', { name }).click();
  const sees = (words) => page.getByText(words).first().waitFor();
  const drop = (name, buffer) =>
    page.getByLabel('Spreadsheet (').setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
  const choose = (part, name, option) => page.locator(`[data-test=${part}] [name=${name}]`).selectOption(option);

  await drop('cut.xlsx', workbook([]).subarray(0, 90));
  await sees('This file cannot be read');
  await drop('list.csv', execFileSync('iconv', ['-f', 'UTF-8', '-t', 'GB18030'], { input: CSV }));
  await choose('columns', 'title', { label: '条目' });
  await choose('defaults', 'sector', 'S01');
  await choose('defaults', 'access', 'PUBLIC');
  await click('My organisation owns the rest');
  await click('Check the rows');
  for (const words of [
    'Refused 1',
    'Left out 2',
    'It repeats row 4',
    '“待定” is not understood',
    '“2025/2/30” is not understood',
  ])
    await sees(words);
  await stage.shot(page, 'sheet-checked');
  await click('Sign and register 2');
  await sees('Registered 2');
  await click('Check the rows');
  await sees('Identifier already registered 2');
  const code = await page.locator('[data-test=results] td a').first().innerText();
  const { dataset } = (await stage.play('get', [`/v1/assets/${code}`])).dataset;
  assert.deepEqual([dataset.title.zh, dataset.issued, dataset.license], ['气候观测,逐日', '2025-03-09', 'CC-BY-4.0']);

  await drop(
    'gauges.xlsx',
    workbook([['Title', 'Access'], ...Array.from({ length: 101 }, (_, index) => [`Gauge ${index}`, 'Public'])]),
  );
  await sees('gauges.xlsx');
  await choose('defaults', 'sector', 'S02');
  await click('Check the rows');
  await click('Sign and register 101');
  await sees('Registered 101');

  await drop(
    'codes.xlsx',
    workbook([
      ['编号', '名称', '开放属性'],
      [{ value: 1, format: '000' }, '气候观测', '无条件开放'],
    ]),
  );
  await sees('codes.xlsx');
  await choose('defaults', 'sector', 'S01');
  await click('Check the rows');
  await sees('Identifier already registered 1');

  const operations = [{ revise_dataset: { asset: code, dataset: { issued: '2025-03-10' }, reason: 'a typing error' } }];
  await stage.play('cli', ['submit', '-'], { stdin: JSON.stringify({ as: owner, operations }) });
  await page.evaluate(() => (location.hash = '#/asset'));
  await sees('103 found');
  await page.getByLabel('Search the catalogue').fill('气候');
  await click('Find');
  await sees('2 found');
  await stage.shot(page, 'sheet-catalogue');
  await page.getByRole('link', { name: 'CC-BY-4.0 1' }).click();
  await sees('1 found');
  await page.getByRole('link', { name: '气候观测' }).click();
  await page.getByRole('link', { name: 'History' }).click();
  await page
    .locator('[data-test=revisions]')
    .filter({ hasText: /a typing error.*2025-03-09/s })
    .waitFor();
  await click('中文');
  await stage.shot(page, 'sheet-revisions');
});
