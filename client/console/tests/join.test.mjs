// Goal: a new company needs only a browser to join, deposit, buy, open the file, complain and get a part refunded.
// Method: every party clicks, on a strict network with the policy. The seller alone uses the command line and a real `serve`.
import { generateKey, signApplication } from '@sanquan/client';
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import test from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const [AUTHORITY, EXCHANGE, BANK] = ['X-INFORMATISATION-AUTHORITY', 'X-DATA-EXCHANGE', 'X-SETTLEMENT-BANK'];
const PANEL = ['X-LEADING-GROUP-1', 'X-LEADING-GROUP-2', 'X-LEADING-GROUP-3'];
const [SELLER, BUYER] = ['X-LAKE-WEATHER', '91350100M000100Y43'];
const PASSPHRASE = '湖区轮渡 crosses at dawn';
const RAIN = 'day,rain\nMonday,12\nTuesday,3\n';
const program = resolve(process.env.SANQUAN_BIN, 'sanquan');

let stage, ferry, office, service, waves, order;

const cli = (...words) =>
  JSON.parse(execFileSync(program, ['--json', ...words], { cwd: stage.profile, input: '', encoding: 'utf8' }));
const visit = ({ page }, address) => page.evaluate((hash) => (globalThis.location.hash = hash), address);
const dropApplication = (text) =>
  office.main.getByLabel('Application file').setInputFiles(fileOf('application.json', text));
const balance = () => stage.play('balance', [BUYER]);

/** One tab serves all other parties, because a tab costs more than a sign-in. */
async function turnOf(party, address) {
  await office.click('Sign out');
  await visit(office, address);
  await stage.signIn(office.page, party);
  return office;
}

async function sellerApplies() {
  const { file } = cli('join', 'lake-weather', '--name', 'Lake Weather', '--name', '湖区气象');
  const written = readFileSync(join(stage.profile, file), 'utf8');
  await turnOf(EXCHANGE, '#/inbox');
  await dropApplication(written.replace('Lake Weather', 'Lake Whether'));
  await office.sees('This is not a valid application');
  await dropApplication(written);
  await office.act('Admit');
  await turnOf(AUTHORITY, '#/inbox');
  await dropApplication(written);
  await office.act('Register');
  const { registered, member } = cli('join', 'lake-weather');
  assert.deepEqual({ registered, member }, { registered: true, member: true });
}

async function sellerSells() {
  const sell = (file, title) =>
    cli(
      'sell',
      file,
      '--title',
      title,
      '--sector',
      'Tourism',
      '--price',
      '500.00:CNY',
      '--term',
      '90d',
      '--as',
      SELLER,
    );
  writeFileSync(join(stage.profile, 'rain.csv'), RAIN);
  writeFileSync(join(stage.profile, 'waves.csv'), 'Monday,0.4 m\n');
  const { asset } = sell('rain.csv', 'Daily rainfall');
  waves = sell('waves.csv', 'Wave heights').asset;
  for (const authority of ['secrecy-authority', 'sector-authority']) cli('approve', asset, waves, '--as', authority);
  cli('approve', sell('rain.csv', 'Daily rainfall').listing, '--as', EXCHANGE);
  service = spawn(program, ['serve', '--as', SELLER], { cwd: stage.profile, stdio: ['ignore', 'pipe', 'inherit'] });
  await once(service.stdout, 'data');
}

async function applies() {
  await ferry.follow('Apply to join');
  assert.equal(await ferry.form.getByLabel('Region').locator('[value=TH]').innerText(), 'Thailand');
  await ferry.fill({
    'Chinese name': '湖区轮渡',
    'English name': 'Lake Ferry',
    'Unified social': '91350100M000100Y44',
    Passphrase: PASSPHRASE,
    Repeat: 'something else',
  });
  await ferry.click('Make my key and apply');
  await ferry.sees('Compare this with the 18 characters');
  await ferry.sees('The two passphrases differ');
  await ferry.fill({ 'Unified social': BUYER, Repeat: PASSPHRASE });
  await stage.shot(ferry.page, 'join-apply');
  const key = await stage.save(ferry.page, 'Make my key and apply');
  const application = await stage.save(ferry.page, 'Save the application file');
  await stage.shot(ferry.page, 'join-send');
  return { key, application };
}

/** The command line reads the browser's application, and signs with the browser's key. */
function commandLineAgrees({ key, application }) {
  assert.deepEqual(
    cli('approve', application, '--as', AUTHORITY).decisions.map(({ subject, done }) => [subject, done]),
    [[BUYER, true]],
  );
  const home = join(stage.profile, 'ferry');
  mkdirSync(join(home, 'keys'), { recursive: true, mode: 0o700 });
  const profile = readFileSync(join(stage.profile, 'client.toml'), 'utf8');
  for (const file of ['client.toml', /^genesis = "(.*)"/m.exec(profile)[1]])
    copyFileSync(join(stage.profile, file), join(home, file));
  writeFileSync(join(home, 'keys', `${BUYER}.pem`), readFileSync(key), { mode: 0o600 });
  writeFileSync(join(home, 'keys', 'passphrase'), `${PASSPHRASE}\n`, { mode: 0o600 });
  assert.equal(cli('--profile', home, 'org', 'balance', BUYER, '--as', BUYER).organisation, BUYER);
}

/** Anybody can sign an application under another's id, but no office is offered a button for it. */
async function otherKeyIsRefused(file) {
  const { chain_id: id, organisation } = JSON.parse(readFileSync(file, 'utf8'));
  const forged = await signApplication({ id }, organisation, generateKey());
  await dropApplication(JSON.stringify(forged));
  await office.sees('This application differs from the register');
  assert.equal(await office.main.getByRole('button').count(), 0);
}

async function joins() {
  const files = await applies();
  await visit(office, new URL(ferry.page.url()).hash);
  await office.sees('Ask the organisation for the key id');
  await stage.shot(office.page, 'join-register');
  await office.act('Register');
  commandLineAgrees(files);
  await ferry.sees('send it this link');
  await turnOf(EXCHANGE, '#/inbox');
  await otherKeyIsRefused(files.application);
  await visit(office, `#/join/${BUYER}`);
  await office.act('Admit');
}

const requestOn = async (form) => (await stage.play('get', [`/v1/statements?form=${form}`])).statements[0];

/** The general form and the statement's own card must not approve a request and leave its money out. */
async function bareDecisionIsRefused(form, button) {
  const lastAddress = new URL(office.page.url()).hash;
  await visit(office, `#/policy/account-decision?answers=${(await requestOn(form)).id}`);
  await assert.rejects(office.submit({ Result: { option: 'positive' } }), /without moving its money/);
  await stage.dismiss(office.page);
  await visit(office, `#/policy/${form}`);
  await office.main.getByRole('button', { name: button, exact: true }).waitFor();
  await visit(office, lastAddress);
}

async function deposits() {
  await ferry.follow('Deposit money');
  await ferry.act('Deposit', { Amount: '2,000.50' });
  await turnOf(BANK, '#/inbox');
  await office.sees('¥2,000.50');
  await stage.shot(office.page, 'join-bank-inbox');
  await bareDecisionIsRefused('deposit-notice', 'Credit');
  await office.click('Credit a deposit');
  await office.fill({ 'Account holder': { party: BUYER } });
  await office.sees('it could be booked twice');
  await office.click('Close this dialog');
  await office.form.waitFor({ state: 'detached' });
  await office.act('Credit', { Booking: 'in-1' });
  await ferry.page.locator('[data-test=balance]', { hasText: '¥2,000.50' }).waitFor();
  assert.equal(await balance(), 200_050);
}

async function buys() {
  const { page } = ferry;
  await page.evaluate(() => {
    globalThis.clicks = 0;
    globalThis.addEventListener('pointerdown', () => globalThis.clicks++, true);
  });
  await page.getByRole('link', { name: 'Shop', exact: true }).click();
  await page.getByLabel('Search the offers').fill('rainfall');
  await page.keyboard.press('Enter');
  await page.locator('[data-test=offer]', { hasText: 'Daily rainfall' }).click();
  await page.locator('[data-test=buy]').click();
  const [download, sentence] = await Promise.all([page.waitForEvent('download'), stage.sign(page)]);
  assert.match(sentence, /¥500\.00.*Lake Weather.*Daily rainfall/);
  assert.equal(readFileSync(await download.path(), 'utf8'), RAIN);
  assert.equal(await page.evaluate(() => globalThis.clicks), 4);
  await ferry.sees('The file matches the registered fingerprint');
  order = /O-\w+/.exec(page.url())[0];
}

async function complains() {
  await ferry.act('Complain', { Reason: 'Five days of the week are missing.' });
  await turnOf(EXCHANGE, '#/inbox');
  await office.follow('Open the case');
  await office.act(
    'Convene a panel',
    Object.fromEntries(PANEL.map((party, seat) => [`Member ${seat + 1}`, { party }])),
  );
  for (const member of PANEL.slice(0, 2)) {
    await turnOf(member, `#/dispute/${order}`);
    await office.sees('Five days of the week are missing.');
    await office.act('Give your opinion', { 'Refund in per cent': '30' });
  }
}

async function withdraws() {
  await visit(ferry, '#/finance');
  await ferry.click('Withdraw');
  await ferry.fill({ Amount: '1,600' });
  await ferry.click('Continue');
  await ferry.form.getByRole('alert').getByText('You have ¥1,500.50').waitFor();
  await ferry.submit({ Amount: '100.50' });
  await turnOf(BANK, '#/finance');
  await bareDecisionIsRefused('withdrawal-request', 'Pay out');
  await office.sees('Requests that wait for you');
  await office.act('Pay out', { Booking: 'out-1' });
  await office.sees('Waiting for the holder');
  assert.notEqual((await requestOn('withdrawal-request')).status, 'ANSWERED');
  await ferry.sees('Confirm the payout');
  await stage.shot(ferry.page, 'join-money');
  await ferry.act('Confirm the payout');
  assert.equal(await balance(), 140_000);
  assert.equal((await requestOn('withdrawal-request')).status, 'ANSWERED');
  await office.act('Credit a deposit', { 'Account holder': { party: SELLER }, Amount: '10', Booking: 'in-2' });
  await office.sees('Paid out');
  await stage.shot(office.page, 'join-bank');
}

async function lacksMoney() {
  await office.act('Start a payout', { 'Account holder': { party: BUYER }, Amount: '9,000', Booking: 'out-2' });
  await ferry.click('Refresh');
  await ferry.click('Confirm the payout');
  const advice = ferry.page.getByRole('dialog').getByRole('link', { name: /Deposit.*Settlement bank/ });
  assert.equal(await advice.getAttribute('href'), '#/finance');
  await ferry.click('Close');
}

async function buysOwnership() {
  await visit(ferry, `#/product/${waves}?tab=rights`);
  await ferry.act('Give a mandate to buy', { Highest: '300', Most: '600' });
  await turnOf(SELLER, `#/product/${waves}?tab=rights`);
  await office.act('Sell ownership', { Buyer: { party: BUYER }, Price: '400', 'The file': { option: 'none' } });
  await visit(ferry, '#/finance');
  await ferry.sees('Sale of ownership');
  await stage.shot(ferry.page, 'join-sale');
  await ferry.click('Agree to the sale');
  await ferry.sees('the sale does not deliver the file');
  await stage.sign(ferry.page);
  await visit(ferry, '#/settings/mandates');
  await ferry.sees('left of ¥600.00');
  await ferry.act('Revoke');
  assert.equal((await stage.play('get', [`/v1/assets/${waves}`])).asset.owners[0].organisation, BUYER);
  assert.equal(await balance(), 100_000);
  await visit(ferry, `#/asset/${waves}`);
  assert.equal(readFileSync(await stage.save(ferry.page, 'Download the file'), 'utf8'), 'Monday,0.4 m\n');
}

async function isRefunded() {
  await visit(ferry, `#/dispute/${order}`);
  await ferry.sees(/gets? ¥150\.00 back/);
  await ferry.page.getByRole('button', { name: 'Carry out the ruling' }).waitFor({ timeout: 60_000 });
  await ferry.act('Carry out the ruling');
  assert.equal(await balance(), 115_000);
}

test('a new company joins, buys a file and gets a part refunded', async (context) => {
  stage = await startStage({ forward: true, flags: ['--strict', '--policy', 'yunnan'] });
  context.after(() => (service?.kill(), stage.close()));
  [ferry, office] = [await openConsoleAs(stage), await openConsoleAs(stage, AUTHORITY)];
  const walk = [sellerApplies, sellerSells, joins, deposits, buys, complains];
  // The time for an appeal must pass before the refund, so the company does its other business meanwhile.
  for (const step of [...walk, withdraws, lacksMoney, buysOwnership, isRefunded]) await step();
});
