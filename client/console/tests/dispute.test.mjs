// Goal: the desk also covers trades that do not run smoothly: haggling, a refund, a panel, an appeal and a revoked right.
// Method: each party clicks against a real network, and the ledger's balances and records are checked.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileOf, openDesk } from './clerk.mjs';
import { startStage } from './stage.mjs';

const SELLER = 'X-PLATFORM-COMPANY';
const evidence = 'ab'.repeat(32);
let stage, ownerId, buyerId, listing, buyer, seller, exchange;

const visit = (clerk, hash) => clerk.page.evaluate((address) => (location.hash = address), hash);
const seating = (members) => Object.fromEntries(members.map((party, index) => [`Member ${index + 1}`, { party }]));

async function turn(clerk, tab, button, answers) {
  await clerk.desk(tab);
  await clerk.act(button, answers);
}

before(async () => {
  stage = await startStage();
  ownerId = await stage.play('member', ['owner']);
  buyerId = await stage.play('member', ['buyer', 10_000]);
  const asset = await stage.play('asset', [ownerId]);
  listing = await stage.play('listing', [
    ownerId,
    asset,
    SELLER,
    await stage.play('operate', [ownerId, asset, SELLER]),
  ]);
  buyer = await openDesk(stage, buyerId);
  seller = await openDesk(stage, SELLER);
  exchange = await openDesk(stage, 'X-DATA-EXCHANGE');
});
after(() => stage.close());

test('a negotiated order ends in a refund by the exchange', async () => {
  await visit(buyer, `#/product/${listing}`);
  await buyer.act('Propose a price', { Price: '80' });
  await turn(seller, 'Offers', 'Counter', { Price: '90.50' });
  await stage.shot(seller.page, 'desk-offers');
  await turn(buyer, 'Offers', 'Agree');
  await turn(seller, 'Offers', 'Agree');
  await turn(buyer, 'Offers', 'Confirm');
  await turn(seller, 'Offers', 'Conclude');
  await turn(buyer, 'Offers', 'Order at this price', {});
  assert.equal(await stage.play('balance', [buyerId]), 950);
  const own = await stage.play('get', [`/v1/market/listings/${listing}/purchase`, buyerId]);
  assert(own.order && !own.already_bought, '`sanquan buy` would continue this order');

  const empty = fileOf('empty.csv', '');
  await turn(seller, 'Orders', 'Deliver', { 'The file': empty });
  await turn(buyer, 'Orders', 'Complain', { Reason: 'The file is empty.', Evidence: empty });
  await exchange.desk('Waiting');
  await exchange.sees('The file is empty.');
  await exchange.act('Refund the buyer', { Reason: 'It is empty.' });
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
  await seller.desk('Waiting');
  await seller.sees('The buyer has complained.');
  await stage.shot(seller.page, 'desk-complained');
  await seller.follow('Open the case');
  await seller.act('Answer the complaint', { Reason: 'The sensors were off.' });

  const first = [await stage.play('member', ['expert']), 'X-SECRECY-AUTHORITY', 'X-SETTLEMENT-BANK'];
  const leader = 'X-LEADING-GROUP-1';
  for (const outsider of [first[0], leader])
    await assert.rejects(stage.play('get', [`/v1/market/orders/${order}`, outsider]), /FORBIDDEN/);
  await exchange.desk('Waiting');
  await exchange.follow('Open the case');
  await exchange.act('Convene a panel', seating(first));

  const expert = await openDesk(stage, first[0], { language: 'zh', phone: true });
  await expert.follow('查看争议');
  await expert.sees('The sensors were off.');
  await expert.sees('March is missing.');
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
  const group = await openDesk(stage, leader);
  await group.follow('Open the case');
  await group.sees('March matters most.');
  await stage.shot(group.page, 'dispute-appeal');
  const second = ['X-LEADING-GROUP-2', 'X-LEADING-GROUP-3', 'X-REGULATOR'];
  await group.act('Convene a panel', seating(second));
  for (const member of second.slice(1)) await opine(member, '4000');

  await seller.desk('Waiting');
  await seller.sees('The buyer gets ¥40.00 back (40%).');
  await buyer.act('Carry out the ruling');
  await buyer.sees('Where the money went');
  assert.deepEqual([await stage.play('balance', [buyerId]), await stage.play('balance', [ownerId])], [4000, 3000]);
  await stage.shot(buyer.page, 'dispute-closed');
  await expert.sees('争议已了结');
  await stage.shot(expert.page, 'dispute-phone');
});

test('the seller pauses, and the owner withdraws', async () => {
  await turn(seller, 'Offers', 'Pause');
  await seller.act('Resume');
  const owner = await openDesk(stage, ownerId);
  await turn(owner, 'Licences', 'Revoke', { Reason: 'The operator sends empty files.' });
  await owner.sees('Not in force');
  await stage.shot(owner.page, 'desk-licences');
  assert.equal(
    (await stage.play('get', [`/v1/market/listings/${listing}`])).listing.effective_status,
    'LISTING_BLOCKED',
  );
});
