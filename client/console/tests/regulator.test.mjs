// Goal: a regulator takes an alert to a freeze and prints the month, in a browser alone.
// Method: two companies sell one dataset back and forth on a real ledger; Chromium plays the auditor and the authority.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const AUTHORITY = 'X-CYBER-SECURITY-AUTHORITY';
let stage, regulator, east, west, asset;

const region = ({ page }, name) => page.getByRole('region', { name, exact: true });
const visit = ({ page }, hash) => page.evaluate((address) => (location.hash = address), hash);

before(async () => {
  stage = await startStage();
  east = await stage.play('member', ['east', 9_000_000]);
  west = await stage.play('member', ['west', 9_000_000]);
  asset = await stage.play('asset', [east], { identifier: 'Visitors' });
  for (const [index, fen] of [10_000, 8_000_000].entries()) {
    const [seller, buyer] = index ? [west, east] : [east, west];
    const price = { currency: 'CNY', amount: String(fen) };
    const sale = { asset, seller, buyer, price, client_reference: `sale-${index}` };
    await stage.play('do', [[seller, buyer], 'trade_ownership'], sale);
  }
  regulator = await openConsoleAs(stage, 'X-REGULATOR');
});
after(() => stage.close());

test('the market has charts, a comparison, and an export that leads with words', async () => {
  await visit(regulator, '#/market');
  await regulator.page.getByRole('img', { name: /^Prices over time/ }).waitFor();
  assert.match(await regulator.main.locator('.stat').first().innerText(), /¥80,100\.00\s+None in the period before/);
  await regulator.sees('Net ¥80,100.00, after refunds of ¥0.00');
  await region(regulator, 'Alerts').getByText('3 of 3 open').waitFor();
  await stage.shot(regulator.page, 'market');
  const csv = await readFile(await stage.save(regulator.page, /^Export$/), 'utf8');
  assert.match(csv, /^\ufeffTime,Kind,Result,Asset,.*\r\n[\d-]+ [\d:]+,sale,.*,Visitors,.*,100\.00,/);
  assert.match(csv, /\r\nstate_root,[0-9a-f]{64}\r\n/);

  // A period that begins tomorrow has the trades in the one before it.
  const [from, to] = [1, 7].map((days) =>
    new Date(Date.now() + (24 * days + 8) * 3_600_000).toISOString().slice(0, 10),
  );
  await visit(regulator, `#/market?from=${from}&to=${to}`);
  await regulator.main.locator('.stat', { hasText: /Down 100\.0%\s*Before: ¥80,100\.00/ }).waitFor();
});

test('open alerts stand in the inbox', async () => {
  await visit(regulator, '#/inbox');
  await regulator.sees('Sold back · 1');
  await stage.shot(regulator.page, 'inbox-alerts');
  await regulator.follow('Price jump · 1');
  await region(regulator, 'List of alerts').getByText('¥80,000.00').waitFor();
});

test('an auditor closes one alert and hands over another, and the authority freezes the asset', async () => {
  await visit(regulator, `#/asset/${asset}`);
  await regulator.follow('Mutual sales');
  await regulator.act('Close the case', { Reason: 'The same trades as the price jump.' });
  await region(regulator, 'The case so far').getByText('The same trades as').waitFor();
  await visit(regulator, '#/alert');
  await regulator.follow('Price jump · 1');
  await regulator.main.getByRole('link', { name: 'Sold back', exact: true }).waitFor({ state: 'detached' });
  await stage.shot(regulator.page, 'alerts');
  await regulator.follow('Price jump');
  const sent = [];
  regulator.page.on('request', (request) => sent.push(request.url(), request.postData()));
  const saving = regulator.page.waitForEvent('download');
  await regulator.act('Hand over', { Authority: { option: AUTHORITY }, Reason: 'Suspected wash trading.' });
  await regulator.sees('Investigate and decide');
  const reasons = await readFile(await (await saving).path(), 'utf8');
  for (const form of ['utf8', 'hex']) assert(!sent.join().includes(Buffer.from('Suspected').toString(form)));

  const authority = await openConsoleAs(stage, AUTHORITY);
  await authority.main.locator('[data-test=task]', { hasText: 'handed to you' }).getByRole('link').click();
  const offer = (content) =>
    authority.page
      .getByLabel('File of reasons')
      .setInputFiles({ name: 'reasons.json', buffer: Buffer.from(content), mimeType: 'application/json' });
  await offer(reasons.replace('Suspected', 'Proven'));
  await authority.sees('holds no reason that was signed');
  await stage.shot(authority.page, 'case-without-reason');
  await offer(reasons);
  await authority.sees('Suspected wash trading.');
  await authority.main.getByRole('list', { name: 'Its trades' }).getByText('¥100.00').waitFor();
  await stage.shot(authority.page, 'alert');
  await authority.click('Freeze');
  await authority.page.getByLabel('Reason').fill('Reported by 13912345678');
  await authority.page.getByLabel('Case number').fill('2026/17');
  await authority.click('Continue');
  await authority.page.getByText('this text can never be erased').waitFor();
  await stage.shot(authority.page, 'private-text');
  await stage.sign(authority.page);
  await region(authority, 'Assets concerned').getByText('Frozen', { exact: true }).waitFor();
  await authority.page.close();
});

test('the month prints on two pages of A4, with its targets and its height', async () => {
  await visit(regulator, '#/report');
  await regulator.sees('The month had 2 trades worth ¥80,100.00. Alerts raised: 3; still open: 1.');
  await regulator.main.getByRole('row', { name: /^Datasets that the public can obtain.*200/ }).waitFor();
  await regulator.sees(/the ledger at height \d+/);
  await regulator.sees('per day');
  assert((await regulator.main.locator('details tbody tr').count()) >= 28);
  assert.equal(await regulator.main.locator('[data-test=named-cases] li').count(), 3);
  await stage.shot(regulator.page, 'report');
  const path = process.env.SANQUAN_SHOTS && join(process.env.SANQUAN_SHOTS, 'report.pdf');
  const pdf = (await regulator.page.pdf({ path, preferCSSPageSize: true })).toString('latin1');
  assert.match(pdf, /\/MediaBox \[0 0 59[45][\d.]* 84[12][\d.]*\]/);
  assert.equal(pdf.match(/\/Type \/Page\b/g).length, 2);
});

test('a button saves the same year’s report as its printed command', async () => {
  const button = regulator.main.getByRole('button', { name: /Save the report for/ });
  const [saved] = await Promise.all([regulator.page.waitForEvent('download'), button.click()]);
  const path = await saved.path();
  const file = await readFile(path, 'utf8');
  assert.match(file, /Net turnover was CNY 80,100\.00.*Alerts raised: 3\./s);
  const words = [.../<dd>sanquan (report year .* --as)/.exec(file)[1].split(' '), 'X-REGULATOR', '-o', `${path}.d`];
  execFileSync(join(process.env.SANQUAN_BIN, 'sanquan'), ['--profile', stage.profile, ...words]);
  const undated = (page) => page.replace(/<dd>[\d-]{10}</, '');
  assert.equal(undated(await readFile(join(`${path}.d`, saved.suggestedFilename()), 'utf8')), undated(file));
});

test('a case begins without an alert, and its file verifies until somebody changes it', async () => {
  const { page } = regulator;
  const cli = (...words) =>
    JSON.parse(
      execFileSync(join(process.env.SANQUAN_BIN, 'sanquan'), ['--profile', stage.profile, '--json', ...words]),
    );
  await visit(regulator, '#/alert');
  const reasons = page.waitForEvent('download');
  await regulator.act('Open a case', { Reason: 'A tip from a bank.', 'Asset code': asset });
  await regulator.follow('Opened by a supervisor');
  await regulator.sees('A tip from a bank.');
  await stage.shot(page, 'case');
  const [saved] = await Promise.all([page.waitForEvent('download'), regulator.act('Save the case file')]);
  const path = await saved.path();
  const file = await readFile(path, 'utf8');
  const verified = cli('verify', path).case;
  assert.equal(verified.proven_trades, 2);
  cli('case', 'save', verified.id, '-o', path, '--reasons', await (await reasons).path(), '--as', 'X-REGULATOR');
  for (const one of [file, await readFile(path, 'utf8')]) {
    assert.match(one, /Issued by.*Conclusion.*opened it: A tip from a bank.*class=total.*How to verify/s);
    assert(!one.includes(asset), 'the paper names the data by its title');
  }
  if (process.env.SANQUAN_SHOTS) await writeFile(join(process.env.SANQUAN_SHOTS, 'case.html'), file);

  await visit(regulator, '#/verify');
  const row = /<tr><td.*?<\/tr>/;
  for (const [name, content, verdict] of [
    ['changed-row', file.replace('80,000.00', '8,000.00'), /Not verified/],
    ['added-row', file.replace(row, '$&$&'), /Not verified/],
    ['missing-row', file.replace(row, ''), /Not verified/],
    ['appended', `${file}<p>Guilty</p>`, /Not verified/],
    ['from-terminal', await readFile(path), /signed this case file/],
    ['from-browser', file, /signed this case file/],
  ]) {
    await page
      .locator('[type=file][multiple]')
      .setInputFiles({ name, buffer: Buffer.from(content), mimeType: 'text/html' });
    assert.match(await page.locator('article .notice', { hasText: name }).innerText(), verdict);
  }
  await stage.shot(page, 'case-verified');
});

test('the ranking gives its reasons, and a pair becomes a case', async () => {
  await visit(regulator, '#/alert');
  const first = region(regulator, 'Unusual pairs').getByRole('listitem').first();
  await first.getByText("One price was 800 times the asset's usual price.").waitFor();
  await stage.shot(regulator.page, 'pairs');
  await first.getByRole('button', { name: 'Investigate' }).click();
  await regulator.page.getByLabel('Reason').fill('First in the ranking.');
  await regulator.click('Continue');
  await stage.sign(regulator.page);
  await regulator.sees('Rows cited: 1.');
});
