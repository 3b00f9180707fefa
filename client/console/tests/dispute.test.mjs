// Goal: the desk also covers trades that do not run smoothly: haggling, a complaint, a refund and a revoked right.
// Method: each party clicks against a real network, and the ledger's balances and records are checked.
import assert from 'node:assert/strict';
import test from 'node:test';
import { fileOf, openDesk } from './clerk.mjs';
import { startStage } from './stage.mjs';

test('a negotiated order ends in a refund, and the owner withdraws', async (context) => {
  const stage = await startStage();
  context.after(() => stage.close());
  const [ownerId, sellerId, buyerId] = [
    await stage.play('member', ['owner']),
    'X-PLATFORM-COMPANY',
    await stage.play('member', ['buyer', 10_000]),
  ];
  const asset = await stage.play('asset', [ownerId]);
  const listing = await stage.play('listing', [
    ownerId,
    asset,
    sellerId,
    await stage.play('operate', [ownerId, asset, sellerId]),
  ]);
  const [buyer, seller] = [await openDesk(stage, buyerId), await openDesk(stage, sellerId)];
  const turn = async (clerk, tab, button, answers) => {
    await clerk.desk(tab);
    await clerk.act(button, answers);
  };

  await turn(buyer, 'Buy', 'Propose a price', { Price: '80' });
  await turn(seller, 'Offers', 'Counter', { Price: '90.50' });
  await stage.shot(seller.page, 'desk-offers');
  await turn(buyer, 'Offers', 'Agree');
  await turn(seller, 'Offers', 'Agree');
  await turn(buyer, 'Offers', 'Confirm');
  await turn(seller, 'Offers', 'Conclude');
  await turn(buyer, 'Offers', 'Order at this price', {});
  assert.equal(await stage.play('balance', [buyerId]), 950);

  const empty = fileOf('empty.csv', '');
  await turn(seller, 'Orders', 'Deliver', { 'The file': empty });
  await turn(buyer, 'Orders', 'Complain', { Reason: 'The file is empty.', Evidence: empty });
  const exchange = await openDesk(stage, 'X-DATA-EXCHANGE');
  await exchange.sees(/^Decide the complaint about order \S+\.$/);
  await exchange.act('Refund the buyer', { Reason: 'It is empty.' });
  assert.equal(await stage.play('balance', [buyerId]), 10_000);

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
