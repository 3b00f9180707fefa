// Goal: money goes in and out through a custody account by clicking alone, and nothing is sent outside the portal.
// Method: the bank works behind its own `sanquan console`, and everybody else at a portal.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { closeTheMonth } from './books.mjs';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';

const [BANK, EXCHANGE, AUTHORITY] = ['X-SETTLEMENT-BANK', 'X-DATA-EXCHANGE', 'X-INFORMATISATION-AUTHORITY'];
const [OWN_ACCOUNT, STRANGERS_ACCOUNT] = ['6217003860001234', '6228480866005678'];
const DAY = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10);
const rows = ['交易日期,交易金额,余额,对方户名,对方账号,附言'];
let stage, id, bank, member, office;
let yuan = 100;

function transfer(change, name, account, remark) {
  yuan += change;
  rows.push([DAY, change.toFixed(2), yuan.toFixed(2), name, account, remark].join());
}

const visit = ({ page }, address) => page.evaluate((hash) => (location.hash = hash), `#/${address}`);
const drop = (label, file) => bank.page.getByLabel(label).setInputFiles(file);
const dropStatement = (lines = rows) => drop('Statement file', fileOf('statement.csv', lines.join('\n')));

async function hasBalance(sum) {
  await member.visit('finance');
  await member.page.locator('[data-test=balance]').getByText(sum).waitFor();
}

async function signAndSave({ page }, work) {
  const [download] = await Promise.all([page.waitForEvent('download'), work()]);
  return readFileSync(await download.path(), 'utf8');
}

async function become(who, address) {
  await office.click('Sign out');
  await stage.signIn(office.page, who);
  await visit(office, address);
}

before(async () => {
  stage = await startStage({ portal: true });
  id = await stage.play('member', ['tea']);
  const url = await stage.portal.ownConsole();
  bank = await openConsoleAs(stage, BANK, { address: `${url}#/bank` });
  office = await openConsoleAs(stage, BANK, { address: '#/bank' });
  member = await openConsoleAs(stage, id, { address: '#/finance' });
  member.page.on(
    'request',
    (sent) =>
      sent.url().includes('/v1/') &&
      sent.postData()?.includes(OWN_ACCOUNT) &&
      stage.faults.push('told a node the account'),
  );
});
after(() => stage.close());

async function opens() {
  const details = {
    'Account name': 'Members’ funds',
    'Account number': '5300 1100 22',
    'Account at': 'Dianchi branch',
  };
  await office.act('Open the custody account', { ...details, 'First day': DAY, 'Opening balance': '100' });
  await office.sees('never reach a portal or a node');
  assert.equal(await office.main.locator('[type=file]').count(), 0);
  await stage.shot(office.page, 'bank-portal');
  const headers = { Origin: new URL(stage.url).origin };
  assert.equal((await stage.portal.ask('/bank/waiting', { method: 'POST', headers, body: '{}' })).status, 400);
  assert.equal((await fetch(new URL('/bank/waiting', bank.page.url()), { method: 'POST', body: '{}' })).status, 403);
}

async function books() {
  await hasBalance('¥0.00');
  transfer(800, id, OWN_ACCOUNT, await member.page.locator('[data-test=reference]').innerText());
  transfer(70, '王小茶', '6214830000009999', '<b>代付</b>');
  transfer(45, '李远', STRANGERS_ACCOUNT, '房租');
  await bank.click('Refresh');
  await dropStatement(rows.toSpliced(2, 1));
  await bank.main
    .getByRole('alert')
    .filter({ hasText: /balance/ })
    .waitFor();
  await dropStatement();
  await bank.sees('<b>代付</b>');
  await stage.shot(bank.page, 'bank-statement');
  await bank.act('Book the new lines');
  await bank.follow('See the lines that wait');
  await bank.sees('李远');
  await stage.shot(bank.page, 'bank-waiting');
  await bank.act('Assign', { Member: { party: id } });
  await bank.main.getByText('王小茶').waitFor({ state: 'detached' });
  await bank.act('Return to the payer');
  await hasBalance('¥870.00');
}

async function paysOut() {
  const saves = () => stage.faults.push('the member was given a file to hand over');
  member.page.on('download', saves);
  await member.click('中文');
  await member.click('登记账户');
  await member.fill({ 账号: OWN_ACCOUNT.replace('0', 'O') });
  await member.sees('账号中含有字母');
  await member.submit({ 账号: OWN_ACCOUNT, 开户银行: '普洱支行' });
  await member.sees('已送达，待银行收取');
  await member.act('出金', { 金额: '5' });
  await member.act('撤销出金');
  await member.act('出金', { 金额: '250' });
  await member.click('English');
  member.page.off('download', saves);

  await bank.visit('inbox');
  await bank.sees('New payout account');
  await bank.follow('Deal with it');
  await bank.sees(OWN_ACCOUNT);
  await member.visit('finance');
  await member.sees('The bank has it');
  await member.sees('6217 0038 6000 1234');
  const findings = await proofread(stage, member.page, 'payout-account');
  // The name of this company is its id.
  assert.deepEqual(
    findings.filter((one) => !one.endsWith(id)),
    [],
  );
  const accountFile = await signAndSave(member, () => member.click('Save'));
  await drop('Account files', fileOf('altered.json', accountFile.replace(OWN_ACCOUNT, STRANGERS_ACCOUNT)));
  await bank.main.getByRole('alert').getByText('altered.json').waitFor();
  const batch = await signAndSave(bank, () => bank.act('Make the payout file'));
  assert.match(batch, new RegExp(`${STRANGERS_ACCOUNT}.*45\\.00`));
  await stage.shot(bank.page, 'bank-payouts');
  await bank.click('Make the payout file');
  await bank.sees('No payout is ready.');

  transfer(-250, id, OWN_ACCOUNT, new RegExp(`${OWN_ACCOUNT}.*250\\.00.*(TX\\d+)`).exec(batch)[1]);
  transfer(-130, '', '', '手续费');
  await bank.follow('Statement');
  await dropStatement();
  await bank.sees('Booked before 3');
  await bank.act('Book the new lines');
  await bank.follow('Payouts');
  await bank.act('Mark as failed', { Reason: 'account closed' });
  await hasBalance('¥620.00');
  await member.main.getByText('Paid', { exact: true }).waitFor();
}

async function corrects() {
  await bank.follow('Corrections');
  await bank.act('Correct', {
    'Sum to take back': '20',
    'Second office': { party: EXCHANGE },
    Reason: 'partly another’s',
  });
  await bank.sees('Correction of a credit');
  await stage.shot(bank.page, 'bank-corrections');
  await become(EXCHANGE, 'inbox');
  await office.click('Read the draft');
  assert.match(await stage.sign(office.page), new RegExp(`mistaken credit of ¥20.00 from the account of ${id}`));
  await hasBalance('¥600.00');
  await member.act('Appeal', { Reason: 'all ours' });
  await member.sees('Under appeal');
  await stage.shot(member.page, 'bank-member');
}

async function reconciles() {
  await bank.follow('Reconciliation');
  await bank.act('Sign the day');
  await bank.sees('Short by ¥30.00');
  await stage.shot(bank.page, 'bank-days');
  await become(AUTHORITY, 'alert');
  await office.follow('Shortfall in custody');
  await office.sees('What was found');
  await stage.shot(office.page, 'bank-alert');
  await office.follow(DAY);
  await office.sees('Short by ¥30.00');
}

async function amends() {
  await bank.follow('Statement');
  await dropStatement(rows.slice(0, -1));
  await bank.sees('no new line');
  await bank.main.getByText('Options for reading').click();
  await bank.main.getByLabel('--amend').fill('never charged');
  await bank.click('Read again');
  await bank.sees('strikes line 5');
  await bank.act('Book the new lines');
  await bank.follow('See the lines that wait');
  await bank.act('Divide or join', { 'Sum of a part': '7', Reason: 'two owners' });
  await bank.sees('¥13.00');
  await bank.follow('Payouts');
  await bank.main.getByText('If the ledger was restored').click();
  await bank.click('Record what was sent');
  await bank.sees('Recorded again: 0');
  await office.click('Refresh');
  await office.sees('never charged');
}

/** Its account was registered on a command line, so the portal never saw the file. */
async function learnsWhatTheBankLacks() {
  const [late, file] = [await stage.play('member', ['late']), `${stage.profile}/late.json`];
  const cli = (...words) => stage.play('cli', ['bank', ...words, '--as', late]);
  await cli('account', '--number', '6222000011112222', '--branch', 'Harbour', '-o', file, '--papers', 'none');
  await bank.follow('Waiting lines');
  await bank.act('Assign', { Member: { party: late } });
  await cli('withdraw', '1.00:CNY');
  await become(late, 'inbox');
  await office.sees('Account missing');
  await office.follow('Deal with it');
  const slot = office.main.getByLabel('Send the account file');
  await slot.setInputFiles(fileOf('other.json', '{}'));
  await office.sees('This is not the file');
  await office.sees('has not taken your account');
  await slot.setInputFiles(file);
  await office.sees('Arrived, waits for the bank');
  await office.main.getByText('has not taken your account').waitFor({ state: 'detached' });
}

/** The file leaves before the signature, so a bank that looks in between finds an account that nobody has signed. */
async function refusesAnUnsignedAccount() {
  await member.visit('finance');
  await member.click('Change the account');
  await member.fill({ 'Account number': '6217003860004321', 'Account at': 'Harbour' });
  await member.click('Continue');
  await member.page.locator('[data-test=sign]:enabled').waitFor();
  await bank.visit('bank/payouts');
  await bank.main.getByRole('alert').getByText(`account-${id}`).waitFor();
  await stage.sign(member.page);
  const paper = member.main.locator('[data-test=paper]', { hasText: '6217 0038 6000 4321' });
  await paper.getByText('The bank refused it').waitFor();
  await stage.shot(member.page, 'bank-refused');
  assert.match(await paper.innerText(), /has not signed this account/);
  await bank.visit('bank/payouts');
  await bank.sees('6217003860004321');
  await member.visit('finance');
  await paper.getByText('The bank has it').waitFor();
}

test('the bank’s day, from a statement and a first payout to the regulator’s alert', async () => {
  for (const step of [
    opens,
    books,
    paysOut,
    corrects,
    reconciles,
    amends,
    learnsWhatTheBankLacks,
    refusesAnUnsignedAccount,
  ])
    await step();
  await Promise.all([bank, member, office].map(({ page }) => page.close()));
});

test('a company closes its month', () => closeTheMonth(stage));
