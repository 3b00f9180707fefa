// Goal: a visitor and a supervisor find their way from the market's figures to a trade, an asset and a voucher.
// Method: a real ledger gets a licence sale, a round trip, a refusal and a large family of products; Chromium clicks through it.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { startStage } from './stage.mjs';

const HOSTILE = '<img src=x onerror=alert(1)></svg>{{7*7}} [{buyer}]';
const AUTHORITY = 'X-SECTOR-AUTHORITY';
const DAY_MS = 86_400_000;
const hex = () => randomBytes(32).toString('hex');
const cny = (fen) => ({ currency: 'CNY', amount: String(fen) });
let stage, page, owner, maker, buyer, source, resold, grant, template;

const act = (signers, operation, fields) => stage.play('do', [signers, operation], fields);
const cli = async (words, named) => JSON.parse((await stage.play('cli', ['--json', ...words], named)).stdout);
const region = (name, on = page) => on.getByRole('region', { name, exact: true });
const visit = (hash, on = page) => on.evaluate((address) => (location.hash = address), hash);
const openTab = (name) => page.locator('.ui-tabs').getByRole('link', { name, exact: true }).click();
const sale = (asset, seller, to, fen) => ({ asset, seller, buyer: to, price: cny(fen), client_reference: hex() });
const registration = (title) => ({
  ...template,
  content: hex(),
  dataset: { ...template.dataset, identifier: hex(), title: { en: title } },
});

// Sixty of the heaviest operations fit into one transaction.
async function batch([as, ...also], operation, list, check = true) {
  const subjects = [];
  for (let first = 0; first < list.length; first += 60) {
    const operations = list.slice(first, first + 60).map((fields) => ({ [operation]: fields }));
    const stdin = JSON.stringify({ as, also, mode: 'INDEPENDENT', operations });
    const { receipt } = await cli(['submit', '--file', '-', '--wait', 'final'], { stdin, check });
    subjects.push(...receipt.results.map(({ subject }) => subject));
  }
  return subjects;
}

async function saved(button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return download.path();
}

before(async () => {
  stage = await startStage();
  owner = await stage.play('member', ['owner', 1_000_000]);
  maker = await stage.play('member', ['maker']);
  buyer = await stage.play('member', ['buyer', 1_000_000]);
  template = await stage.play('registration', [owner]);
  const registered = registration(HOSTILE);
  const codes = await batch([owner], 'register_asset', [registered, registration('Resold')]);
  for (const code of codes) await stage.play('certify', [code]);
  [source, resold] = codes;
  grant = await stage.play('operate', [owner, source, maker]);
  const order = await stage.play('order', [buyer, await stage.play('listing', [owner, source, maker, grant])]);
  await act(maker, 'deliver', { order, delivered: registered.content });
  await act(buyer, 'accept_delivery', { order, received: registered.content });
  await act('X-DATA-EXCHANGE', 'settle_order', { order });
  await act([owner, buyer], 'trade_ownership', sale(resold, owner, buyer, 123_456));
  await act([buyer, owner], 'trade_ownership', sale(resold, buyer, owner, 200_000));
  await stage.play('refused', ['NOT_ASSET_AUTHORITY', buyer, 'certify_asset'], { asset: source });
  page = await stage.open('#/market?day=all', { as: 'X-INFORMATISATION-AUTHORITY' });
});
after(() => stage.close());

test('a visitor on a phone sees no trades, and a hostile title stays text', async () => {
  const phone = await stage.open('#/market', { language: 'zh', phone: true });
  await phone.getByRole('button', { name: '登录查看成交' }).waitFor();
  await visit(`#/product/${source}?tab=history`, phone);
  await region('时间线', phone).getByText('某机构结算了订单。').waitFor();
  assert.equal(await phone.locator('h1').innerText(), HOSTILE);
  assert.equal(await phone.locator('main img').count(), 0);
  assert(!(await phone.locator('main').innerText()).includes(buyer));
  assert(await phone.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await phone.close();
});

test('a supervisor clicks from the totals down to a trade and its voucher', async () => {
  assert.equal(await page.locator('.stat strong').first().innerText(), '¥3,334.56');
  await region('Top sellers').getByRole('link', { name: maker }).click();
  await region('Trades').getByText('¥2,000.00').waitFor({ state: 'detached' });
  await region('Trades').locator('tbody a').first().click();
  const dialogue = page.getByRole('dialog');
  await dialogue.getByText(`¥50.00 · ${owner}`).waitFor();
  const { trade } = await cli(['verify', await saved(dialogue.getByRole('button', { name: 'Download voucher' }))]);
  assert.deepEqual([trade.kind, trade.seller.id], ['licence', maker]);
  await stage.dismiss(page);
});

test('refusals and the period lead to their rows', async () => {
  await visit('#/market?day=all');
  await region('Refusals by reason').locator('[href*=NOT_ASSET_AUTHORITY]').click();
  await region('Refused operations')
    .getByRole('row')
    .filter({ hasText: buyer })
    .filter({ hasText: /authority/ })
    .waitFor();
  await page.getByLabel('Last day').fill('2020-05-03');
  await region('Top sellers').getByText('None in this period.').waitFor();
  await region('Alerts').getByText('No alerts of this period are open.').waitFor();
});

test('an asset tells its story, and proves who could use it before a freeze', async () => {
  await visit(`#/product/${source}?tab=history`);
  await region('Time line').getByText(`settled an order: ${buyer} paid ¥100.00 for a licence.`).waitFor();
  await openTab('Rights');
  const licence = region('Who may use it').getByRole('row').filter({ hasText: buyer });
  await licence.getByText('In force').waitFor();
  await openTab('Record');
  const second = Math.floor(Date.now() / 1000) * 1000;
  await page.getByRole('button', { name: 'Freeze', exact: true }).click();
  await page.getByLabel('Reason').fill(HOSTILE);
  await page.getByLabel('Case number').fill('2026/17');
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForFunction((end) => Date.now() > end, second + 1000);
  await stage.sign(page);
  await page.locator('.notice.bad').filter({ hasText: 'This asset is frozen' }).getByText(HOSTILE).waitFor();
  await openTab('Rights');
  await licence.getByText('Not usable').waitFor();
  await stage.shot(page, 'asset-frozen');

  const beijing = new Date(second + DAY_MS / 3).toISOString();
  await page.getByLabel('On this day').fill('2020-05-03');
  await page.getByText('The asset was not registered yet').waitFor();
  await page.getByLabel('Time of day').fill(beijing.slice(11, 19));
  await page.getByLabel('On this day').fill(beijing.slice(0, 10));
  await licence.getByText('In force').waitFor();
  const { fact } = await cli(['verify', await saved(licence.getByRole('button'))]);
  assert.equal(fact.value.holder, buyer);
  await page.getByText(`As of height ${fact.at} `).waitFor();
  await openTab('Record');
  await page.getByText('This asset is frozen').waitFor();
  await act('X-INFORMATISATION-AUTHORITY', 'lift_freeze', { subject: `asset/${source}`, reason: 'cleared' });
  await page.getByText('This asset is frozen').waitFor({ state: 'detached' });
  await openTab('History');
  await region('Time line').getByText('Reason: cleared').waitFor();
});

test('a picture of 500 boxes has no overlaps and follows the keyboard', async () => {
  template = await stage.play('registration', [maker]);
  const inputs = [
    { asset: source, grant },
    { asset: resold, grant: await stage.play('operate', [owner, resold, maker]) },
  ];
  const products = await batch(
    [maker],
    'aggregate_assets',
    Array.from({ length: 249 }, (_, n) => ({ inputs, output: registration(`Product ${n}`) })),
  );
  await batch(
    [AUTHORITY],
    'review_grading',
    products.slice(0, -1).map((asset) => ({ asset, level: 'GENERAL', evidence: hex() })),
  );
  await stage.play('certify', [products.at(-1)]);
  await batch(
    [AUTHORITY],
    'certify_asset',
    products.slice(0, -1).map((asset) => ({ asset })),
  );
  await batch(
    [maker, buyer],
    'trade_ownership',
    products.map((asset) => sale(asset, maker, buyer, 1000)),
  );

  await visit(`#/product/${products[0]}?tab=rights`);
  const left = async (role) => (await page.locator(`.box.${role}`).first().boundingBox()).x;
  assert((await left('source')) < (await left('subject')) && (await left('subject')) < (await left('buyer')));
  await page.locator('.box.source', { hasText: HOSTILE }).click();
  await region('Chosen box').getByRole('link', { name: HOSTILE }).click();
  await page.getByRole('heading', { level: 1, name: HOSTILE }).waitFor();
  await openTab('Rights');
  await page.locator('.box').nth(499).waitFor();
  const boxes = await page.locator('.box').evaluateAll((all) => all.map((box) => box.getBoundingClientRect().toJSON()));
  const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  assert.equal(boxes.length, 500);
  assert(!boxes.some((a) => boxes.some((b) => overlap(a, b))));
  await stage.shot(page, 'asset-500');
  await page.locator('.box.subject').press('ArrowDown');
  await region('Chosen box').getByRole('link', { name: 'Product 0' }).waitFor();
});

test('a long list turns its pages and exports all of them', async () => {
  await batch([owner], 'settle_order', Array(1020).fill({ order: 'none' }), false);
  await visit(`#/market?day=all&kind=refusal&party=${owner}`);
  const list = region('Refused operations');
  await list.getByLabel('Order in time').selectOption('asc');
  await list.locator('tbody tr:first-child a[href$=".0.0"]').waitFor();
  await list.getByRole('button', { name: 'Next' }).click();
  await list.locator('tbody tr:first-child a[href$=".15.0"]').waitFor();
  await list.getByLabel('Order in time').selectOption('desc');
  await list.locator('tbody tr:first-child a[href$=".59.0"]').waitFor();
  const csv = await readFile(await saved(list.getByRole('button', { name: 'Export' })), 'utf8');
  assert.equal(new Set(csv.split('\n').filter((line) => line.includes('settle_order'))).size, 1020);
});

test('the trace of a copy names its original', async () => {
  const { content } = (await cli(['get', `/v1/assets/${source}`, '--as', owner])).asset;
  const copy = await act(buyer, 'register_asset', await stage.play('registration', [buyer], { content }));
  await visit(`#/trace/${copy}`);
  const matches = page.locator('[data-test=matches]');
  await matches.getByText('Copy without a title').waitFor();
  await matches.locator('.row').first().getByText(HOSTILE).waitFor();
});
