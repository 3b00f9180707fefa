// Goal: whatever keeps an asset from being traded, or a price from being paid, is on the page, in both languages.
// Method: a real ledger gets a freeze with an appeal, a copy and an objection; Chromium reads the pages and decides the appeal.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const AUTHORITY = 'X-INFORMATISATION-AUTHORITY';
const SELLER = 'X-PLATFORM-COMPANY';
const evidence = 'ab'.repeat(32);
let stage, owner, buyer;

const act = (signers, operation, fields) => stage.play('do', [signers, operation], fields);
const visit = (clerk, hash) => clerk.page.evaluate((address) => (location.hash = address), hash);

async function listedAsset() {
  const asset = await stage.play('asset', [owner]);
  const grant = await stage.play('operate', [owner, asset, SELLER]);
  const { content } = (await stage.play('get', [`/v1/assets/${asset}`])).asset;
  return { asset, content, listing: await stage.play('listing', [owner, asset, SELLER, grant]) };
}

before(async () => {
  stage = await startStage();
  owner = await stage.play('member', ['owner']);
  buyer = await stage.play('member', ['buyer', 100_000]);
});
after(() => stage.close());

test('a stop shows with its appeal, keeps buyers away, and is decided in the inbox', async () => {
  const { asset, listing } = await listedAsset();
  const subject = `asset/${asset}`;
  const freeze = { subject, reason: 'suspected leak', evidence, expires_ms: String(Date.now() + 1_800_000) };
  await act(AUTHORITY, 'freeze', freeze);
  await act(owner, 'appeal_stop', { subject, reason: 'nothing leaked', evidence });

  const holder = await openConsoleAs(stage, owner);
  await visit(holder, `#/asset/${asset}`);
  await holder.follow('History');
  await holder.sees('appealed against a stop.');
  await holder.follow('Record');
  const stops = await holder.main.getByRole('list', { name: 'Stops' }).innerText();
  assert.match(
    stops,
    /Freeze\s+By .+\s+Until 20.+\s+Reason: suspected leak\s+Under appeal[^]+appealed: nothing leaked/,
  );
  await stage.shot(holder.page, 'stop-asset');

  const customer = await openConsoleAs(stage, buyer, { language: 'zh', phone: true });
  await visit(customer, `#/product/${listing}`);
  await customer.main.getByRole('list', { name: '停止措施' }).getByText('冻结').waitFor();
  assert.equal(await customer.main.locator('[data-test=buy]').count(), 0);
  await stage.shot(customer.page, 'stop-listing');
  await visit(customer, `#/record/listing/${listing}`);
  await customer.page.waitForURL(/#\/product\//);
  await customer.page.close();

  const operator = await openConsoleAs(stage, SELLER);
  await visit(operator, `#/asset/${asset}`);
  await operator.act('Appeal', { Reason: 'our customers wait' });
  await operator.sees('appealed: our customers wait');
  await operator.page.close();

  const first = await openConsoleAs(stage, 'X-LEADING-GROUP-1');
  await first.sees('Decide the appeal against this stop.');
  await stage.shot(first.page, 'stop-waiting');
  await first.act('End the stop', { Reason: 'no grounds', 'Also signed by': { party: 'X-LEADING-GROUP-2' } });
  const second = await openConsoleAs(stage, 'X-LEADING-GROUP-2');
  await second.main.getByRole('heading', { name: / will .*freeze/ }).waitFor();
  await second.act('Read the draft');
  await holder.main.getByRole('list', { name: 'Stops' }).waitFor({ state: 'detached' });

  await act('X-SECRECY-AUTHORITY', 'freeze', { ...freeze, evidence: 'cd'.repeat(32) });
  await holder.sees('This asset is frozen');
  await act(['X-LEADING-GROUP-1', 'X-LEADING-GROUP-2'], 'decide_stop', { subject, reason: 'still no grounds' });
  await holder.follow('History');
  await holder.sees('decided on a stop.');
  await visit(first, `#/product/${asset}?tab=history`);
  await first.sees('ended a stop.');
});

test('a copy, an officer that has yet to sign and a held price say what they wait for', async () => {
  const { asset, content, listing } = await listedAsset();
  const fields = await stage.play('registration', [buyer], { content, responsible_officer: owner });
  const copy = await act(buyer, 'register_asset', fields);
  const order = await stage.play('order', [buyer, listing]);
  await act(SELLER, 'deliver', { order, delivered: content });
  await act(AUTHORITY, 'object_to_asset', { asset, reason: 'title in doubt', evidence });

  const customer = await openConsoleAs(stage, buyer);
  await customer.visit('purchases/orders');
  await customer.sees('The money waits until the objection is decided');
  await stage.shot(customer.page, 'order-held');
  await visit(customer, `#/record/order/${order}`);
  await customer.sees('Silence counts as acceptance');
  await visit(customer, `#/asset/${copy}`);
  await customer.sees('It gets no certificate');
  await customer.sees('must accept the post');
  await stage.shot(customer.page, 'asset-copy');
});

test('a buyer appeals against the revocation of its paid licence, and gets it back with the lost time', async () => {
  const { content, listing } = await listedAsset();
  const order = await stage.play('order', [buyer, listing]);
  await act(SELLER, 'deliver', { order, delivered: content });
  await act(buyer, 'accept_delivery', { order, received: content });
  await act(buyer, 'settle_order', { order });
  const grant = (await stage.play('get', [`/v1/market/orders/${order}`])).order.usage_grant;
  await act('X-SECTOR-AUTHORITY', 'revoke_right', { grant, reason: 'misuse', evidence });

  const customer = await openConsoleAs(stage, buyer);
  await customer.sees('An authority has revoked this');
  await customer.visit('purchases/licences');
  await customer.sees('misuse');
  await stage.shot(customer.page, 'licence-revoked');
  await customer.act('Appeal', { Reason: 'we kept to the terms' });
  await customer.sees('Under appeal');
  const first = await openConsoleAs(stage, 'X-LEADING-GROUP-1');
  await first.act('End the stop', { Reason: 'no grounds', 'Also signed by': { party: 'X-LEADING-GROUP-2' } });
  await (await openConsoleAs(stage, 'X-LEADING-GROUP-2')).act('Read the draft');
  await visit(customer, `#/order/${order}`);
  await customer.sees(/Extended by .+ for stops/);
});
