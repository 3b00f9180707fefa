// Goal: offices see what they approve, and the exchange earns its tariff.
// Method: one hosted file passes every office of a portal. The tests build on each other, in this order.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { registerHosted } from './portal.mjs';
import { startStage } from './stage.mjs';

const stage = await startStage({ portal: { host: true } });
after(() => stage.close());
const [exchange, secrecy] = [
  await openConsoleAs(stage, 'X-DATA-EXCHANGE'),
  await openConsoleAs(stage, 'X-SECRECY-AUTHORITY'),
];
const seller = await openConsoleAs(stage, await stage.play('member', ['tea']));
const CONTENT = `station,rain\n${Array.from({ length: 20 }, (_, day) => `Terrace ${day},${day}\n`).join('')}`;
const dialogue = ({ page }) => page.locator('[data-test=signing]');
let code;

test('the exchange publishes its tariff', async () => {
  await exchange.visit('settings/tariff');
  await exchange.click('Publish a tariff');
  await exchange.fill({ 'Fee for files': '300', 'Fee for calls': '5' });
  await exchange.click('Continue');
  await exchange.sees('from 0 to 50');
  await exchange.submit({ 'Fee for files': '2.5%' });
  await exchange.sees('2.5% for files and 5% for calls');
});

test('the secrecy authority has its task at once, with fields and sample', async () => {
  code = await registerHosted(stage, seller, fileOf('rain.csv', CONTENT), {
    Title: 'Tea rain',
    Sample: { option: '5' },
  });
  await secrecy.visit('inbox');
  await secrecy.click('Record the review');
  await secrecy.sees(/signed review report.*only its fingerprint/);
  await stage.dismiss(secrecy.page);
  await secrecy.follow('Details');
  await secrecy.sees('station, rain');
  await secrecy.sees('Terrace 1');
});

test('it gets the file only when the seller agrees', async () => {
  await secrecy.act('Ask for the file', { Reason: 'Are there <b>places</b>?' });
  await seller.sees('Are there <b>places</b>?');
  await stage.shot(seller.page, 'file-request');
  await seller.act('Decline', { Reason: 'Ask tomorrow' });
  await secrecy.main.locator('[data-test=review]').getByText('Ask tomorrow').waitFor();
  await secrecy.act('Ask for the file', {});
  await seller.visit('inbox');
  await seller.click('Allow the download');
  assert.match(await stage.sign(seller.page), /download the whole file of Tea rain/);
  assert.equal(readFileSync(await stage.save(secrecy.page, 'Download the file'), 'utf8'), CONTENT);
  await secrecy.click('中文');
  await stage.shot(secrecy.page, 'review');
});

test('the seller signs once, for a listing that pays the tariff', async () => {
  for (const office of ['secrecy-authority', 'sector-authority'])
    await stage.play('cli', ['approve', code, '--wait', '--as', office]);
  await secrecy.main.locator('[data-test=review]').waitFor({ state: 'detached' });
  await secrecy.main.locator('[data-test=supervision]').waitFor();
  await seller.visit('inbox');
  await seller.follow('Take the next step');
  await seller.click('Put it on sale');
  await dialogue(seller)
    .getByText(/ 2\.5% .* 97\.5% /)
    .waitFor();
  assert.doesNotMatch(await dialogue(seller).innerText(), /aggregat|processing|operate/i);
  assert.equal((await dialogue(seller).innerText()).match(/¥300\.00/g).length, 1);
  await stage.sign(seller.page);
});

test('the inbox flags a fee below the tariff and a loopback address', async () => {
  await exchange.act('Publish a tariff', { 'Fee for files': '3' });
  await exchange.visit('inbox');
  await exchange.sees('fee is 2.5%, below its tariff of 3%');
  await exchange.sees('works only on the computer that runs the service');
  await exchange.click('中文');
  await stage.shot(exchange.page, 'exchange-inbox');
  await exchange.click('审核通过');
  await exchange.form.getByText('低于收费标准 3%').waitFor();
  await exchange.submit();
});
