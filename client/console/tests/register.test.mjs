// Goal: a file becomes a listing in the browser alone, with two owners and a hostile title.
// Method: the owners, the authorities and the exchange each click their own steps against a real network.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const TITLE = '<img src=x onerror=alert(1)> Rain';
const DATA = fileOf('rain.csv', 'Monday,12 mm\n'.repeat(200_000)); // more than one piece for the hasher
const Evidence = fileOf('findings.csv', 'nothing found');

async function register(owner, partnerId) {
  await owner.visit('register');
  await owner.fill({
    Title: TITLE,
    'Data file': DATA,
    'Kind of data': { option: 'ENTERPRISE_DATA' },
    'What to do': { option: 'joint' },
    Access: { option: 'PUBLIC' },
  });
  await owner.click('Add an organisation');
  await owner.choose(owner.form.getByRole('combobox', { name: 'Organisation' }).last(), partnerId);
  await owner.form.getByLabel('Per cent').last().fill('33.33');
  await owner.click('Continue');
  await owner.sees('This is required.');
  await owner.sees('not 133.33%');
  await owner.stage.shot(owner.page, 'register-form');
  await owner.form.getByLabel('Per cent').first().fill('66.67');
  await owner.submit({ Sector: { option: 'S01' } });
  await owner.sees('The other owners still have to sign');
}

test('a file becomes a listing', async (context) => {
  const stage = await startStage();
  context.after(() => stage.close());
  const [ownerId, partnerId] = [await stage.play('member', ['weather']), await stage.play('member', ['partner'])];
  const owner = await openConsoleAs(stage, ownerId);
  await register(owner, partnerId);
  const partner = await openConsoleAs(stage, partnerId);
  await partner.click('Read the draft');
  await partner.sees(TITLE);
  await stage.sign(partner.page);
  const [{ code, asset, title }] = (await stage.play('get', ['/v1/assets'])).assets;
  assert.deepEqual([title.en, asset.content], [TITLE, createHash('sha256').update(DATA.buffer).digest('hex')]);

  const authority = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY');
  await authority.page.waitForFunction((ends) => Date.now() > ends, Number(asset.notice_ends_ms));
  await authority.act('Grade', { Evidence });
  await authority.act('Certify');

  await owner.visit('products');
  await owner.follow(TITLE);
  await owner.page.locator('[data-state=to-do]').waitFor();
  await stage.shot(owner.page, 'register-steps');
  await owner.act('Choose who sells', { Holder: { party: ownerId }, "Owners' share": '60' });
  await partner.visit('inbox');
  await partner.act('Read the draft');
  await owner.act('Sell it as it is', { Reason: 'one source, no personal data' });
  await (
    await openConsoleAs(stage, 'X-SECRECY-AUTHORITY')
  ).act('Record the review', { Result: { option: 'passed' }, Evidence });
  await owner.click('Create a listing');
  await owner.fill({ Price: '1,250' });
  await stage.shot(owner.page, 'register-listing');
  await owner.submit();
  await (await openConsoleAs(stage, 'X-DATA-EXCHANGE')).act('Approve', {});
  await owner.page.locator('[data-state=on-sale]').waitFor();
  await owner.sees('nodes keep no files');

  const [{ id, status, terms }] = (await stage.play('get', ['/v1/market/listings'])).listings;
  assert.deepEqual([status, terms.asset, terms.price.amount], ['LISTED', code, '125000']);
  assert.deepEqual(
    terms.split.map((share) => [share.organisation, share.basis_points]),
    [
      [ownerId, 8000],
      [partnerId, 2000],
    ],
  );
  assert.equal(await owner.main.locator('img').count(), 0);

  // A listing whose grant has ended must make way for a new one.
  await stage.play('do', [[ownerId, partnerId], 'revoke_right'], { grant: terms.grant, reason: 'New terms.' });
  await owner.act('Delist');
  assert.equal((await stage.play('get', [`/v1/market/listings/${id}`])).listing.status, 'DELISTED');
});
