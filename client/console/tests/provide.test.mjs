// Goal: a bureau without a server opens, shares and withdraws data, and exactly those whom it chose get the files.
// Method: everybody has only a browser and the portal's address. Certificates and reviews are given by command.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { Story } from './story.mjs';

const [BUREAU, NEIGHBOUR, FERRY] = ['X-TOURISM', 'X-TRANSPORT', 'X-FERRY'];
const SPOTS = fileOf('scenic spots.csv', 'spot,visits\n石林,120\n<b>Lake</b>,80\n');
const CORRECTED = fileOf('scenic spots.csv', 'spot,visits\n石林,125\n');
const [HOTELS, GUIDES] = [fileOf('hotels.csv', 'hotel,beds\nPine,40\n'), fileOf('guides.csv', 'town,guides\nDali,9\n')];
const INVENTORY = fileOf(
  'inventory.csv',
  `名称,文件,开放属性,开放条件,共享对象
Hotels,hotels.csv,有条件开放,For research only,
Guides,guides.csv,无条件共享,,交通局
Lost,lost.csv,无条件开放,,
Fines,fines.csv,不予开放,,
`,
);
const findings = [];
let stage, bureau, authority, visitor, ferry, spots, address;

const approve = (office, code) => stage.play('cli', ['approve', code, '--wait', '--as', office]);
const read = async ({ page }, name) => findings.push(...(await proofread(stage, page, `provide-${name}`)));

async function receives({ page }, expected, start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  assert.equal(file.suggestedFilename(), expected.name);
  assert(readFileSync(await file.path()).equals(expected.buffer));
}

async function openOwn(title) {
  await bureau.visit('products/provided');
  await bureau.follow(title);
}

before(async () => {
  stage = await startStage({ portal: { host: true } });
  const story = new Story(stage);
  await story.join(BUREAU, '旅游局', 'Tourism Bureau', 'GOVERNMENT_BODY');
  await story.join(NEIGHBOUR, '交通局', 'Transport Bureau', 'GOVERNMENT_BODY');
  await story.join(FERRY, '轮渡公司', 'Ferry');
  bureau = await openConsoleAs(stage, BUREAU, { address: '#/products' });
});
after(() => stage.close());

test('the bureau provides one file by a form, and more by a table', async () => {
  const { page } = bureau;
  await bureau.follow('Provide data');
  await bureau.fill({ 'Data file': SPOTS, Title: 'Scenic spots', Sector: { option: 'S01' }, Way: { option: 'open' } });
  await stage.shot(page, 'provide-form');
  await bureau.submit({ 'Terms of use': 'CC BY 4.0' });
  await bureau.sees('The file is ready');
  spots = page.url().split('/').pop();

  await bureau.visit('products/provide-table');
  await page.getByLabel('Spreadsheet').setInputFiles(INVENTORY);
  await page.locator('[data-test=defaults] [name=sector]').selectOption('S01');
  await page
    .getByLabel('Choose all files')
    .setInputFiles([HOTELS, GUIDES, fileOf('fines.csv', 'year,fines\n2025,3\n')]);
  await bureau.click('Check the rows');
  await bureau.sees('“lost.csv” is not among the chosen files');
  await bureau.click('Sign and register 3');
  await bureau.sees('names no office to share with');
  await bureau.act('Sign and upload 2');
  await bureau.sees('Files uploaded: 2');
  await stage.shot(page, 'provide-table');
});

test('the bureau and the authority each sign once for all', async () => {
  const { provisions } = await stage.play('get', ['/v1/provisions?side=provider', BUREAU]);
  for (const office of ['secrecy-authority', 'sector-authority'])
    for (const { asset } of provisions) await approve(office, asset);
  await bureau.visit('products/provided');
  await bureau.act('Sign for all that are ready');
  authority = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY', { address: '#/inbox?kind=provision' });
  await authority.sees('For research only');
  await read(authority, 'inbox');
  await authority.page.getByLabel('Select this page').check();
  await authority.act('Approve the selected');
  await authority.visit('policy');
  assert.equal(await authority.page.locator('.stat strong').first().innerText(), '2 / 200');
  await stage.shot(authority.page, 'provide-targets');
  await authority.page.context().close();
});

test('a visitor finds, previews, downloads and checks open data', async () => {
  visitor = await openConsoleAs(stage, undefined, { address: '#/shop' });
  await visitor.sees('2 offers');
  await read(visitor, 'shop');
  await visitor.follow('Hotels');
  await visitor.sees('For research only');
  await visitor.visit('shop?way=open');
  await visitor.follow('Scenic spots');
  for (const words of ['Tourism Bureau', 'CC BY 4.0', '<b>Lake</b>']) await visitor.sees(words);
  address = new URL(await visitor.page.locator('[data-test=address]').last().innerText()).pathname;
  await read(visitor, 'open');
  await receives(visitor, SPOTS, () => visitor.follow('Download the file'));
  const check = visitor.page.locator('[data-test=file-check] [type=file]');
  await check.setInputFiles(CORRECTED);
  await visitor.sees('This is not the registered file');
  await check.setInputFiles(SPOTS);
  await visitor.sees('This is the registered file: edition 1');
});

test('an applicant is refused, applies again, gets the file and loses its access', async () => {
  ferry = await openConsoleAs(stage, FERRY, { address: '#/shop' });
  await ferry.follow('Hotels');
  await ferry.act('Apply for this data', { Purpose: 'advertising', Reason: 'Mailings' });
  await ferry.sees('Answer due by');
  await bureau.visit('inbox?kind=data-application');
  await bureau.sees('Mailings');
  await bureau.act('Refuse', { Reason: 'That is not research' });
  await ferry.visit('purchases/applications');
  await ferry.sees('That is not research');
  await ferry.follow('Hotels');
  await ferry.act('Apply for this data', { Purpose: 'research', Reason: 'A study\nof occupancy' });
  await bureau.visit('products/provided');
  await bureau.act('Approve');
  await read(bureau, 'list');
  await ferry.visit('purchases/applications');
  await ferry.follow('Hotels');
  await receives(ferry, HOTELS, () => ferry.click('Download'));
  await read(ferry, 'approved');
  await openOwn('Hotels');
  await bureau.sees('host reports: 1');
  await read(bureau, 'holders');
  await bureau.act('Withdraw access', { Reason: 'The study is over' });
  await ferry.visit('purchases/applications');
  await ferry.sees('Access has ended');
});

test('another office gets what is shared with it', async () => {
  const neighbour = await openConsoleAs(stage, NEIGHBOUR, { address: '#/purchases/applications' });
  await neighbour.follow('Guides');
  await receives(neighbour, GUIDES, () => neighbour.click('Download'));
});

test('a correction replaces the open file, and a withdrawal ends it', async () => {
  await openOwn('Scenic spots');
  await bureau.act('Correct', { 'Data file': CORRECTED, Note: 'A count was wrong' });
  await approve('secrecy-authority', spots);
  await visitor.visit(`product/${spots}`);
  await visitor.sees('Corrected by edition 2');
  await receives(visitor, CORRECTED, () => visitor.follow('Download'));
  assert.equal((await stage.portal.ask(address)).status, 410);
  await bureau.act('Change the terms', { 'Terms of use': 'CC0' });
  await bureau.sees('CC0');
  await bureau.act('Withdraw the dataset', { Reason: 'Out of date' });
  await bureau.sees('Provide it without a price');
  await bureau.sees('so nobody gets the file');
  await stage.shot(bureau.page, 'provide-withdrawn');
  assert.equal((await stage.portal.ask(`/open/${spots}/any.csv`)).status, 410);
  await visitor.visit(`product/${spots}`);
  await visitor.sees('This dataset was withdrawn');
  await read(visitor, 'gone');
});

test('these pages read well in both languages, and on a phone', () => assert.deepEqual(findings, []));
