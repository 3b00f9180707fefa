// Goal: Buy ends with the checked file on disk and a readable voucher, and no cut, reload or wrong file costs a second price.
// Method: a buyer clicks through `sanquan console` to a real `sanquan serve`. The test cuts or alters single answers in the browser.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const SELLER = 'X-PLATFORM-COMPANY';
const RAIN = Buffer.from('Dali,2026-06-01,12.5\n'.repeat(150_000));
const FILES = '**/sellers/*/v1/files/**';
const ORDERS = /\/v1\/market\/orders\?/;
let stage, service, buyerId, buyer, rain, wind, snow, fog;

const button = (clerk, name) => clerk.main.getByRole('button', { name, exact: true });
const visit = (clerk, hash) => clerk.page.evaluate((to) => (location.hash = to), hash);
const balance = () => stage.play('balance', [buyerId]);

async function downloaded(page, work) {
  const [file] = await Promise.all([page.waitForEvent('download'), work()]);
  return { name: file.suggestedFilename(), path: await file.path(), bytes: readFileSync(await file.path()) };
}

async function listed(owner, identifier, title, changes = {}) {
  const registration = await stage.play('registration', [owner, identifier]);
  const salt = createHash('sha256').update(identifier).digest();
  const content = createHash('sha256').update(salt).update(RAIN).digest('hex');
  const asset = await stage.play('asset', [owner], { content, dataset: { ...registration.dataset, title } });
  const grant = await stage.play('operate', [owner, asset, SELLER]);
  return { asset, salt, listing: await stage.play('listing', [owner, asset, SELLER, grant], changes) };
}

before(async () => {
  stage = await startStage({ forward: true });
  const owner = await stage.play('member', ['owner']);
  buyerId = await stage.play('member', ['buyer', 25_000]);
  const constraints = [{ left_operand: 'count', operator: 'lteq', right_operand: ['2'] }];
  rain = await listed(owner, 'rain.csv', { en: 'Daily rainfall', zh: '逐日降雨量' }, { constraints });
  wind = await listed(owner, 'wind.exe', { en: 'Hourly wind', zh: '逐时风速' });
  fog = await listed(SELLER, 'fog.csv', { en: 'Days of fog', zh: '雾日统计' });
  const fee = { left_operand: 'payAmount', operator: 'eq', right_operand: ['300'], unit: 'CNY' };
  snow = await listed(
    SELLER,
    'snow.csv',
    { en: 'Snow depth', zh: '积雪深度' },
    { mode: 'AUTHORISE_MODE', price: null, split: [], constraints: [fee] },
  );
  const folder = join(stage.profile, 'serve', SELLER);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'rain.csv'), RAIN);
  const entry = ({ asset, salt }) =>
    `[[files]]\nasset = "${asset}"\npath = "rain.csv"\nsalt = "${salt.toString('hex')}"\n`;
  writeFileSync(join(folder, 'files.toml'), [rain, wind, snow, fog].map(entry).join(''), { mode: 0o600 });
  const words = ['--profile', stage.profile, '--json', 'serve', '--as', SELLER];
  service = spawn(join(process.env.SANQUAN_BIN, 'sanquan'), words, { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(service.stdout, 'data');
  service.stdout.resume();
  buyer = await openConsoleAs(stage, buyerId);
});

after(() => {
  service?.kill();
  return stage.close();
});

test('three clicks bring the file across a cut, and a reload does not pay again', async () => {
  const { page } = buyer;
  const ranges = [];
  await page.route(FILES, async (route) => {
    if (ranges.push(route.request().headers().range) > 1) return route.continue();
    const response = await route.fetch();
    await route.fulfill({ headers: response.headers(), body: RAIN.subarray(0, 1_000_000) });
  });
  await visit(buyer, '#/shop');
  await page.getByRole('link', { name: 'Daily rainfall' }).click();
  await button(buyer, 'Buy').waitFor();
  await stage.shot(page, 'buy-product');
  await button(buyer, 'Buy').click();
  const file = await downloaded(page, () => stage.sign(page));
  await page.unroute(FILES);
  assert.deepEqual([file.name, ranges], ['rain.csv', [undefined, 'bytes=1000000-']]);
  assert(file.bytes.equals(RAIN));
  await buyer.sees('The file matches the registered fingerprint');
  await button(buyer, 'Accept and pay').waitFor();
  await stage.shot(page, 'buy-delivered');

  await page.reload();
  await stage.signIn(page, buyerId);
  await visit(buyer, `#/product/${rain.listing}`);
  await buyer.follow('Open your order');
  const voucher = await downloaded(page, () => buyer.act('Accept and pay'));
  assert.match(String(voucher.bytes), /<h2>“X-BUYER.+” bought a licence for “Daily rainfall” from “.+” for ¥100.00/);
  const { trade } = JSON.parse((await stage.play('cli', ['--json', 'verify', voucher.path])).stdout);
  assert.equal(trade.buyer.id, buyerId);
  assert.equal(await balance(), 15_000);
});

test('a counted licence spends one use for a download, also when the first attempt fails', async () => {
  const { page } = buyer;
  await page.route(FILES, (route) => route.fulfill({ status: 409, json: { code: 'FILE_CHANGED' } }), { times: 1 });
  await buyer.act('Download again');
  await buyer.sees('has changed since its registration');
  assert((await downloaded(page, () => buyer.click('Continue the download'))).bytes.equals(RAIN));
  await stage.shot(page, 'buy-settled');
});

/** A released console named a second order after the first. Today's counts on, as the node does. */
async function ordersAgain(refunded) {
  const cancel = (order) => stage.play('do', [SELLER, 'cancel_order'], { order, reason: 'sold out' });
  const client_reference = `buy-${wind.asset}-after-${refunded}`;
  const released = await stage.play('order', [buyerId, wind.listing], { client_reference });
  await visit(buyer, `#/product/${wind.listing}`);
  await buyer.follow('Open your order');
  await button(buyer, 'Download the file').waitFor();
  assert(buyer.page.url().endsWith(released));
  await cancel(released);
  await buyer.page.route(FILES, (route) => route.fulfill({ status: 409, json: { code: 'FILE_CHANGED' } }));
  await visit(buyer, `#/product/${wind.listing}`);
  await buyer.act('Buy again');
  await buyer.sees('has changed since its registration');
  const { order, reference } = await stage.play('get', [`/v1/market/listings/${wind.listing}/purchase`, buyerId]);
  assert.equal(reference, `buy-${wind.asset}-2`);
  await cancel(order);
}

test('wrong bytes are not saved and cannot be accepted, and too little money leads to a deposit', async () => {
  const { page } = buyer;
  await page.route(FILES, async (route) =>
    route.fulfill({ response: await route.fetch(), body: Buffer.alloc(RAIN.length) }),
  );
  await visit(buyer, `#/product/${wind.listing}`);
  await buyer.act('Buy');
  await buyer.sees('This is not the registered file');
  await button(buyer, 'Complain').waitFor();
  assert.equal(await button(buyer, 'Accept and pay').count(), 0);
  assert.equal((await downloaded(page, () => buyer.click('Keep it as evidence'))).name, 'Hourly wind.csv.rejected');
  await buyer.act('Complain', { Reason: 'The file is full of zeros.' });
  await buyer.sees('The file is full of zeros.');
  await stage.shot(page, 'buy-complained');

  const order = page.url().split('/').pop();
  await stage.play('do', [['X-DATA-EXCHANGE', SELLER], 'resolve_complaint'], { order, refund: true, reason: 'agreed' });
  await ordersAgain(order);
  await stage.play('order', [buyerId, rain.listing]);
  await visit(buyer, `#/product/${wind.listing}`);
  assert.equal(
    await buyer.main.getByRole('link', { name: 'Add money' }).getAttribute('href'),
    '#/finance?amount=50.00',
  );
});

test('a page from a node says that it cannot download, and both sides are warned of another file', async () => {
  const { orders } = await stage.play('get', ['/v1/market/orders?status=FUNDED']);
  const address = `${stage.nodeUrl}#/order/${orders[0].id}`;
  const page = await stage.open(address, { as: buyerId, language: 'zh', phone: true });
  await page.getByText('此网址无法下载文件').waitFor();
  assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page fits the phone');
  await stage.shot(page, 'buy-node');

  const seller = await openConsoleAs(stage, SELLER);
  await visit(seller, `#/order/${orders[0].id}`);
  await seller.click('Deliver');
  await seller.form.locator('[type=file]').setInputFiles(fileOf('small.csv', 'six by'));
  await seller.sees('differs from the asset’s registered fingerprint');
  await stage.shot(seller.page, 'buy-deliver');
  await seller.submit();
  await page.getByRole('button', { name: '验收并付款' }).click();
  await page.getByRole('dialog').locator('[type=file]').setInputFiles(fileOf('small.csv', 'six by'));
  await page.getByRole('dialog').getByText('与下单时登记的指纹不符').waitFor();
});

test('the first download pays its fee per use, and a sale of the asset waits for its delivery', async () => {
  const { page } = buyer;
  await page.unroute(FILES);
  await visit(buyer, `#/product/${snow.listing}`);
  await buyer.sees('¥3.00 / download');
  assert((await downloaded(page, () => buyer.act('Buy'))).bytes.equals(RAIN));
  await downloaded(page, () => buyer.act('Accept and pay'));
  assert.equal(await balance(), 4700);

  await visit(buyer, `#/product/${snow.asset}?tab=rights`);
  await buyer.act('Offer to buy ownership', { Price: '40' });
  const seller = await openConsoleAs(stage, SELLER);
  await visit(seller, '#/finance');
  await seller.click('Agree to the sale');
  await seller.sees('The price stays in escrow');
  await stage.shot(seller.page, 'sale-signing');
  await stage.sign(seller.page);
  // The earlier licence has the same title. The open order must come first, even if its answer arrives last.
  // The delay spans a poll of the node's status, which must not make the page start its read again.
  await page.route(ORDERS, (route) => sleep(5000).then(() => route.continue()));
  await buyer.visit('purchases');
  await buyer.follow('Snow depth');
  await page.unrouteAll({ behavior: 'wait' });
  assert((await downloaded(page, () => buyer.click('Download the file'))).bytes.equals(RAIN));
  const ownerNow = async () => (await stage.play('get', [`/v1/assets/${snow.asset}`])).asset.owners[0].organisation;
  assert.equal(await ownerNow(), SELLER);
  const voucher = await downloaded(page, () => buyer.act('Accept and pay'));
  assert.match(String(voucher.bytes), /bought the ownership of “Snow depth”/);
  await buyer.sees('The buyer became the owner');
  await stage.shot(page, 'sale-settled');
  assert.deepEqual([await ownerNow(), await balance()], [buyerId, 700]);
});

test('two colleagues share one order, its renewal needs no download, and a refund shows wherever the order does', async () => {
  const company = await stage.play('member', ['company', 20_000]);
  const address = `product/${fog.listing}`;
  const clerk = await openConsoleAs(stage, company, { address: `#/${address}` });
  const { page } = clerk;
  await clerk.click('Buy');
  await page.locator('[data-test=sign]:enabled').waitFor();
  const { reference } = await stage.play('get', [`/v1/market/listings/${fog.listing}/purchase`, company]);
  const order = await stage.play('order', [company, fog.listing], { client_reference: reference });
  await page.locator('[data-test=sign]').click();
  await page.waitForURL(`**/order/${order}`);
  await downloaded(page, () => clerk.click('Download the file'));
  await clerk.sees('The file matches the registered fingerprint');
  await clerk.visit('purchases');
  await clerk.act('Accept and pay');
  await clerk.sees('Running');
  assert.equal(await stage.play('balance', [company]), 10_000);

  const ranges = [];
  page.on('request', (request) => request.url().includes('/v1/files/') && ranges.push(request.headers().range));
  await clerk.visit(address);
  await clerk.act('Renew');
  await clerk.sees('the renewal needs no download');
  await clerk.act('Confirm the renewal');
  await clerk.sees('Licensed until');
  assert.deepEqual(ranges, ['bytes=0-0']);

  await stage.play('do', ['X-SETTLEMENT-BANK', 'issue_money'], {
    to: SELLER,
    money: { currency: 'CNY', amount: '10000' },
    reference: 'refund',
  });
  await stage.play('cli', ['refund', order, '--as', SELLER]);
  const states = clerk.main.locator('[data-test=order-state]');
  await clerk.visit('purchases/orders');
  await states.nth(1).waitFor();
  assert.deepEqual(await states.allInnerTexts(), ['Settled', 'Refunded']);
  await clerk.visit(`order/${order}`);
  const voucher = await downloaded(page, () => clerk.click('Download the voucher'));
  assert.match(String(voucher.bytes), /¥100.00 of the ¥100.00 ordered had been refunded/);
  assert.deepEqual(await states.allInnerTexts(), ['Refunded']);
});

test('the console forwards only downloads, only for its own pages, and only to the published key', async () => {
  const codeOf = async (target, headers) =>
    (await (await fetch(`${stage.url}sellers/${target}`, { headers })).json()).code;
  const file = `${SELLER}/v1/files/${rain.asset}`;
  assert.equal(await codeOf(`${SELLER}/metrics`), 'BAD_REQUEST');
  assert.equal(await codeOf(file, { Origin: 'null' }), 'FORBIDDEN');
  assert.equal(await codeOf(`${file}?order=O-1`), 'AUTHENTICATION_REQUIRED');
  assert.equal(await codeOf(`${buyerId}/readyz`), 'NO_SERVICE');
  const { address } = (await stage.play('get', [`/v1/services/${SELLER}`])).service;
  await stage.play('do', [SELLER, 'publish_service'], { address, tls_key: 'ab'.repeat(32) });
  assert.equal(await codeOf(file), 'SELLER_KEY_WRONG');
});
