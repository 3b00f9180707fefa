// Goal: a company joins and buys in a browser, on the network of tests/clients/suite_test.py, which has SM2 and SM3 alone.
// Method: the company clicks behind `sanquan console`, and the offices use the command line.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { copyFileSync, chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const { SANQUAN_BIN, SANQUAN_PROFILE, SANQUAN_LISTING, SANQUAN_FILE, SANQUAN_CONTENT } = process.env;
const ID = 'X-HILL-BUS';
let stage, clerk;

const cli = (...words) =>
  execFileSync(join(SANQUAN_BIN, 'sanquan'), ['--json', ...words], { cwd: SANQUAN_PROFILE, input: '' });
const visit = (hash) => clerk.page.evaluate((to) => (globalThis.location.hash = to), hash);

async function otherKeyIsRefused() {
  const pem = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  await clerk.page.locator('[data-test=sign-in]').click();
  const dialogue = clerk.page.getByRole('dialog');
  await dialogue.locator('[type=file]').setInputFiles(fileOf('other.pem', pem));
  await dialogue.locator('[type=submit]').click();
  await clerk.sees('This network takes only SM2 keys');
  await stage.shot(clerk.page, 'suite-other-key');
  await dialogue.getByRole('link', { name: 'Apply to join' }).click();
}

async function joins() {
  const keys = join(SANQUAN_PROFILE, 'keys');
  const [passphrase] = readFileSync(join(keys, 'passphrase'), 'utf8').split('\n');
  await clerk.fill({ 'English name': 'Hill Bus', Passphrase: passphrase, Repeat: passphrase });
  copyFileSync(await stage.save(clerk.page, 'Make my key and apply'), join(keys, `${ID}.pem`));
  chmodSync(join(keys, `${ID}.pem`), 0o600);
  const application = await stage.save(clerk.page, 'Save the application file');
  for (const office of ['informatisation-authority', 'data-exchange']) cli('approve', application, '--as', office);
  cli('org', 'issue-money', '--to', ID, '--money', '500.00:CNY', '--reference', 'bus', '--as', 'settlement-bank');
  cli('org', 'balance', ID, '--as', ID); // The command line signs with the browser's key.
  await clerk.page.getByRole('button', { name: 'Sign out' }).waitFor();
}

/** WebCrypto has no SM2, and the page must not promise what it cannot keep. */
async function makesEverydayKey() {
  await visit('#/settings/team');
  await clerk.click('Make an everyday key');
  await clerk.sees('cannot protect this kind from export');
  await clerk.submit({ 'Daily sum': '500' });
  await clerk.sees('Leave the team');
  await clerk.page.reload();
  await clerk.sees('Leave the team');
}

async function buys() {
  const { page } = clerk;
  await visit(`#/product/${SANQUAN_LISTING}`);
  await page.locator('[data-test=buy]').click();
  const [file] = await Promise.all([page.waitForEvent('download'), stage.sign(page)]);
  assert(readFileSync(await file.path()).equals(readFileSync(SANQUAN_FILE)));
  await clerk.sees('The file matches the registered fingerprint');
  await stage.shot(page, 'suite-delivered');
  const [voucher] = await Promise.all([page.waitForEvent('download'), clerk.act('Accept and pay')]);
  await visit('#/verify');
  await page.locator('[type=file][multiple]').setInputFiles(await voucher.path());
  await clerk.sees(/Hill Bus.* bought a licence for .*Daily rainfall/);
  await stage.shot(page, 'suite-voucher');
}

async function takesFingerprint() {
  await visit('#/products/new');
  await clerk.fill({ 'Data file': fileOf('rain.csv', readFileSync(SANQUAN_FILE)) });
  await clerk.form.getByText('SM3', { exact: true }).click();
  await clerk.sees(SANQUAN_CONTENT);
  await stage.shot(clerk.page, 'suite-fingerprint');
}

test('a company joins and buys with SM2 and SM3', async (context) => {
  stage = await startStage();
  context.after(() => stage.close());
  clerk = await openConsoleAs(stage);
  for (const step of [otherKeyIsRefused, joins, makesEverydayKey, buys, takesFingerprint]) await step();
});
