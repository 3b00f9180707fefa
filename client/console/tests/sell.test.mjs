// Goal: another company sells in a browser alone, and a buyer receives its file.
// Method: the seller fills in one form behind `sanquan console`, and signs what the page proposes. The offices act by command.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { settled } from './reads.mjs';
import { startStage } from './stage.mjs';

// It takes two pieces to hand this file over.
const DAYS = Array.from({ length: 40_000 }, (_, day) => `"<b>Dali</b>, pier ${day}",2026-06-01,${day % 90}.5\n`);
const DATA = fileOf('ferry.csv', `station,day,passengers\n${DAYS.join('')}`);
let stage, sellerId, seller, code, listing;

const visit = (page, hash) => page.evaluate((to) => (location.hash = to), hash);
const approve = (office, subject = code) => stage.play('cli', ['approve', subject, '--wait', '--as', office]);
const fitsPhone = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);
const codeOf = async (path, request) => (await (await fetch(stage.url + path, request)).json()).code;

before(async () => {
  stage = await startStage({ forward: true, flags: ['--strict', '--policy', 'yunnan'] });
  sellerId = await stage.play('member', ['ferry']);
  seller = await openConsoleAs(stage, sellerId);
});
after(() => stage.close());

test('one form and two signatures open a listing, also in a second browser', async () => {
  let { page } = seller;
  await visit(page, '#/sell');
  await seller.click('More options');
  await seller.form.locator('[type=file]').setInputFiles(DATA);
  await seller.fill({
    Title: 'Ferry passengers',
    Description: 'Passengers at each pier, day by day.',
    Keywords: 'ferry，lake',
    'First day': '2026-01-01',
    'Last day': '2026-06-30',
    Sector: { option: 'S01' },
    'Kind of data': { option: 'PERSONAL_DATA' },
    Price: '1,250',
    Sample: { option: '5' },
  });
  await seller.sees('pier 4');
  await seller.sees('¥1,250.00 for 90 days');
  await seller.click('Continue');
  await seller.sees('without personal information');
  await seller.fill({ 'Kind of data': { option: 'ENTERPRISE_DATA' } });
  await seller.form.locator('progress').waitFor({ state: 'detached' });
  await stage.shot(page, 'sell-form');
  await seller.click('Continue');
  assert.match(await stage.sign(page), /register Ferry passengers.*sample/s);
  await seller.sees('Buyers on other computers cannot download');
  assert.equal(await page.locator('[data-test=delivery] .good').count(), 0);
  await seller.sees('In review');
  await stage.shot(page, 'sell-waiting');
  code = page.url().split('/').pop();
  const { dataset, details } = await stage.play('get', [`/v1/assets/${code}`]);
  assert.deepEqual(dataset.dataset.keywords, ['ferry', 'lake', 'field:station', 'field:day', 'field:passengers']);
  assert.equal(dataset.dataset.temporal, '2026-01-01/2026-06-30');
  assert.equal(details.description.en, 'Passengers at each pier, day by day.');

  await page.context().close();
  seller = await openConsoleAs(stage, sellerId, { address: `#/register/${code}` });
  ({ page } = seller);
  await approve('secrecy-authority');
  await approve('sector-authority');
  await seller.click('Put it on sale');
  assert.match(await stage.sign(page), /¥1,250.00/);
  await seller.sees('The exchange checks the listing');
  [{ id: listing }] = (await stage.play('get', ['/v1/market/listings'])).listings;
  await approve('data-exchange', listing);
  await page.locator('[data-state=on-sale]').waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  assert(await fitsPhone(page), 'the page fits the phone');
  await stage.shot(page, 'sell-open');
});

test('a visitor sees the sample until its owner withdraws it, and a buyer receives the file', async () => {
  const page = await stage.open('#/shop');
  await page.getByRole('link', { name: 'Ferry passengers' }).click();
  const sample = page.locator('[data-test=sample]');
  await sample.getByText('<b>Dali</b>, pier 4').waitFor();
  assert.equal(await sample.getByRole('row').count(), 6);
  await stage.shot(page, 'sell-product');
  await seller.act('Withdraw the consent', { Reason: 'second thoughts' });
  assert.equal(await codeOf(`sellers/${sellerId}/v1/samples/${code}`), 'SAMPLE_NOT_ALLOWED');

  await stage.signIn(page, await stage.play('member', ['buyer', 200_000]));
  await visit(page, `#/product/${listing}`);
  await page.getByText('Buyers on other computers cannot download').waitFor();
  await page.locator('[data-test=buy]').click();
  const [file] = await Promise.all([page.waitForEvent('download'), stage.sign(page)]);
  assert(readFileSync(await file.path()).equals(DATA.buffer));
});

test('terms that an earlier release kept in the browser are taken over, and bad ones can be replaced', async () => {
  const asset = await stage.play('asset', [sellerId]);
  const key = `sanquan.sale.${(await stage.play('get', ['/v1/status'])).chain_id}.${sellerId}.${asset}`;
  async function returnWith(amount, days) {
    const plan = JSON.stringify({ price: { currency: 'CNY', amount }, termMs: days * 86_400_000 });
    await seller.page.evaluate((entry) => globalThis.localStorage.setItem(...entry), [key, plan]);
    await seller.visit(`sell/${asset}`);
  }
  await returnWith('9'.repeat(45), 90);
  await seller.sees('Set the price');
  await returnWith('500', 3650);
  await seller.sees('To do: clear an obstacle');
  await seller.sees('saved for your company');
  await seller.click('Change the terms');
  await seller.fill({ 'Licence term': '30' });
  await stage.dismiss(seller.page);
  await seller.click('Change the terms');
  await seller.click('Continue');
  await seller.page.locator('[data-test=terms]').getByText('30 days').waitFor();
  await seller.act('Start the office’s deadline', {});
  assert.equal((await stage.play('get', [`/v1/assets/${asset}`])).asset.stage, 'PROCESSED');
});

test('a sole owner without saved terms gets one short form, and is asked again for a listing that was lost', async () => {
  const asset = await stage.play('asset', [sellerId]);
  await approve('secrecy-authority', asset);
  await seller.visit(`product/${asset}`);
  await seller.click('Put it on sale');
  await seller.fill({ Price: '80' });
  await seller.click('Continue');
  await seller.page.locator('[data-test=sign]:enabled').waitFor();
  const refuse = (route) => route.fulfill({ status: 400, json: { code: 'BAD_REQUEST' } });
  await seller.page.route(/dry-run/, refuse, { times: 1 });
  assert.match(await stage.sign(seller.page), /^You become the seller.*¥80.00/s);
  assert.match(await stage.sign(seller.page), /^You offer.*¥80.00/s);
  const [{ terms }] = (await stage.play('get', [`/v1/market/listings?asset=${asset}`])).listings;
  assert.equal(terms.price.amount, '8000');
});

test('a refused listing keeps its terms for the correction', async () => {
  const asset = await stage.play('asset', [sellerId]);
  await approve('secrecy-authority', asset);
  await seller.visit(`product/${asset}`);
  await seller.act('Put it on sale', { Price: '368', 'Licence term': '365', 'VAT rate': '6' });
  await seller.sees('The exchange checks the listing');
  const [{ id }] = (await stage.play('get', [`/v1/market/listings?asset=${asset}`])).listings;
  const refusals = [{ listing: id, change: 'DELIST', reason: 'too dear' }];
  // The refusal falls between two reads of the page, so the first has the listing and the second does not.
  await settled(seller.page);
  await seller.page.route(new RegExp(`${asset}/steps\\?price=`), async (route) => {
    const refusal = refusals.pop();
    if (!refusal) return route.continue();
    const response = await route.fetch();
    await stage.play('do', ['X-DATA-EXCHANGE', 'change_listing'], refusal);
    await route.fulfill({ response });
  });
  await seller.visit(`sell/${asset}`);
  await seller.sees('The last listing was refused');
  await seller.page
    .getByRole('banner')
    .locator('[aria-current=page]', { hasText: 'Products' })
    .waitFor({ state: 'attached' });
  assert.deepEqual(await seller.main.locator('[data-test=sale]').getByRole('button').allInnerTexts(), [
    'Put it on sale',
  ]);
  await seller.visit('inbox');
  await seller.sees('The last listing was refused');
  await seller.follow('See why');
  await seller.sees('too dear');
  await seller.follow('Sale');
  await seller.click('Put it on sale');
  assert.equal(await seller.form.getByLabel('VAT rate').inputValue(), '6');
  await seller.fill({ Price: '300' });
  await seller.click('Continue');
  assert.match(await stage.sign(seller.page), /365 days.*¥300.00|¥300.00.*365 days/s);
});

test('a rejected product reaches the inbox, and its owner learns how to replace it', async () => {
  const asset = await stage.play('asset', [sellerId]);
  const review = { asset, kind: 'SECRECY', evidence: 'ab'.repeat(32), valid_until_ms: String(Date.now() + 864e5) };
  await stage.play('do', ['X-SECRECY-AUTHORITY', 'record_review'], { ...review, reason: 'It names people.' });
  await seller.visit('inbox');
  await seller.sees('An office has rejected this data');
  await seller.visit(`product/${asset}?tab=record`);
  await seller.click('Correct');
  await seller.page.getByText('Make a new product with the right file instead').waitFor();
  await seller.page.keyboard.press('Escape');
  await seller.visit(`product/${asset}?tab=sale`);
  await seller.main.getByText('More options').click();
  await seller.act('Cancel this product', { Reason: 'The wrong file' });
  assert.equal((await stage.play('get', [`/v1/assets/${asset}`])).asset.status, 'ASSET_CANCELLED');
  assert.deepEqual((await stage.play('get', ['/v1/waiting?kind=rejected', sellerId])).tables[0].rows, []);
});

test('the console takes files only from its own pages, and only with their fingerprint', async () => {
  const post = (path, Origin = new URL(stage.url).origin) =>
    codeOf(`delivery/${sellerId}/${path}`, { method: 'POST', body: 'six by', headers: Origin ? { Origin } : {} });
  const file = `files/${code}/${'ab'.repeat(32)}`;
  assert.equal(await post('start', 'null'), 'FORBIDDEN');
  assert.equal(await post('start', ''), 'FORBIDDEN');
  assert.equal(await post(`${file}/6/0`), 'WRONG_CONTENT');
  assert.equal(await post(`${file}/12/6`), 'BAD_REQUEST');
  assert.equal(await post('samples/..%2Fkeys'), 'BAD_REQUEST');
  assert.equal(await post('keys/ED25519'), 'SERVICE_ELSEWHERE');
});

test('the page of an API shows its parameters to a member, and only harmless examples', async () => {
  const document = join(stage.profile, 'openapi.json');
  const parameters = [
    { name: 'pier', in: 'path', description: 'The <b>pier</b>', example: 4, schema: { type: 'integer', minimum: 1 } },
    { name: 'by', in: 'query', example: 'week', schema: { type: 'string', enum: ['day', 'week'], default: 'day' } },
  ];
  const paths = { '/piers/{pier}/trips': { get: { summary: 'Trips from one pier', parameters } } };
  writeFileSync(document, JSON.stringify({ openapi: '3.1.0', info: { title: 'Ferry trips' }, paths }));
  const sell = async (...words) =>
    JSON.parse((await stage.play('cli', ['--json', 'sell', '--api', 'trips', ...words, '--as', sellerId])).stdout);
  const terms = '--pick all --no-probe --access members --sector Tourism --call-price 0.002:CNY --term 30d';
  const { asset } = await sell('--url', stage.url, '--openapi', document, ...terms.split(' '));
  for (const office of ['secrecy-authority', 'sector-authority']) await approve(office, asset);
  const offer = (await sell()).listing;
  await approve('data-exchange', offer);

  const page = await stage.open(`#/product/${offer}`, { as: sellerId });
  const routes = page.locator('[data-test=routes]');
  await routes.getByText(`sanquan call ${offer} 'trips/4?by=week' --as ${sellerId} --limit 2.00:CNY`).waitFor();
  assert.match(await routes.innerText(), /The <b>pier<\/b>.*One of: day, week/s);
  await stage.shot(page, 'sell-api-en');
  await page.getByRole('button', { name: '中文' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await routes.getByText('默认值：day').waitFor();
  assert(await fitsPhone(page));
  await stage.shot(page, 'sell-api-zh');

  const odd = { name: 'trips', example: "trips?'x", body_type: 'text/csv', body_example: '@keys', parameters: [null] };
  await page.route(/\/v1\/routes\//, (request) => request.fulfill({ json: { routes: [7, odd] } }));
  await visit(page, '#/shop');
  await routes.waitFor({ state: 'detached' });
  await visit(page, `#/product/${offer}`);
  await routes.getByText(`${offer} trips --header 'Content-Type: text/csv' --data @FILE --as`).waitFor();
});

test('under a franchise, a sole owner is led to the platform instead of its own sale', async () => {
  const asset = await stage.play('asset', [sellerId]);
  await stage.play('franchise', ['S01', 'X-PLATFORM-COMPANY']);
  await seller.visit(`product/${asset}`);
  await seller.act('Choose who sells', { "Owners' share": '60' });
  const [{ grant }] = (await stage.play('get', [`/v1/rights?asset=${asset}`, sellerId])).grants;
  assert.equal(grant.holder, 'X-PLATFORM-COMPANY');
});
