// Goal: a company without a server sells a file and updates it, closes its browser, and its customer still gets both.
// Method: everybody has only a browser and the portal's address. One employee may only sell, and one only publish.
// The offices act by command.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { fillSale, openListing } from './portal.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { Story } from './story.mjs';

const rows = (count, month) => Array.from({ length: count }, (_, plot) => `茶园 ${plot},${month},${plot % 90}\n`);
const harvest = (month, count) => fileOf('茶园.csv', `plot,month,kg\n${rows(count, month).join('')}`);
const [MAY, JUNE, TOO_LARGE] = [harvest('May', 30_000), harvest('June', 9), harvest('July', 120_000)];
const PIECE = /\/v1\/uploads\/.*\/files\/.*\/(\d+)$/;
const SELLER = 'X-HILL-TEA';
let stage, salesKey, seller, buyer, code, listing;

const visit = ({ page }, hash) => page.evaluate((to) => (location.hash = to), hash);
const press = (place, name) => place.getByRole('button', { name, exact: true }).click();
const edition = (number) => buyer.page.locator(`[data-test=edition-${number}]`);
const tariff = (fee) =>
  stage.play('cli', ['market', 'tariff', '--files', fee, '--calls', fee, '--as', 'data-exchange']);

async function receives({ page }, expected, start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  assert(readFileSync(await file.path()).equals(expected.buffer));
}

/** The key file of a new employee with only these powers. */
async function hire(power, label = power) {
  const [profile, reply, network] = [label, `${label}.json`, 'client.toml'].map((name) => join(stage.profile, name));
  const words = ['--profile', profile, 'team', 'join', SELLER, '--network', network, '-o', reply];
  execFileSync(join(process.env.SANQUAN_BIN, 'sanquan'), words, { input: '' });
  await stage.play('cli', ['team', 'add', reply, '--label', label, '--may', power, '--as', SELLER]);
  const keys = join(profile, 'keys');
  const file = readdirSync(keys).find((name) => name.endsWith('.pem'));
  return { file: join(keys, file), passphrase: readFileSync(join(keys, 'passphrase'), 'utf8').split('\n')[0] };
}

before(async () => {
  stage = await startStage({ portal: { host: ['--quota', '2MB'] } });
  await tariff('3%');
  await new Story(stage).join(SELLER, '丽江茶业有限公司', 'Hill Tea');
  salesKey = await hire('sell');
  seller = await openConsoleAs(stage, salesKey);
});
after(() => stage.close());

test('the form shows the fee and the quota, and offers no host for raw public data', async () => {
  await fillSale(seller, TOO_LARGE, { Title: 'Tea harvest', Updates: { option: 'R/P1M' }, Keywords: 'tea' });
  for (const words of ['¥291.00', 'so it can read the file', 'You use 0 bytes of your 2.']) await seller.sees(words);
  await seller.click('Continue');
  await seller.sees('ask the host for more room');
  await seller.fill({ 'Kind of data': { option: 'PUBLIC_DATA' } });
  await seller.sees('Raw public data is never hosted');
  assert.equal(await seller.form.getByLabel('Host', { exact: true }).count(), 0);
});

test('an upload that was cut continues after a reload, and a loopback host earns no green tick', async () => {
  const { page } = seller;
  await fillSale(seller, MAY, {
    'VAT rate': '6',
    Sample: { option: '5' },
    'Earlier editions': { option: { label: 'All' } },
  });
  await seller.sees('茶园 4');
  await stage.shot(page, 'hosted-form');
  await page.route(PIECE, (route) => (route.request().url().endsWith('/0') ? route.continue() : route.abort()));
  await seller.click('Continue');
  assert.match(await stage.sign(page), /deliver/);
  await seller.sees('The connection broke');
  await seller.click('Pause');
  await seller.sees('Continue the upload');
  code = page.url().split('/').pop();
  await page.unroute(PIECE);
  await page.reload();
  await stage.signIn(page, salesKey);

  await seller.sees(/131.1 kB of .* have arrived/);
  await stage.shot(page, 'hosted-resume');
  const offsets = [];
  page.on('request', (request) => offsets.push(...(PIECE.exec(request.url())?.slice(1) ?? [])));
  const drop = page.getByLabel('Choose the registered file');
  await drop.setInputFiles(JUNE);
  await seller.sees('This is not the registered file');
  await drop.setInputFiles(MAY);
  await seller.sees('Buyers can download only through this site');
  assert.deepEqual(offsets.slice(0, 2), ['0', '131072']);
  assert.equal(await page.locator('[data-test=delivery] .good').count(), 0);
  listing = await openListing(stage, seller, code);
  assert.equal((await stage.play('get', [`/v1/market/listings/${listing}`])).about.vat.amount, '1698');
});

test('next month’s file leads to the registered series, and a colleague publishes it', async () => {
  await fillSale(seller, JUNE);
  await seller.click('Continue');
  await seller.sees('This number is already registered');
  await seller.sees('Edition 1');
  await stage.shot(seller.page, 'hosted-registered');
  const publisher = await openConsoleAs(stage, await hire('publish'));
  await visit(publisher, `#/product/${listing}`);
  await publisher.act('Publish an edition', { 'Data file': JUNE });
  await publisher.sees('Edition 2');
  await publisher.page.context().close();
});

test('the seller edits the description, and a new price takes the present tariff', async () => {
  await tariff('5%');
  await visit(seller, `#/product/${listing}`);
  await seller.act('Edit the description', { Title: 'Tea by plot', Keywords: '', Reason: 'clearer' });
  const { dataset } = (await stage.play('get', [`/v1/assets/${code}`])).dataset;
  assert.deepEqual(
    [dataset.title.en, dataset.keywords, dataset.accrual_periodicity],
    ['Tea by plot', ['field:plot', 'field:month', 'field:kg'], 'R/P1M'],
  );
  await seller.click('Change the price');
  await seller.fill({ 'New price': '400' });
  await seller.sees('¥20.00');
  await stage.shot(seller.page, 'hosted-price');
  await seller.submit();
  const [{ terms }] = (await stage.play('get', ['/v1/market/listings?status=COMPLIANCE_CHECK'])).listings;
  assert.deepEqual(
    terms.split.map((share) => share.basis_points),
    [500, 9500],
  );
});

test('with the seller’s browser closed, a customer sees the sample and gets both editions', async () => {
  await seller.page.context().close();
  buyer = await openConsoleAs(stage, await stage.play('member', ['buyer', 100_000]));
  await visit(buyer, `#/product/${listing}`);
  await buyer.sees('茶园 4');
  await buyer.click('Subscribe');
  await receives(buyer, JUNE, () => stage.sign(buyer.page));
  await Promise.all([buyer.page.waitForEvent('download'), buyer.act('Accept and pay')]);
  await receives(buyer, MAY, () => press(edition(1), 'Download'));
  const { terms } = (await stage.play('get', [`/v1/market/listings/${listing}`])).listing;
  assert.deepEqual([terms.split[0].part, terms.split[0].basis_points], ['EXCHANGE_FEE', 300]);
});

test('a node’s own address says that there is a sample, and links to the portal', async () => {
  const page = await stage.open(`${stage.nodeUrl}#/product/${listing}`);
  const address = await page.locator('[data-test=sample] a.code').getAttribute('href');
  assert.equal(new URL(address).href, `${stage.url}#/product/${listing}`);
  await stage.shot(page, 'hosted-node');
  await page.context().close();
});

test('the seller leaves, fetches its file back, and has it deleted', async () => {
  seller = await openConsoleAs(stage, salesKey);
  await visit(seller, '#/hosting');
  await seller.sees('Edition 2');
  assert.deepEqual(await proofread(stage, seller.page, 'hosted-files'), []);
  await seller.click('Leave this host');
  await seller.sees('you still owe their files');
  await seller.submit();
  await seller.sees('No longer delivered');
  await press(edition(2), 'Download');
  await edition(2).getByRole('alert').waitFor();
  await receives(seller, MAY, () =>
    press(seller.page.locator('[data-test=hosted]', { hasText: 'Edition 1' }), 'Download'),
  );
  await seller.click('Delete all files');
  await seller.click('Delete for good');
  await seller.sees('The host keeps no file of yours');
});

test('a registered asset can go to a host later, and its licence downloads again', async () => {
  await visit(seller, `#/sell/${code}`);
  await seller.act('Let a host deliver it', {});
  await seller.page.getByLabel('Choose the registered file').setInputFiles(MAY);
  await seller.sees('Buyers can download');
  await receives(buyer, MAY, () => press(edition(1), 'Download'));
});

test('the listing ends with the salesperson’s key, and the administrator keeps it', async () => {
  const administrator = await openConsoleAs(stage, SELLER, { address: '#/team' });
  const { page, main } = administrator;
  await press(page.locator('[data-test=person]', { hasText: 'sell' }), 'Remove');
  await page.getByRole('dialog').locator('[data-test=commitment]', { hasText: 'Tea by plot' }).first().waitFor();
  await administrator.act('Continue');
  await main.getByRole('heading', { name: 'Ended with a key' }).waitFor();
  for (const box of await main.locator('[data-test=commitment] input').all()) await box.check();
  await administrator.act('Keep these');
  await main.getByRole('heading', { name: 'Ended with a key' }).waitFor({ state: 'detached' });
});

test('one employee begins a sale and another finishes it, in Chinese and with one signature each', async () => {
  const employee = async (name) =>
    openConsoleAs(stage, await hire('sell,publish', name), { address: '#/products', language: 'zh' });
  const approve = (office, subject) => stage.play('cli', ['approve', subject, '--wait', '--as', office]);
  const first = await employee('wang');
  await first.follow('出售数据');
  await first.fill({
    数据文件: { ...harvest('August', 8), name: '春茶产量.csv' },
    数据描述: '各茶园的春茶产量。',
    所属行业: { option: 'S01' },
    数据来源: { option: 'ENTERPRISE_DATA' },
    价格: '200',
    买方使用期: '180',
    增值税税率: '6',
  });
  await first.follow('产品');
  await first.form.waitFor({ state: 'detached' });
  await first.page.goBack();
  await first.sees('已算出指纹');
  assert.equal(await first.form.getByLabel('数据描述').inputValue(), '各茶园的春茶产量。');
  await stage.shot(first.page, 'walk-form');
  await first.click('下一步');
  // Another registration takes the expected code while the dialogue is open.
  await first.page.locator('[data-test=sign]:enabled').waitFor();
  const other = await stage.play('do', [SELLER, 'register_asset'], await stage.play('registration', [SELLER]));
  await stage.shot(first.page, 'walk-first');
  await stage.sign(first.page);
  for (const words of ['审核中', '买方只能通过本网址下载']) await first.sees(words);
  const asset = first.page.url().split('/').pop();
  assert.equal(asset.slice(0, 9), other.slice(0, 9));
  await stage.shot(first.page, 'walk-review');
  await first.page.context().close();

  for (const office of ['sector-authority', 'secrecy-authority']) await approve(office, asset);
  const second = await employee('li');
  await second.sees('待办：签署上架');
  await stage.shot(second.page, 'walk-list');
  await second.follow('春茶产量');
  await second.sees('这些条件已为本单位保存');
  await second.page.setViewportSize({ width: 390, height: 844 });
  await stage.shot(second.page, 'walk-phone');
  await second.click('签署上架');
  await second.page.locator('[data-test=sign]:enabled').waitFor();
  await stage.shot(second.page, 'walk-second');
  assert.match(await stage.sign(second.page), /180 天.*¥200.00/s);
  const [{ id, terms }] = (await stage.play('get', [`/v1/market/listings?asset=${asset}`])).listings;
  assert.equal(Math.round((terms.valid_until_ms - Date.now()) / 86_400_000), 365);
  assert.equal((await stage.play('get', [`/v1/market/listings/${id}`])).about.vat.rate_basis_points, 600);
  await approve('data-exchange', id);
  await second.page.locator('[data-state=on-sale]').waitFor();

  // A correction is in review again, and the office has its usual time for that.
  await second.follow('商品介绍');
  await second.act('更正', { 数据文件: harvest('August', 7), 说明: '删去重复的一行' });
  await second.follow('销售与交付');
  await second.page.locator('[data-state=review]').waitFor();
  const { rows: tasks } = (await stage.play('get', ['/v1/waiting', 'X-SECRECY-AUTHORITY'])).tables[0];
  const [{ valid_until_ms: correctedMs }] = (await stage.play('get', [`/v1/assets/${asset}`])).asset.reviews;
  assert(Number(tasks.find(({ subject }) => subject === asset).deadline) > Number(correctedMs));
});
