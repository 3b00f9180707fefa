// Goal: with only a browser and the portal's address, a company joins, gives a buyer a limited key, removes it, and recovers from a lost key.
// Method: the founder, the buyer and the offices each have a browser of their own. The seller uses the command line.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const [AUTHORITY, LEADER, SELLER] = ['X-INFORMATISATION-AUTHORITY', 'X-LEADING-GROUP-1', 'X-LAKE-WEATHER'];
const FERRY = 'X-LAKE-FERRY';
const PASSPHRASE = 'the ferry leaves at six';
const LICENCE = '%PDF-1.4 营业执照';
const TABLES =
  '[contact]\nphone = "0871-5550100"\n[deposit]\nbank = "Lakeside Bank"\naccount_number = "6200 0000 1234"\n';
const listings = {};
let stage, founder, buyer, office, keyFile;

const cli = async (...words) => JSON.parse((await stage.play('cli', ['--json', ...words])).stdout);
const visit = ({ page }, address) => page.evaluate((hash) => (location.hash = hash), address);
const sharedLink = ({ page }) => page.locator('[data-test=link]').textContent();
const checkCode = ({ page }) => page.locator('.check-code').innerText();
const buyersRow = () => founder.page.locator('[data-test=person]', { hasText: 'Purchasing 1' });
const contentOf = (title) => `day,${title}\nMonday,12\n`;

async function openKeyFile({ page }, file) {
  const dialogue = page.getByRole('dialog');
  await dialogue.locator('[type=file]').setInputFiles(file);
  await dialogue.locator('[type=password]').fill(PASSPHRASE);
  await dialogue.locator('[type=submit]').click();
}

async function isTurnedAway(clerk, file, why) {
  await clerk.click('Sign in');
  await openKeyFile(clerk, file);
  await clerk.sees(why);
  await stage.dismiss(clerk.page);
}

/** Gives the new key file. */
async function apply(answers) {
  const contact = { 'Contact person': '王小梅', Telephone: '0871-5550123' };
  await founder.fill({ ...answers, ...contact, Passphrase: PASSPHRASE, Repeat: PASSPHRASE });
  await founder.main.getByLabel('Business licence').setInputFiles(fileOf('执照.pdf', LICENCE));
  await founder.sees('执照.pdf');
  await stage.shot(founder.page, 'team-apply');
  const file = await stage.save(founder.page, 'Make my key and apply');
  await founder.sees('Your application has reached');
  return fileOf('key.pem', readFileSync(file));
}

async function openApplication() {
  await visit(office, '#/inbox');
  await office.click('Refresh');
  await office.page.locator('[data-test=task]').getByRole('link', { name: 'Lake Ferry' }).click();
  await office.sees('王小梅');
}

async function sellerSells() {
  const application = join(stage.profile, 'seller.json');
  await cli('join', 'lake-weather', '--name', 'Lake Weather', '--out', application);
  for (const as of [AUTHORITY, 'data-exchange']) await cli('approve', application, '--as', as);
  const sell = (title) => {
    const file = join(stage.profile, `${title}.csv`);
    writeFileSync(file, contentOf(title));
    return cli(
      'sell',
      file,
      '--title',
      title,
      '--sector',
      'S01',
      '--price',
      '300.00:CNY',
      '--term',
      '90d',
      '--as',
      SELLER,
    );
  };
  const assets = [(await sell('rain')).asset, (await sell('wind')).asset];
  for (const as of ['secrecy-authority', 'sector-authority']) await cli('approve', ...assets, '--wait', '--as', as);
  for (const title of ['rain', 'wind']) listings[title] = (await sell(title)).listing;
  await cli('approve', ...Object.values(listings), '--as', 'data-exchange');
  await stage.launch('serve', '--as', SELLER);
}

async function joins() {
  await founder.page.locator('.brand', { hasText: /exchange/i }).waitFor();
  await founder.follow('Apply to join');
  await founder.sees('0871-5550100');
  await founder.click('Make my key and apply');
  await founder.sees('Add your business licence');
  await founder.main.getByLabel('Business licence').setInputFiles(fileOf('licence.pdf', 'only words'));
  await founder.sees('Choose a PDF, PNG or JPEG file');
  keyFile = await apply({ 'English name': 'Lake Ferry' });
  await openApplication();
  assert.equal(readFileSync(await stage.save(office.page, 'Save the business licence'), 'utf8'), LICENCE);
  await stage.shot(office.page, 'team-papers');
  await office.act('Register');
  assert.doesNotMatch(JSON.stringify(await stage.play('get', [`/v1/organisations/${FERRY}`])), /王小梅|5550123\b/);
  await cli('org', 'grant-role', '--organisation', FERRY, '--role', 'EXCHANGE_MEMBER', '--as', 'data-exchange');
  await office.sees('its papers are erased');
}

async function makesEverydayKey() {
  await founder.follow('Make an everyday key');
  await founder.act('Make an everyday key', { 'Daily sum': '2,000' });
  await founder.sees('Your key may not administer');
  await visit(founder, '#/finance');
  await founder.click('Deposit');
  assert.match(await founder.form.innerText(), /6200 0000 1234\s+Payment reference\s+X-LAKE-FERRY/);
  await stage.shot(founder.page, 'team-deposit');
  await founder.submit({ Amount: '1,000' });
  await cli(...`org issue-money --to ${FERRY} --money 1000.00:CNY --reference in-1 --as settlement-bank`.split(' '));
}

async function invites() {
  await visit(founder, '#/settings/team');
  await buyer.page.goto(await sharedLink(founder));
  await buyer.click('Make my key in this browser');
  const code = await checkCode(buyer);
  await buyer.page.reload();
  assert.equal(await checkCode(buyer), code);
  await stage.shot(buyer.page, 'team-reply');
  await buyer.sees('This browser may delete your key');
  await buyer.click('Use a key file instead');
  await buyer.sees('Repeat the passphrase');
  await buyer.page.reload();
  // A reply that was made before the team moved into Settings.
  await founder.page.goto((await sharedLink(buyer)).replace('#/settings/', '#/'));
  await founder.click('Use another key');
  await openKeyFile(founder, keyFile);
  await founder.form.getByLabel(/^\s*Buy/).check();
  await founder.fill({ Label: 'Purchasing 1', 'Check code': '0000 0000 0000 0000', 'Daily sum': '400' });
  await founder.click('Continue');
  await founder.sees('This is not the check code');
  await stage.shot(founder.page, 'team-terms');
  await founder.fill({ 'Check code': code.toUpperCase() });
  await founder.click('Continue');
  assert.match(await stage.sign(founder.page), /Purchasing 1.*may read and buy, and pay up to ¥400\.00 a day/);
  await buyer.sees('Leave the team');
}

/** What becomes of an attempt to export each key that this browser keeps. */
const exportKeys = ({ page }) =>
  page.evaluate(async () => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const store = (await result(globalThis.indexedDB.open('sanquan-keys'))).transaction('keys').objectStore('keys');
    const tries = (await result(store.getAll())).map(({ key }) => crypto.subtle.exportKey('jwk', key.handle));
    return (await Promise.allSettled(tries)).map(({ reason }) => reason?.name);
  });

async function buys() {
  const { page } = buyer;
  assert.deepEqual(await exportKeys(buyer), ['InvalidAccessError']);
  await visit(buyer, `#/product/${listings.rain}`);
  await page.reload();
  await buyer.sees('Purchasing 1');
  await page.locator('[data-test=buy]').click();
  const [download] = await Promise.all([page.waitForEvent('download'), stage.sign(page)]);
  assert.equal(readFileSync(await download.path(), 'utf8'), contentOf('rain'));
}

async function staysWithinLimits() {
  await visit(buyer, `#/product/${listings.wind}`);
  await buyer.page.locator('[data-test=buy]').click();
  await assert.rejects(stage.sign(buyer.page), /exceed the key's daily sum.*¥100\.00/s);
  await stage.shot(buyer.page, 'team-limit');
  await stage.dismiss(buyer.page);
  await visit(buyer, '#/finance');
  await buyer.sees('Your key may not request payouts');
  assert.equal(await buyer.page.getByText(/^\s*Withdraw\s*$/).count(), 0);
  // The general form has no such guard, so here the ledger itself answers.
  await visit(buyer, `#/policy/withdrawal-request?of=organisation/${FERRY}`);
  await assert.rejects(buyer.submit({ Amount: '10', Address: { party: 'X-SETTLEMENT-BANK' } }), /lacks the power/);
  await stage.dismiss(buyer.page);
  assert.equal(await stage.play('balance', [FERRY]), 70_000);
}

async function isChangedAndRemoved() {
  await buyer.click('Sign out');
  await visit(buyer, '#/settings/team');
  await buyer.page.reload();
  await buyer.click('Sign in');
  await buyer.click('Lake Ferry · Purchasing 1');
  await buyersRow().getByRole('button', { name: 'Change' }).click();
  await founder.submit({ 'Daily sum': '500' });
  await founder.sees('¥300.00 of ¥500.00 spent today');
  await stage.shot(founder.page, 'team-page');
  await buyersRow().getByRole('button', { name: 'Remove' }).click();
  assert.match(await stage.sign(founder.page), /revoke the key .*Purchasing 1/);
  await buyer.sees('It was removed from Lake Ferry');
  assert.deepEqual(await exportKeys(buyer), []);
  await founder.page.locator('[data-test=key-journal] .account-line', { hasText: /Purchasing 1.*¥300\.00/ }).waitFor();
}

async function appliesForNewKey() {
  await founder.click('Sign in');
  await founder.page.getByRole('link', { name: 'Lost your key' }).click();
  const file = await apply({ 'Name or credit code': { party: FERRY } });
  await openApplication();
  return file;
}

async function isDeclined() {
  await founder.click('Sign out');
  const file = await appliesForNewKey();
  await office.main.getByText('Decline the application').click();
  await office.main.getByLabel('Reason for the applicant').fill('The seal is missing.');
  await office.click('Decline and erase the papers');
  await office.sees('This application was declined');
  await isTurnedAway(founder, file, 'declined: The seal is missing.');
}

async function getsNewKey() {
  const file = await appliesForNewKey();
  await office.sees('Ask the contact that it gave when it joined');
  await stage.shot(founder.page, 'team-claim');
  await stage.shot(office.page, 'team-claim-office');
  const evidence = fileOf('letter.pdf', '%PDF-1.4 A sealed letter of the legal representative');
  await office.act('Replace its keys', { 'Check code': await checkCode(founder), Evidence: evidence });
  await isTurnedAway(founder, file, 'Your application is still waiting');
  await office.click('Sign out');
  await visit(office, '#/inbox');
  await stage.signIn(office.page, LEADER);
  await office.act('Read the draft');
  await founder.follow('Set up your team');
  await founder.sees('Administrator: all powers');
  assert.equal(await founder.page.locator('[data-test=person]').count(), 1);
  await isTurnedAway(buyer, keyFile, 'This key was revoked');
}

test('a company joins, limits and removes a buyer, and replaces its lost key', async (context) => {
  stage = await startStage({ portal: { toml: TABLES } });
  context.after(() => stage.close());
  [founder, buyer, office] = [
    await openConsoleAs(stage),
    await openConsoleAs(stage),
    await openConsoleAs(stage, AUTHORITY),
  ];
  await Promise.all([sellerSells(), joins()]);
  const walk = [makesEverydayKey, invites, buys, staysWithinLimits, isChangedAndRemoved, isDeclined, getsNewKey];
  for (const step of walk) await step();
});
