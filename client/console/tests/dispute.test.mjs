// Goal: the console also covers trades that do not run smoothly: haggling, a refund, a panel, an appeal and a revoked right.
// Method: each party clicks at a portal, and the ledger's balances and records are checked.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';

const SELLER = 'X-PLATFORM-COMPANY';
const evidence = 'ab'.repeat(32);
let stage, ownerId, buyerId, listing, buyer, seller, exchange, negotiated;

const visit = (clerk, hash) => clerk.page.evaluate((address) => (location.hash = address), hash);
const seating = (members) => Object.fromEntries(members.map((party, index) => [`Member ${index + 1}`, { party }]));

async function turn(clerk, address, button, answers) {
  await clerk.visit(address);
  await clerk.act(button, answers);
}

before(async () => {
  stage = await startStage({ portal: true });
  ownerId = await stage.play('member', ['owner']);
  buyerId = await stage.play('member', ['buyer', 10_000]);
  const asset = await stage.play('asset', [ownerId]);
  listing = await stage.play('listing', [
    ownerId,
    asset,
    SELLER,
    await stage.play('operate', [ownerId, asset, SELLER]),
  ]);
  buyer = await openConsoleAs(stage, buyerId);
  seller = await openConsoleAs(stage, SELLER);
  exchange = await openConsoleAs(stage, 'X-DATA-EXCHANGE');
});
after(() => stage.close());

test('buyer and seller agree on a price', async () => {
  await visit(buyer, `#/product/${listing}`);
  await buyer.act('Propose a price', { Price: '80' });
  await seller.visit('inbox');
  await seller.follow('Answer');
  await seller.act('Counter', { Price: '90.50' });
  await stage.shot(seller.page, 'dispute-offers');
  await turn(buyer, 'purchases/offers', 'Agree');
  await turn(seller, 'products/offers', 'Agree');
  await turn(buyer, 'purchases/offers', 'Confirm');
  await turn(seller, 'products/offers', 'Conclude');
  await turn(buyer, 'purchases/offers', 'Order at this price', {});
  assert.equal(await stage.play('balance', [buyerId]), 950);
  const own = await stage.play('get', [`/v1/market/listings/${listing}/purchase`, buyerId]);
  assert(own.order && !own.already_bought, '`sanquan buy` would continue this order');
  negotiated = own.order;
});

test('a buyer complains with a screenshot that the office opens', async () => {
  const data = fileOf('雨量.csv', '月份,雨量\n二月,12\n四月,30\n');
  const clip = { x: 0, y: 0, width: 640, height: 200 };
  const screenshot = { name: '缺少三月.png', mimeType: 'image/png', buffer: await buyer.page.screenshot({ clip }) };
  const paper = (clerk, { name }) => clerk.main.locator('[data-test=paper]', { hasText: name });
  await turn(seller, 'inbox', 'Deliver', { 'The file': data });
  for (const clerk of [buyer, exchange]) await clerk.click('中文');

  await buyer.visit('inbox');
  await buyer.click('投诉');
  await buyer.sees('买卖双方可以查看');
  await stage.shot(buyer.page, 'complaint');
  // An upload that fails must cost neither the complaint nor the other file.
  await buyer.page.route(/note=disputed/, (route) => route.abort());
  await buyer.submit({ 理由: '缺少三月的数据。', 证明材料: screenshot, 有争议的数据文件: data });
  await buyer.sees('文件未送达');
  await paper(buyer, screenshot).getByText('尚无人查看').waitFor();
  await buyer.main.getByLabel('添加材料或数据文件').setInputFiles(data);
  await paper(buyer, data).getByText('已送达').waitFor();

  await exchange.visit('inbox');
  await exchange.sees(screenshot.name);
  await stage.shot(exchange.page, 'inbox-complaint');
  await exchange.follow('查看争议');
  await exchange.click('查看');
  await paper(exchange, screenshot).locator(`canvas[width="${clip.width}"]`).waitFor();
  await exchange.sees('与卖方登记交付的一致');
  const [saved] = await Promise.all([
    exchange.page.waitForEvent('download'),
    paper(exchange, data).getByRole('button', { name: '保存' }).click(),
  ]);
  assert.deepEqual(readFileSync(await saved.path()), data.buffer);
  await buyer.visit(`dispute/${negotiated}`);
  await paper(buyer, screenshot).getByText('已查看').waitFor();

  for (const clerk of [buyer, exchange]) await clerk.click('English');
  const findings = await proofread(stage, exchange.page, 'dispute-papers');
  // The name of this company is its id.
  assert.deepEqual(
    findings.filter((one) => !one.endsWith(buyerId)),
    [],
  );
  await exchange.act('Refund the buyer', { Reason: 'March is missing.' });
  assert.equal(await stage.play('balance', [buyerId]), 10_000);
});

test('a seller agrees with a complaint, and the owner gives up its part', async () => {
  const order = await stage.play('order', [buyerId, listing]);
  await stage.play('do', [SELLER, 'deliver'], { order, delivered: evidence });
  await stage.play('do', [buyerId, 'complain'], { order, reason: 'April is missing.', evidence });
  await seller.visit(`dispute/${order}`);
  await seller.click('Agree and refund');
  await seller.sees('You pay');
  await stage.shot(seller.page, 'dispute-concede');
  await seller.submit({ 'The other owners’ parts': { option: 'ask' }, Reason: 'It is.' });
  const owner = await openConsoleAs(stage, ownerId);
  await turn(owner, 'inbox', 'Read the draft');
  assert.equal(await stage.play('balance', [buyerId]), 10_000);
});

test('a panel reads the case and rules in yuan, and the leading group hears the appeal', async () => {
  const order = await stage.play('order', [buyerId, listing]);
  const opine = (member, value) =>
    stage.play('do', [member, 'make_statement'], {
      form: 'dispute-opinion',
      subject: `order/${order}`,
      values: [{ name: 'refund_basis_points', value }],
      evidence,
    });
  await stage.play('do', [SELLER, 'deliver'], { order, delivered: evidence });
  await stage.play('do', [buyerId, 'complain'], { order, reason: 'March is missing.', evidence });
  await seller.visit('inbox');
  await seller.sees('The buyer has complained.');
  const rows = seller.main.locator('[data-test=task]');
  await rows
    .filter({ hasText: 'The buyer has complained.' })
    .getByRole('button', { name: 'Take it to a supervisor' })
    .waitFor();
  assert.equal(await rows.filter({ hasText: 'Refer the complaint' }).count(), 1);
  for (const name of [`All ${await rows.count()}`, `Your tasks: ${await rows.count()}, 1 urgent`])
    await seller.page.getByRole('button', { name, exact: true }).waitFor();
  await stage.shot(seller.page, 'dispute-complained');
  await seller.follow('Open the case');
  await seller.click('Answer the complaint');
  await seller.fill({ Evidence: fileOf('salaries.csv', 'chosen by mistake') });
  await seller.click('Remove');
  await seller.submit({ Reason: 'We will look into it.' });
  await seller.act('Add evidence', { Reason: 'The sensors were off.', Evidence: fileOf('repairs.csv', 'March,off') });
  await seller.sees('Nobody has opened it yet');
  assert.doesNotMatch(await seller.main.innerText(), /salaries/);

  const first = [await stage.play('member', ['expert']), 'X-SECRECY-AUTHORITY', 'X-SETTLEMENT-BANK'];
  const leader = 'X-LEADING-GROUP-1';
  for (const outsider of [first[0], leader])
    await assert.rejects(stage.play('get', [`/v1/market/orders/${order}`, outsider]), /FORBIDDEN/);
  await exchange.visit('inbox');
  await exchange.follow('Open the case');
  await exchange.act('Convene a panel', seating(first));

  const expert = await openConsoleAs(stage, first[0], { language: 'zh', phone: true });
  await expert.follow('查看争议');
  await expert.sees('The sensors were off.');
  await expert.sees('March is missing.');
  assert.equal(readFileSync(await stage.save(expert.page, '保存'), 'utf8'), 'March,off');
  await expert.click('发表评审意见');
  await expert.fill({ 退款金额: '25.50' });
  assert.equal(await expert.form.getByLabel('退款比例').inputValue(), '25.5');
  await expert.fill({ 退款比例: '30' });
  assert.match(await expert.form.locator('.stats').innerText(), /30%.\s+¥30\.00\s.*70%.\s+¥70\.00/);
  await stage.shot(expert.page, 'dispute-opinion');
  await expert.submit();

  await visit(buyer, `#/dispute/${order}`);
  await opine(first[1], '3000');
  await buyer.sees('This ruling is not final yet');
  await buyer.act('Appeal', { Reason: 'March matters most.' });
  const group = await openConsoleAs(stage, leader);
  await group.follow('Open the case');
  await group.sees('March matters most.');
  await stage.shot(group.page, 'dispute-appeal');
  const second = ['X-LEADING-GROUP-2', 'X-LEADING-GROUP-3', 'X-REGULATOR'];
  await group.act('Convene a panel', seating(second));
  for (const member of second.slice(1)) await opine(member, '4000');

  await seller.visit('inbox');
  await seller.sees('The buyer gets ¥40.00 back (40%).');
  await buyer.act('Carry out the ruling');
  await buyer.sees('Where the money went');
  assert.deepEqual([await stage.play('balance', [buyerId]), await stage.play('balance', [ownerId])], [4000, 3000]);
  await stage.shot(buyer.page, 'dispute-closed');
  await expert.sees('争议已了结');
  await stage.shot(expert.page, 'dispute-phone');
});

test('a buyer who has won finds one button on every page, and gives no reason', async () => {
  const winnerId = await stage.play('member', ['winner', 10_000]);
  const order = await stage.play('order', [winnerId, listing]);
  const file = (who, form, terms) =>
    stage.play('do', [who, 'make_statement'], { form, subject: `order/${order}`, ...terms });
  const stating = (name, value) => ({ values: [{ name, value }], evidence });
  async function rule(convener, addressees) {
    await file(convener, 'dispute-panel', { addressees });
    for (const member of addressees.slice(1))
      await file(member, 'dispute-opinion', stating('refund_basis_points', '10000'));
  }
  await stage.play('do', [SELLER, 'deliver'], { order, delivered: evidence });
  await stage.play('do', [winnerId, 'complain'], { order, reason: 'It is empty.', evidence });
  await rule('X-DATA-EXCHANGE', [buyerId, 'X-SECRECY-AUTHORITY', 'X-SETTLEMENT-BANK'].sort());
  // The ruling on an appeal is final at once.
  await file(SELLER, 'dispute-appeal', stating('reason', 'It is full.'));
  await rule('X-LEADING-GROUP-1', ['X-LEADING-GROUP-2', 'X-LEADING-GROUP-3', 'X-REGULATOR']);

  const winner = await openConsoleAs(stage, winnerId);
  for (const address of [`order/${order}`, `dispute/${order}`, 'purchases/orders', 'inbox']) {
    await winner.visit(address);
    await winner.main.getByRole('button', { name: 'Carry out the ruling' }).waitFor();
    assert.doesNotMatch(await winner.main.innerText(), /Cancel|Withdraw the complaint/, address);
  }
  await winner.act('Carry out the ruling');
  assert.equal(await stage.play('balance', [winnerId]), 10_000);
  await winner.page.close();
});

test('the seller pauses, and the owner withdraws', async () => {
  await turn(seller, 'products/offers', 'Pause');
  await seller.act('Resume');
  const owner = await openConsoleAs(stage, ownerId);
  await turn(owner, 'purchases/licences', 'Revoke', { Reason: 'The operator sends empty files.' });
  await owner.sees('Not in force');
  await stage.shot(owner.page, 'dispute-licences');
  assert.equal(
    (await stage.play('get', [`/v1/market/listings/${listing}`])).listing.effective_status,
    'LISTING_BLOCKED',
  );
});
