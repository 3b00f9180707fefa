// Goal: a visitor finds what is public and nothing else, and a seller decides what that is.
// Method: a real ledger gets a public, a members-only, a closed and an unlisted dataset; Chromium browses them.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startStage } from './stage.mjs';

const HOSTILE = '<img src=x onerror=alert(1)>{{7*7}}';
const RAIN = {
  title: { en: 'Daily rainfall', zh: '逐日降水量' },
  description: { en: 'Rainfall at forty stations around the lake.', zh: '环湖四十个观测站的逐日降水量。' },
  keywords: ['weather', 'field:station', 'field:millimetres'],
};
const SCORES = ['conformity', 'completeness', 'accuracy', 'consistency', 'timeliness', 'accessibility'];
const evidence = 'ab'.repeat(32);
let stage, seller, buyer, visitor, rain, wind, closed, unlisted;

const act = (signer, operation, fields) => stage.play('do', [signer, operation], fields);
const visit = (page, hash) => page.evaluate((address) => (location.hash = address), hash);
const sees = (page, text) => page.getByRole('main').getByText(text).first().waitFor();
const cards = (page) => page.locator('[data-test=offer]');
const anonymous = (path) => visitor.evaluate(async (target) => (await fetch(target)).json(), path);
const inMinutes = (minutes) => String(Date.now() + minutes * 60_000);
const idsOf = ({ offers }) => offers.map(({ id }) => id);
const sayPublic = (signer, { asset }) =>
  act(signer, 'make_statement', {
    form: 'public-listing',
    subject: `asset/${asset}`,
    values: [{ name: 'public', value: 'yes' }],
  });

async function register({ description, ...changes }) {
  const fields = await stage.play('registration', [seller]);
  const dataset = { ...fields.dataset, ...changes };
  return {
    asset: await act(seller, 'register_asset', { ...fields, dataset, details: description && { description } }),
  };
}

async function list({ asset }, terms) {
  await stage.play('certify', [asset]);
  const grant = await stage.play('operate', [seller, asset, seller]);
  return stage.play('listing', [seller, asset, seller, grant], terms);
}

async function assess({ asset }) {
  const organisation = await stage.play('member', ['assessor']);
  const role = { role: 'SERVICE_PROVIDER', provider_kind: 'QUALITY', valid_until_ms: inMinutes(60) };
  await act('X-INFORMATISATION-AUTHORITY', 'grant_role', { organisation, ...role });
  const values = SCORES.map((name, index) => ({ name, value: String(97 - 4 * index) }));
  await act(organisation, 'make_statement', { form: 'quality-report', subject: `asset/${asset}`, evidence, values });
}

before(async () => {
  stage = await startStage();
  seller = await stage.play('member', ['seller']);
  buyer = await stage.play('member', ['buyer', 100_000]);
  rain = await register({ ...RAIN, temporal: '2024-01-01/2024-12-31' });
  wind = await register({ title: { en: HOSTILE } });
  closed = await register({
    title: { en: 'Closed rainfall' },
    description: { en: 'Daily totals' },
    access: 'NON_PUBLIC',
  });
  unlisted = await register({ title: { en: 'Unlisted rainfall' } });
  const constraints = [{ left_operand: 'count', operator: 'lteq', right_operand: ['5'] }];
  rain.listing = await list(rain, { constraints, purposes: ['research'] });
  wind.listing = await list(wind, { price: { currency: 'CNY', amount: '25000' } });
  closed.listing = await list(closed, { price: { currency: 'CNY', amount: '9950' } });
  for (const one of [rain, closed]) await sayPublic(seller, one);
  await stage.play('order', [buyer, rain.listing]);
  await assess(rain);
  visitor = await stage.open('');
});
after(() => stage.close());

test('a visitor finds the public offer, and reads its terms without the split or the customers', async () => {
  await cards(visitor).waitFor();
  assert.match(
    await cards(visitor).innerText(),
    /Daily rainfall\s+Rainfall at forty.*\s+X-SELLER.*\s+¥100.00 \/ 30 days/,
  );
  await stage.shot(visitor, 'shop');
  await visitor.getByLabel('Search the offers').fill('snow');
  await visitor.keyboard.press('Enter');
  await sees(visitor, 'No offer matches');
  await visitor.getByLabel('Search the offers').fill('rainfall');
  await visitor.keyboard.press('Enter');
  await cards(visitor).click();
  for (const text of ['millimetres', 'may use the data for 30 days', 'At most 5.']) await sees(visitor, text);
  assert.doesNotMatch(await visitor.getByRole('main').innerText(), /X-BUYER|50%|Quality report/);
  await stage.shot(visitor, 'product');
  assert.equal((await anonymous('/v1/shop?q=closed')).total, 0);
  await visit(visitor, `#/product/${wind.listing}`);
  await sees(visitor, 'Sign in to see this');
});

test('assets show their price, and only listed ones can be bought', async () => {
  const price = visitor.locator('[data-test=price]');
  await visit(visitor, '#/search/rainfall');
  await price.getByText('¥100.00').waitFor();
  await visit(visitor, '#/asset');
  await visitor.getByRole('link', { name: 'Only data for sale' }).click();
  await sees(visitor, '1 found');
  await stage.shot(visitor, 'catalogue-for-sale');
  await visitor.getByRole('link', { name: 'Daily rainfall' }).click();
  await visitor.getByRole('link', { name: 'Record', exact: true }).click();
  await price.getByText('Buy a licence').waitFor();
  await Promise.all([visitor.waitForResponse(/\/v1\/shop/), visit(visitor, `#/asset/${unlisted.asset}`)]);
  await sees(visitor, 'Unlisted rainfall');
  assert.equal(await visitor.getByText('Buy a licence').count(), 0);
});

test('a member pages through all offers, and only an operator can make one public', async () => {
  const first = await stage.play('get', ['/v1/shop?limit=2', buyer]);
  const second = await stage.play('get', [`/v1/shop?limit=2&cursor=${first.next_cursor}`, buyer]);
  assert.deepEqual([...idsOf(first), ...idsOf(second)], [closed.listing, wind.listing, rain.listing]);
  assert.equal(second.next_cursor, undefined);
  await assert.rejects(sayPublic(buyer, wind), /STATEMENT_SIGNER/);
});

test('by relevance, a match in the title comes before a newer offer', async () => {
  const ask = (query) => stage.play('get', [`/v1/shop?q=daily&limit=1${query}`, buyer]);
  const first = await ask('&order=relevance');
  const second = await ask(`&order=relevance&cursor=${first.next_cursor}`);
  assert.deepEqual([first, second, await ask('')].flatMap(idsOf), [rain.listing, closed.listing, closed.listing]);
});

test('sorting by price spans the pages, and the filters survive a visit to a product', async () => {
  const first = await stage.play('get', ['/v1/shop?order=cheapest&limit=2', buyer]);
  const second = await stage.play('get', [`/v1/shop?order=cheapest&cursor=${first.next_cursor}`, buyer]);
  assert.deepEqual([first, second].flatMap(idsOf), [closed.listing, rain.listing, wind.listing]);

  const page = await stage.open('', { as: buyer });
  const shows = (prices) =>
    page.waitForFunction(
      (wanted) =>
        Array.from(document.querySelectorAll('[data-test=offer] .price'), (one) => one.innerText).join(' ') === wanted,
      prices,
    );
  const enter = (label, sum) =>
    page
      .getByLabel(label)
      .fill(sum)
      .then(() => page.keyboard.press('Enter'));
  await page.getByLabel('Sort by').selectOption('dearest');
  await shows('¥250.00 ¥100.00 ¥99.50');
  await page.getByLabel('Frequency').selectOption({ label: 'One file' });
  await enter('Up to (yuan)', 'much');
  await sees(page, 'Enter a sum');
  await enter('Up to (yuan)', '100');
  await shows('¥100.00 ¥99.50');
  await enter('From (yuan)', '99.51');
  await shows('¥100.00');
  await cards(page).click();
  await sees(page, 'Timeliness');
  await page.goBack();
  await shows('¥100.00');
  await visit(page, '#/shop?frequency=R/P1D');
  await sees(page, 'No offer matches');
  await page.close();
});

test('the seller reads the story and the money, shows a listing to visitors and takes that back', async () => {
  const page = await stage.open(`#/product/${rain.listing}?tab=customers`, { as: seller });
  const click = (name) => page.getByRole('button', { name }).click();
  for (const text of ['Approved', 'In escrow', buyer]) await sees(page, text);
  await stage.shot(page, 'product-seller');
  await page.getByRole('link', { name: 'Offer', exact: true }).click();
  await click('Hide from visitors');
  await stage.sign(page);
  assert.deepEqual(await anonymous('/v1/shop').then(({ total, sectors }) => [total, sectors]), [0, []]);
  assert.equal((await anonymous(`/v1/market/listings/${rain.listing}`)).code, 'AUTHENTICATION_REQUIRED');
  // A further listing must not show the hidden one again.
  await page.evaluate((hash) => (location.hash = hash), `#/product/${rain.asset}?tab=sale`);
  await click('Add another listing');
  await page.getByLabel('Price (yuan)').fill('7');
  for (const label of ['Licence term', 'On offer for']) await page.getByLabel(label).fill('1');
  await page.locator('.ui-form [type=submit]').click();
  await stage.sign(page);
  assert.equal((await anonymous('/v1/shop')).total, 0);
  await page.goBack();
  await click('Show to visitors');
  await stage.sign(page);
  await sayPublic(seller, wind);
  assert.deepEqual(idsOf(await anonymous('/v1/shop')), [wind.listing, rain.listing]);
});

test('the shop fits a phone in Chinese, a hostile title stays text, and stopped listings leave', async () => {
  const phone = await stage.open('', { language: 'zh', phone: true });
  const fits = async () => assert(await phone.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await cards(phone).getByText(HOSTILE).waitFor();
  await fits();
  await stage.shot(phone, 'shop-phone');
  await cards(phone).filter({ hasText: RAIN.title.zh }).click();
  await sees(phone, '许可条款');
  await fits();
  await stage.shot(phone, 'product-phone');
  await act(seller, 'change_listing', { listing: wind.listing, change: 'PAUSE' });
  assert.deepEqual(idsOf(await anonymous('/v1/shop')), [rain.listing]);
  const freeze = { subject: `asset/${rain.asset}`, reason: 'A leak', evidence, expires_ms: inMinutes(10) };
  await act('X-SECTOR-AUTHORITY', 'freeze', freeze);
  assert.deepEqual(await anonymous('/v1/shop').then(({ total, offers }) => [total, offers]), [0, []]);
});
