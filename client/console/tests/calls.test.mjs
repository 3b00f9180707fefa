// Goal: the console says what calls cost and what they have cost, tells a sealed order's story, and offers no refused step.
// Method: the test sends the operations that the parties' programs would, and reads the pages.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { after, before, test } from 'node:test';
import { generateKey, toHex } from '../../typescript/dist/index.js';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { barriers, sidewaysScrolling, wrongWords } from './proofreader.mjs';
import { settled } from './reads.mjs';
import { startStage } from './stage.mjs';

const LONG = Boolean(process.env.SANQUAN_LONG);
const SELLER = 'X-PLATFORM-COMPANY';
const ROUTES = [
  { name: 'forecast', method: 'POST', about: 'Tomorrow by city' },
  { name: 'rain', method: 'GET' },
];
const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts)).digest();
const cny = (fen) => ({ currency: 'CNY', amount: String(fen) });
let stage, owner, buyerId, buyer, seller, api, file;

const act = (signer, operation, fields) => stage.play('do', [signer, operation], fields);
const buttons = (clerk) => clerk.main.getByRole('button').allInnerTexts();

async function member(id, zh, en) {
  const keys = [JSON.parse((await stage.play('cli', ['--json', 'key', 'new', id])).stdout).registration];
  const organisation = { id, name: { zh, en }, kind: 'ENTERPRISE', region: '530000', keys, threshold: 1 };
  await act('X-INFORMATISATION-AUTHORITY', 'register_organisation', organisation);
  await act('X-DATA-EXCHANGE', 'grant_role', { organisation: id, role: 'EXCHANGE_MEMBER' });
  return id;
}

async function listed(title, changes) {
  const [{ dataset }, content] = [await stage.play('registration', [owner]), toHex(randomBytes(32))];
  const asset = await stage.play('asset', [owner], {
    content,
    dataset: { ...dataset, title, publisher: 'Lake Weather' },
  });
  const grant = await stage.play('operate', [owner, asset, SELLER]);
  return { asset, content, grant, listing: await stage.play('listing', [owner, asset, SELLER, grant], changes) };
}

const clerkOf = (id) => openConsoleAs(stage, id);

async function proofread({ page }, name, language) {
  await settled(page);
  await stage.shot(page, `calls-${name}-${language}`);
  const faults = [await wrongWords(page, language), await sidewaysScrolling(page), LONG ? await barriers(page) : []];
  stage.faults.push(...faults.flat().map((fault) => `${name} in ${language}: ${fault}`));
}

/** Opens a page afresh and proofreads it. A long run also reads it in Chinese on a phone. */
async function read(clerk, hash, name, ...texts) {
  const { page } = clerk;
  await page.evaluate(() => (location.hash = '#/verify'));
  await page.locator('[type=file][multiple]').waitFor({ state: 'attached' });
  await page.evaluate((to) => (location.hash = to), hash);
  for (const text of texts) await clerk.sees(text);
  await proofread(clerk, name, 'en');
  if (!LONG) return;
  await page.getByText('Done. It is on the ledger.').waitFor({ state: 'detached' });
  const desktop = page.viewportSize();
  await clerk.click('中文');
  await page.setViewportSize({ width: 390, height: 844 });
  await proofread(clerk, name, 'zh');
  await page.setViewportSize(desktop);
  await clerk.click('English');
}

before(async () => {
  stage = await startStage();
  [owner, buyerId] = [
    await member('X-OWNER', '湖区气象', 'Lake Weather'),
    await member('X-BUYER', '湖区轮渡', 'Lake Ferry'),
  ];
  await act('X-SETTLEMENT-BANK', 'issue_money', { to: buyerId, money: cny(50_000), reference: 'first' });
  const calls = { routes: ROUTES, price: cny(1), per_calls: 5, window: 100 };
  api = await listed({ en: 'Live weather', zh: '实时天气' }, { mode: 'AUTHORISE_MODE', price: null, split: [], calls });
  file = await listed({ en: 'Daily rainfall', zh: '逐日降雨量' });
  await act(owner, 'make_statement', { form: 'sealed-consent', subject: `asset/${file.asset}` });
  await act(SELLER, 'make_statement', { form: 'sealed-offer', subject: `listing/${file.listing}` });
  [buyer, seller] = [await clerkOf(buyerId), await clerkOf(SELLER)];
});

after(() => stage.close());

test('the shop and the products say what is sold, and what a buyer does next', async () => {
  await read(buyer, '#/shop', 'shop', '¥0.002 / call', 'Sealed delivery');
  await read(buyer, `#/product/${file.listing}`, 'sealed-product', 'the seller is paid if nobody decides');
  await read(buyer, `#/product/${api.listing}`, 'product', 'Tomorrow by city', '¥0.002 per call', 'Your own program');
  assert.equal(await buyer.main.locator('[data-test=buy]').count(), 0);
  const command = await buyer.main.locator('details .code').textContent();
  assert.equal(command, `sanquan call ${api.listing} forecast --as ${buyerId} --limit 2.00:CNY`);
});

/** Settles an order of calls, opens a meter on these terms, and has the seller claim some of its calls. */
async function call(order, terms, calls) {
  const key = generateKey();
  await act(SELLER, 'deliver', { order, delivered: api.content });
  if (!terms.deposit) await act(buyerId, 'accept_delivery', { order, received: api.content });
  await act(buyerId, 'settle_order', { order });
  const meter = await act(buyerId, 'open_meter', {
    reference: order,
    order,
    key: key.publicKey,
    until_ms: Date.now() + 3_600_000,
    ...terms,
  });
  const { chain_id } = await stage.play('get', ['/v1/status']);
  const total = [
    Buffer.from('sanquan/meter-total/v1\0'),
    Buffer.from(chain_id, 'hex'),
    Buffer.from(`${meter}\n${calls}`),
  ];
  await act(SELLER, 'claim_meter', { meter, calls, total: calls, signature: toHex(key.sign(Buffer.concat(total))) });
  return meter;
}

test('both parties see the usage, and closing returns the deposit', async () => {
  const order = await stage.play('order', [buyerId, api.listing], { price: null });
  await call(order, { calls: 5000, deposit: cny(1000) }, 1500);
  await read(buyer, `#/order/${order}`, 'order', '1,500', '¥3.00', '¥7.00', 'How to call');
  await buyer.click('Stop calling');
  assert.equal(await stage.sign(buyer.page), 'You stop calling Live weather.');
  await buyer.sees('Ended; the seller can claim');
  assert.deepEqual(await buyer.main.locator('[data-test=usage] button').count(), 0);
  await read(seller, '#/inbox', 'tasks', 'A meter has ended');
  await read(seller, `#/product/${api.listing}?tab=customers`, 'seller', '1,500');
  await seller.click('Close the meter');
  assert.match(await stage.sign(seller.page), /close the meter for Live weather and return ¥7.00/);
  await read(buyer, '#/finance', 'finance', 'Deposit returned', '1,500');
  await read(buyer, '#/finance/statement', 'statement', 'Deposit for calls returned');
  await read(await clerkOf(owner), `#/product/${api.asset}?tab=history`, 'asset', '1,500 calls', 'opened a meter');
});

test('a sealed order tells how a cheat was proven, and offers only steps that pass', async () => {
  const order = await stage.play('order', [buyerId, file.listing], { sealed_content: file.content });
  const [page, piece] = [`#/order/${order}`, randomBytes(100)];
  await read(buyer, page, 'sealed-ordered', 'Fetch and confirm the sealed copy', 'A program on your computer');
  const copy = { order, length: piece.length, root: toHex(sha256(Buffer.alloc(9), sha256(piece))) };
  await act(buyerId, 'confirm_copy', copy);
  await buyer.sees('Sealed copy confirmed');
  assert.deepEqual(await buttons(buyer), []);
  await read(seller, page, 'sealed-confirmed', 'Release of the key');
  assert.deepEqual(await buttons(seller), ['Cancel and refund']);
  await read(seller, '#/purchases/orders', 'sealed-orders', 'Next: Release of the key');
  assert(!(await buttons(seller)).includes('Deliver'));

  await act(SELLER, 'release_key', { ...copy, key: toHex(randomBytes(32)) });
  await read(buyer, '#/inbox', 'sealed-tasks', 'Open and check the file');
  await act(buyerId, 'prove_bad_chunk', { order, index: 0, piece: toHex(piece) });
  await read(buyer, page, 'sealed-proven', 'Key released', 'Wrong content proven', '¥100.00 went back to the buyer');
  assert.deepEqual(await buttons(buyer), []);
  await read(seller, `#/product/${file.asset}?tab=history`, 'sealed-asset', 'proved that a delivery was wrong');
});

test('a package is a deposit, whose rest the buyer gets back after a referral and an appeal', async () => {
  const constraints = [{ left_operand: 'count', operator: 'lteq', right_operand: ['10'] }];
  const listing = await stage.play('listing', [owner, api.asset, SELLER, api.grant], {
    constraints,
    calls: { routes: ROUTES, window: 5 },
  });
  await read(buyer, `#/product/${listing}`, 'package', '¥100.00 waits in escrow');
  const order = await stage.play('order', [buyerId, listing]);
  await act(SELLER, 'close_meter', { meter: await call(order, { calls: 10 }, 3), all_claimed: true });
  const before = await stage.play('balance', [buyerId]);
  await read(buyer, '#/purchases/orders', 'deposits', 'Next: Call, or complain');
  await read(buyer, `#/order/${order}`, 'deposit', 'Calls claimed: 3 of 10', 'the ¥70.00 that is left');
  await buyer.act('Complain', { Reason: 'It is slow.' });
  await buyer.act('Withdraw the complaint');
  await buyer.sees('Complaint withdrawn');
  await buyer.act('Complain', { Reason: 'It is down.' });

  await read(seller, '#/inbox', 'refer', 'It is down.');
  await seller.act('Take it to a supervisor', { Reason: 'It runs.' });
  await read(buyer, `#/dispute/${order}`, 'referred', 'It runs.', 'The money waits for that decision');
  await act('X-DATA-EXCHANGE', 'resolve_complaint', { order, refund: false, reason: 'It answers us.' });
  await buyer.act('Appeal', { Reason: 'It does not answer us.' });
  const supervisor = await clerkOf('X-INFORMATISATION-AUTHORITY');
  await read(supervisor, `#/dispute/${order}`, 'appealed', 'It answers us.', '¥70.00 stays in the deposit');
  await supervisor.act('Refund the buyer', { Reason: 'The logs show it.' });
  await buyer.act('Take your refund');
  await read(buyer, `#/order/${order}`, 'returned', 'Deposit returned, and the licence ended', 'Partly refunded');
  assert.equal(await buyer.main.getByText('Settled', { exact: true }).count(), 0);
  assert.equal(await stage.play('balance', [buyerId]), before + 7000);
});

test('a seller requires sealed delivery, and the page then names the program that buys', async () => {
  await seller.page.evaluate((hash) => (location.hash = hash), `#/product/${file.asset}?tab=sale`);
  await seller.act('Add another listing', { Price: '7', 'Sealed delivery': { option: 'sealed' } });
  const { listings } = await stage.play('get', ['/v1/market/listings']);
  const listing = listings.find(({ status }) => status === 'COMPLIANCE_CHECK').id;
  await act('X-DATA-EXCHANGE', 'change_listing', { listing, change: 'APPROVE' });
  await read(
    buyer,
    `#/product/${listing}`,
    'sealed-only',
    'Sealed delivery is required',
    'The seller delivers only sealed',
  );
  assert.equal(await buyer.main.locator('[data-test=buy]').count(), 0);
});

test('an office reads a new route and its example answer, and reviews it', async () => {
  const answer = '{"rain_mm": ***, "note": "<b>"}';
  const route = { name: 'rain', method: 'GET', target: 'ab'.repeat(32), parameters: 'station', answer };
  const values = Object.entries(route).map(([name, value]) => ({ name, value }));
  await act(SELLER, 'make_statement', { form: 'api-route', subject: `asset/${api.asset}`, values });
  const office = await clerkOf('X-SECRECY-AUTHORITY');
  const record = `#/product/${api.asset}?tab=record`;
  await read(office, record, 'routes', 'GET rain', 'New or changed', answer);
  await office.visit('inbox');
  await office.click('Record the review');
  await office.fill({ Result: { option: 'passed' }, Evidence: fileOf('report.txt', 'No secrets.') });
  await office.form.locator('[type=submit]').click();
  await office.page.locator('[data-test=signing]').getByText(answer).waitFor();
  await stage.shot(office.page, 'calls-routes-signing');
  await stage.sign(office.page);
  await read(office, record, 'routes-reviewed', /^Reviewed$/);
});
