// Goal: every page speaks words in both languages, has no serious barrier and fits a phone, and the bundle is small.
// Method: each role opens its pages on a ledger with a story, and proofreader.mjs reads them. SANQUAN_SHOTS keeps the pictures.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { barriers, sidewaysScrolling, wrongWords } from './proofreader.mjs';
import { settled } from './reads.mjs';
import { files, startStage } from './stage.mjs';
import { cast, tellStory } from './story.mjs';

const [DESKTOP, PHONE] = [
  { width: 1280, height: 860 },
  { width: 390, height: 844 },
];

// {name} is an id of the story. After " > " stands a button, whose dialogue is read too.
const VISITS = {
  visitor: [
    'shop',
    'product/{listing}',
    'asset',
    'join',
    'join?purpose=new_key',
    'settings/team/{buyer}',
    'market',
    'tender',
    'policy',
    'trace',
    'verify',
    'network',
    'search/lake',
  ],
  buyer: [
    'settings',
    'settings/mandates',
    'settings/more',
    'shop',
    'product/{listing}',
    'order/{settled}',
    'order/{settled}?tab=account',
    'order/{settled}?tab=details',
    'purchases/orders',
    'purchases/offers',
    'purchases',
    'purchases/licences',
    'finance/statement',
    'finance',
    'record/statement/{opinion}',
    'record/organisation/{seller}',
  ],
  seller: [
    'inbox',
    'products/offers',
    'products',
    'products/new',
    'product/{fresh}?tab=sale',
    'finance',
    'finance/statement',
    'finance/issue',
    'finance/received',
    'products/files',
    'settings/notices',
    'products/import',
    'products/provide',
    'products/entrusted',
    'products/entrust',
    'product/{listing}',
    'product/{listing}?tab=sale',
    'product/{listing}?tab=customers',
    'order/{funded}',
    'record/grant/{grant}',
    'record/transaction/{refusal}',
  ],
  exchange: ['inbox', 'purchases/orders', 'products/offers', 'settings/tariff', 'dispute/{disputed}'],
  bank: ['inbox', 'finance', 'bank', 'join/{buyer}'],
  authority: [
    'inbox',
    'market',
    'alert',
    'alert/{alert}',
    'report',
    'product/{asset}?tab=record',
    'product/{asset}?tab=rights',
    'product/{frozen}?tab=history',
    'trace/{asset}',
    'product/{frozen}?tab=record',
    'policy?tab=requirements',
    'policy/staff-credential',
    'record/block/5',
  ],
  leader: ['inbox', 'proposal', 'proposal/{proposal} > Vote for'],
};
let stage, page, ids;

const button = (name) => page.getByRole('button', { name, exact: true }).first();
const speak = (language) => page.locator('header [lang]').filter({ hasText: language }).dispatchEvent('click');

async function open(address) {
  await page.evaluate((hash) => (location.hash = hash), `#/${address.replace(/\{(\w+)\}/, (_, name) => ids[name])}`);
  await settled(page);
}

async function become(reader) {
  await open('verify');
  if (await button('Sign out').count()) await button('Sign out').click();
  if (cast[reader]) await stage.signIn(page, cast[reader]);
}

async function proofread(reader, visit) {
  const [address, click] = visit.split(' > ');
  const name = `${reader}-${address.replace(/\W+/g, '-').replace(/-$/, '')}`;
  await open(address);
  if (click) {
    await button(click).click();
    await page.locator('[data-test=sign]:enabled').waitFor();
    await settled(page);
  }
  const found = await wrongWords(page, 'en');
  if (await button('Try again').count()) found.push(`an error: ${await page.getByRole('alert').first().innerText()}`);
  await stage.shot(page, `${name}.en`);
  await page.setViewportSize(PHONE);
  found.push(...(await barriers(page)), ...(await sidewaysScrolling(page)));
  await stage.shot(page, `${name}.phone`);
  if (click) await stage.dismiss(page);
  await speak('中文');
  await settled(page);
  found.push(...(await sidewaysScrolling(page)));
  await stage.shot(page, `${name}.zh-phone`);
  await page.setViewportSize(DESKTOP);
  found.push(...(await wrongWords(page, 'zh')));
  await stage.shot(page, `${name}.zh`);
  await speak('English');
  return [...new Set(found)].map((fault) => `${address}: ${fault}`);
}

before(async () => {
  stage = await startStage({ flags: ['--policy', 'yunnan'] });
  ids = { ...cast, ...(await tellStory(stage)) };
  page = await stage.open('#/verify');
});
after(() => stage.close());

test('no page is left out', () => {
  const visited = Object.values(VISITS).flatMap((visits) => visits.map((visit) => /^\w+/.exec(visit)[0]));
  const pages = readdirSync(new URL('../src/pages', import.meta.url), { recursive: true })
    .filter((path) => path.endsWith('Page.vue'))
    .map((path) => path.split('/')[0]);
  assert.deepEqual(new Set(visited), new Set(pages));
});

test('the proofreader finds machine text, except where it may stand', async () => {
  const wrong = ['L-a80846ba00112233', 'X-FERRY', 'S01', 'STEP_CLEANING', '500 CNY', 'price gteq 1', 'sanquan attest'];
  wrong.push('2026-12-26T03:51:41Z', 'not a party', '签名门限');
  const sample = await stage.browser.newPage();
  await sample.setContent(`${wrong.map((text) => `<p>${text}</p>`).join('')}
    <dl><dt>授权</dt><dd>授权</dd></dl>
    <p class="code">X-FERRY</p><p translate="no">Lake Ferry</p><details><summary>详情</summary>S01<p>S01</p></details>`);
  const found = await wrongWords(sample, 'zh');
  await sample.close();
  assert.deepEqual(
    found.map((fault) => fault.split(': ')[1]),
    [...wrong, '授权'],
  );
});

test('the Tab key stays in a dialogue, and a phone’s header is one line', async () => {
  await button('Sign in').click();
  await page.getByText('My key is kept elsewhere').waitFor();
  for (const key of ['Tab', 'Shift+Tab'].flatMap((one) => Array(7).fill(one))) {
    await page.keyboard.press(key);
    assert(await page.evaluate(() => Boolean(document.activeElement.closest('[role=dialog]'))));
  }
  await stage.dismiss(page);
  await page.setViewportSize(PHONE);
  assert((await page.getByRole('banner').boundingBox()).height < 70);
  await button('Menu').click();
  await stage.shot(page, 'menu.phone');
  await page.getByRole('link', { name: 'Market', exact: true }).click();
  await page.getByRole('link', { name: 'Market', exact: true }).waitFor({ state: 'hidden' });
  await page.setViewportSize(DESKTOP);
});

for (const [reader, visits] of Object.entries(VISITS))
  test(`the ${reader} reads words`, async () => {
    await become(reader);
    const found = [];
    for (const visit of visits)
      found.push(...(await proofread(reader, visit).catch((error) => [`${visit}: ${error.message}`])));
    assert(found.length === 0, found.join('\n'));
  });

test('a record leads to its real page', async () => {
  await open('search/{proposal}');
  assert(page.url().endsWith(`#/proposal/${ids.proposal}`));
  await open('record/listing/{listing}');
  assert(page.url().endsWith(`#/product/${ids.listing}`));
});

test('both sides see the two open orders as pending, and not the settled one', async () => {
  for (const [reader, title] of Object.entries({ seller: 'From your sales', buyer: 'For your purchases' })) {
    await become(reader);
    await open('finance');
    const pending = page.locator('[data-test=pending]');
    assert.equal(await pending.locator('h3').innerText(), title);
    assert.equal(await pending.locator('strong').innerText(), '¥10,000.00');
  }
});

test('the console is below 1 MB compressed', () => {
  const assets = readdirSync(join(files, 'assets')).map((name) => readFileSync(join(files, 'assets', name)));
  const bytes = assets.reduce((sum, content) => sum + gzipSync(content).length, 0);
  assert(bytes < 1_000_000, `${bytes} bytes`);
});
