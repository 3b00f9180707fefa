// Goal: a seller's pages begin with its income, under all of its listings, and a phone shows every amount.
// Method: a product sells under two listings, with a refund and a complaint. The expected sums are worked out by hand.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { cast, Story } from './story.mjs';

const yuan = (amount) => ({ currency: 'CNY', amount: String(amount * 100) });
let stage, seller, tab;

async function shows(expected) {
  for (const [figure, text] of Object.entries(expected))
    assert.equal(await seller.page.locator(`[data-sum=${figure}]`).innerText(), text, figure);
}

before(async () => {
  stage = await startStage({ flags: ['--policy', 'yunnan'] });
  const story = new Story(stage);
  await story.join(cast.seller, '滇池气象服务有限公司', 'Lake Weather');
  await story.join(cast.buyer, '滇池轮渡有限公司', 'Lake Ferry');
  const { asset, content } = await story.register('每日降雨量', 'Daily rainfall');
  await stage.play('certify', [asset]);
  const { grant, listing } = await story.list(asset);
  const { settled } = await story.trade(listing, content);
  await story.act(cast.seller, 'refund_order', { order: settled, money: yuan(850), reason: 'Late', reference: 'late' });
  const dearer = await stage.play('listing', [cast.seller, asset, cast.seller, grant], {
    price: yuan(6000),
    split: [{ part: 'OWNER', organisation: cast.seller, basis_points: 10_000 }],
  });
  tab = `product/${dearer}?tab=customers`;
  seller = await openConsoleAs(stage, cast.seller);
});
after(() => stage.close());

test('Products, Finance and the product show one income, also after a new price', async () => {
  for (const address of ['products', 'finance', tab]) {
    await seller.visit(address);
    await shows({ received: '¥4,000.00', expected: '¥4,850.00', disputed: '¥4,850.00', deals: '3' });
    await seller.page.getByRole('img', { name: /^Income over time/ }).waitFor();
    assert.deepEqual(await proofread(stage, seller.page, `income-${address.split('/')[0]}`), []);
  }
  await shows({ paid: '¥15,000.00', returned: '¥850.00', held: '¥10,000.00', net: '¥4,150.00' });
});

test('a phone shows every amount without scrolling sideways', async () => {
  await seller.page.setViewportSize({ width: 390, height: 844 });
  const amounts = seller.page.locator('[data-sum], td.num');
  const edges = await amounts.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right));
  assert(edges.length > 20 && Math.max(...edges) <= 390, String(edges));
});

test('a month of refunds hangs below the axis', async () => {
  await seller.page.route(/table=sums/, async (route) => {
    const json = await (await route.fetch()).json();
    const [good, bad] = json.tables.find(({ name }) => name === 'months').rows;
    [good.received, bad.received] = ['300000', '-150000'];
    await route.fulfill({ json });
  });
  await seller.visit('products');
  const [good, bad] = await Promise.all([0, 1].map((at) => seller.main.locator('rect[rx]').nth(at).boundingBox()));
  await stage.shot(seller.page, 'income-months');
  assert(Math.abs(good.y + good.height - bad.y) < 1 && Math.abs(good.height - 2 * bad.height) < 1);
});
