// Goal: a series is sold, subscribed to, published, corrected, repriced, renewed, refunded and supervised in a browser alone.
// Method: each party has a page behind `sanquan console`. The first approvals are by command. proofreader.mjs reads the new pages.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { cast, Story } from './story.mjs';

const day = (date, mm) => fileOf(`rain-${date}.csv`, `station,day,mm\nDali,${date},${mm}\n`);
const [FIRST, SECOND, FIXED, THIRD] = [
  day('2026-12-25', 1),
  day('2026-12-26', 200),
  day('2026-12-26', 2),
  day('2026-12-27', 3),
];
let stage, seller, buyer, code, month;

const visit = ({ page }, hash) => page.evaluate((to) => (location.hash = to), hash);
const approve = (office, ...subjects) => stage.play('cli', ['approve', ...subjects, '--wait', '--as', office]);
const edition = ({ page }, number) => page.locator(`[data-test=edition-${number}]`);
const press = (place, name) => place.getByRole('button', { name, exact: true }).click();
const balance = () => stage.play('balance', [cast.buyer]).then(Number);

async function approveListings() {
  const { listings } = await stage.play('get', ['/v1/market/listings?status=COMPLIANCE_CHECK']);
  const operations = listings.map(({ id }) => ({ change_listing: { listing: id, change: 'APPROVE' } }));
  await stage.play('cli', ['submit', '--file', '-', '--wait', 'final'], {
    stdin: JSON.stringify({ as: cast.exchange, operations }),
  });
  return listings.map(({ id }) => id);
}

async function received({ page }, start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  return [file.suggestedFilename(), readFileSync(await file.path(), 'utf8')];
}

async function order(button) {
  await buyer.click(button);
  const [name] = await received(buyer, () => stage.sign(buyer.page));
  await buyer.click('Accept and pay');
  await received(buyer, () => stage.sign(buyer.page)); // the voucher
  return name;
}

const readsWell = async ({ page }, name) => assert.deepEqual(await proofread(stage, page, name), []);

before(async () => {
  stage = await startStage({ forward: true });
  const story = new Story(stage);
  await story.join(cast.seller, '滇池气象服务有限公司', 'Lake Weather');
  await story.join(cast.buyer, '滇池轮渡有限公司', 'Lake Ferry');
  [seller, buyer] = [await openConsoleAs(stage, cast.seller), await openConsoleAs(stage, cast.buyer)];
});
after(() => stage.close());

test('a seller sells a series with three plans, which the shop shows as one product', async () => {
  await visit(seller, '#/sell');
  await seller.form.locator('[type=file]').setInputFiles(FIRST);
  await seller.form.getByText('Fingerprint taken').waitFor();
  await seller.submit({
    Title: 'Daily rainfall',
    Updates: { option: 'R/P1D' },
    Sector: { option: 'S01' },
    'Kind of data': { option: 'ENTERPRISE_DATA' },
    Price: '300',
    'Licence term': '30',
    'Earlier editions': { option: { label: 'All' } },
  });
  await seller.sees('Buyers on other computers cannot download');
  code = seller.page.url().split('/').pop();
  await approve('secrecy-authority', code);
  await approve('sector-authority', code);
  await seller.click('Put it on sale');
  assert.match(await stage.sign(seller.page), /30 days' subscription to Daily rainfall.*¥300.00/s);
  [month] = await approveListings();

  await visit(seller, `#/product/${month}`);
  await seller.act('Add a plan', { Price: '3,000' });
  await seller.act('Add a trial', {});
  assert.equal((await approveListings()).length, 2);
  await visit(buyer, '#/shop');
  await buyer.sees('3 plans');
  assert.equal(await buyer.page.locator('[data-test=offer]').count(), 1);
  assert.match(await buyer.page.locator('[data-test=offer]').innerText(), /Updated daily.*¥300.00 \/ 30 days/s);
  await stage.shot(buyer.page, 'series-shop');
});

test('a subscriber gets each edition and its correction, checked against the fingerprint', async () => {
  await buyer.follow('Daily rainfall');
  assert.equal(await order('Subscribe'), '000001-rain-2026-12-25.csv');
  await seller.act('Publish an edition', { 'Data file': SECOND, Note: '<b>Storm</b>' });
  await press(edition(seller, 2), 'Correct');
  await seller.submit({ 'Data file': FIXED, Note: 'Gauge 4 corrected' });
  await edition(seller, 2).getByText('Corrected by edition 3').waitFor();

  await visit(buyer, `#/product/${month}`);
  await edition(buyer, 2).getByText('<b>Storm</b>').waitFor();
  for (const [number, name, file] of [
    [1, '000001-rain-2026-12-25.csv', FIRST],
    [3, '000002.3-rain-2026-12-26.csv', FIXED],
  ])
    assert.deepEqual(await received(buyer, () => press(edition(buyer, number), 'Download')), [name, `${file.buffer}`]);

  // A service that sends other bytes of the same length.
  await buyer.page.route('**/v1/files/*edition=2*', async (route) =>
    route.fulfill({ response: await route.fetch(), body: `${SECOND.buffer}`.replace('200', '999') }),
  );
  await press(edition(buyer, 2), 'Download');
  await edition(buyer, 2).getByText('so it was not saved').waitFor();
  await readsWell(buyer, 'series-subscriber');
});

test('the owner traces a file to its edition, its holder and its money, which a visitor cannot see', async () => {
  await visit(seller, '#/trace');
  await seller.main.getByLabel('Choose a file').setInputFiles(FIXED);
  const card = (name) => seller.page.locator(`[data-test=${name}]`);
  await card('matches').getByText('edition 3').waitFor();
  await card('holders')
    .getByRole('row', { name: /Lake Ferry paid .*edition 3/ })
    .waitFor();
  await card('deals')
    .getByRole('row', { name: /Lake Ferry ¥300.00/ })
    .waitFor();
  await seller.sees('payments before any refunds');
  await readsWell(seller, 'series-trace');
  const visitor = await stage.open(`#/trace/${code}`);
  await visitor.getByText('Whether others hold it is hidden from you').waitFor();
  assert.doesNotMatch(await visitor.locator('main').innerText(), /Lake Ferry/);
  await visitor.close();
  await visit(seller, `#/product/${month}`);
});

test('an old link leads to the new price, and a private offer renews the subscription', async () => {
  await seller.click('Change the price');
  await seller.sees('One customer’s licence runs on unchanged');
  await stage.shot(seller.page, 'series-reprice');
  await seller.submit({ 'New price': '350' });
  await seller.sees('These stay on sale until then');
  await readsWell(seller, 'series-seller');
  await approveListings();
  const visitor = await stage.open(`#/product/${month}`);
  await visitor.getByText('The seller has changed its terms').waitFor();
  await visitor.locator('.price').getByText('¥350.00').waitFor();
  await stage.shot(visitor, 'series-visitor');
  await visitor.close();

  for (const Price of ['100', '280']) {
    await seller.visit(`product/${month}`);
    await seller.act('Make a private offer', { Buyer: { party: cast.buyer }, Price });
    if (Price === '100') await seller.act('Withdraw the offer', { Reason: 'A slip' });
  }
  const paid = await balance();
  await buyer.visit('inbox');
  await buyer.click('See the offer');
  await buyer.sees('Your price: ¥280.00');
  await stage.shot(buyer.page, 'series-offer');
  await buyer.click('Renew');
  assert.match(await stage.sign(buyer.page), /¥280.00/);
  await buyer.act('Confirm the renewal');
  assert.equal(paid - (await balance()), 28_000);
  const [{ licences }] = (await stage.play('get', ['/v1/holdings', cast.buyer])).holdings;
  assert.equal(licences[1].until_ms - licences[0].until_ms, 30 * 86_400_000);

  await visit(seller, `#/product/${month}?tab=customers`);
  await seller.follow('See or refund');
  await seller.act('Refund', { Sum: '50', Reason: 'A late day' });
  await seller.sees('The seller has given back ¥50.00');
  assert.equal(paid - (await balance()), 23_000);
  await stage.shot(seller.page, 'series-refund');
  await buyer.visit('purchases');
  await buyer.sees('Running');
  await stage.shot(buyer.page, 'series-holdings');
});

test('a refund of another program is paid again only on request', async () => {
  const [id, had] = [/O-[\w-]+/.exec(seller.page.url())[0], await balance()];
  const refund = (...words) => stage.play('cli', ['refund', id, '--money', ...words, '--as', cast.seller]);
  await refund('50.00:CNY');
  assert.equal(await balance(), had);
  await refund('2.00:CNY', '--reference', `refund-${id}-200CNY`);
  await seller.click('Refund');
  for (const Sum of ['50', '2']) {
    await seller.fill({ Sum, Reason: 'A late day' });
    await seller.click('Continue');
    await seller.sees('Pay it a second time');
    await seller.sees('This sum was refunded before');
  }
  await seller.submit({ 'Pay it a second time': { option: 'yes' } });
  assert.equal((await balance()) - had, 400);
});

test('earlier refunds count towards a ruling, and the signer reads so', async () => {
  const order = /O-[\w-]+/.exec(seller.page.url())[0];
  const read = () => stage.play('get', [`/v1/market/orders/${order}`, cast.buyer]);
  const { deposit, account } = await read();
  assert.equal(deposit.refunded_ahead.amount, account.returned.amount);
  await stage.play('do', [cast.buyer, 'complain'], { order, reason: 'Late again', evidence: 'ab'.repeat(32) });
  const exchange = await openConsoleAs(stage, 'X-DATA-EXCHANGE');
  await exchange.visit(`dispute/${order}`);
  await exchange.click('Refund the buyer');
  const yuan = ({ amount }) => `¥${(amount / 100).toFixed(2)}`;
  await exchange.page.getByText(`a further ${yuan(account.held)}. The ${yuan(account.returned)} that`).waitFor();
  await exchange.page.close();
  await stage.play('do', [cast.buyer, 'withdraw_complaint'], { order });
});

test('an office reviews each edition and stops one, and the seller appeals', async () => {
  const office = await openConsoleAs(stage, 'X-SECRECY-AUTHORITY');
  await visit(office, `#/asset/${code}`);
  await office.act('Review each edition');
  await visit(seller, `#/asset/${code}`);
  await seller.act('Publish an edition', { 'Data file': THIRD });
  await edition(seller, 4).getByText('Waits for an office').waitFor();
  await office.visit('inbox');
  await office.act('Approve');
  await visit(office, `#/asset/${code}`);
  await press(edition(office, 4), 'Stop');
  await office.submit({ Reason: 'A restricted gauge' });

  await seller.visit('inbox');
  await seller.act('Appeal', { Reason: 'The gauge is public' });
  await visit(seller, `#/asset/${code}`);
  await edition(seller, 4).getByText('Under appeal').waitFor();
  await press(edition(seller, 1), 'Withdraw');
  await seller.sees('also delete it under Products');
  await seller.submit({ Reason: 'Too old' });
  await seller.act('Allow a publisher', { Publisher: { party: cast.seller }, 'With which keys': { option: 'yes' } });
  await seller.sees('and its servers may publish');
  await readsWell(seller, 'series-asset');

  await buyer.follow('Download editions');
  await edition(buyer, 4).getByText('A restricted gauge').waitFor();
  assert.equal(await edition(buyer, 4).getByRole('button').count(), 0);
  assert.equal((await received(buyer, () => press(edition(buyer, 1), 'Download')))[1], `${FIRST.buffer}`);
});
