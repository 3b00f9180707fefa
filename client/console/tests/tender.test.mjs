// Goal: a tender runs from its notice to its result in the browser, and nobody types a salt or a digest.
// Method: one bid is sealed in the browser and one by command, and both are revealed in the browser.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';

const TITLE = 'Tourism <b>2027</b>';
const PLAN = fileOf('plan.pdf', 'our plan');
const PERIOD = '30 seconds';
let stage, authority, platform, rival;

const waitsFor = ({ page }, name) => page.getByRole('button', { name, exact: true }).waitFor({ timeout: 90_000 });

before(async () => {
  stage = await startStage();
  authority = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY', { address: '#/tender' });
  platform = await openConsoleAs(stage, 'X-PLATFORM-COMPANY');
  rival = await openConsoleAs(stage, 'X-DATA-EXCHANGE');
});
after(() => stage.close());

test('two companies bid and reveal', async () => {
  await authority.click('Announce a tender');
  await authority.fill({ Title: TITLE, Sector: { option: 'S02' } });
  await stage.shot(authority.page, 'tender-notice');
  await authority.submit({ 'Notice period': '15 seconds', 'Time to bid': PERIOD, 'Time to reveal': PERIOD });
  for (const clerk of [authority, platform, rival]) {
    await clerk.visit('tender');
    await clerk.follow(TITLE);
  }
  await waitsFor(platform, 'Bid');
  const bid = ['tender', 'bid', TITLE, '--price', '950,000.00:CNY', '--file', fileURLToPath(import.meta.url)];
  const { bid_file } = JSON.parse((await stage.play('cli', [...bid, '--json', '--as', 'data-exchange'])).stdout);
  await platform.click('Bid');
  await platform.fill({ Price: '900000', 'Bid documents': PLAN });
  const [saved] = await Promise.all([platform.page.waitForEvent('download'), platform.click('Continue')]);
  await platform.sees(/sealed bid of \D*900,000\.00/);
  await stage.sign(platform.page);

  await waitsFor(platform, 'Reveal the bid');
  await platform.act('Reveal the bid');
  await rival.click('Reveal the bid');
  await rival.fill({ 'Bid file': fileOf('other.json', readFileSync(await saved.path())) });
  await rival.click('Continue');
  await rival.sees('does not match your sealed bid');
  await rival.submit({ 'Bid file': fileOf('own.json', readFileSync(bid_file)) });
});

test('the authority compares the bids, and everybody learns the result', async () => {
  const { page } = authority;
  await page.getByLabel('Check the documents').setInputFiles([PLAN, fileOf('later.pdf', 'a better plan')]);
  await authority.sees('belongs to no revealed bid: later.pdf');
  await waitsFor(authority, 'Award');
  assert.match(await page.locator('tbody').innerText(), /900,000\.00.*plan\.pdf.*950,000\.00/s);
  const findings = await proofread(stage, page, 'tender-bids');
  await authority.act('Award', { Winner: { option: 'X-PLATFORM-COMPANY' }, Reason: 'the lower price' });
  await platform.sees('You have won this tender');
  await rival.visit('inbox');
  await rival.sees('awarded to another bidder');
  await stage.shot(rival.page, 'tender-inbox');

  const visitor = await openConsoleAs(stage, undefined, { address: '#/tender' });
  findings.push(...(await proofread(stage, visitor.page, 'tender-list')));
  await visitor.follow(TITLE);
  await visitor.sees('the lower price');
  assert.doesNotMatch(await visitor.main.innerText(), /,000/);
  await platform.act('Surrender the franchise', { Reason: 'we leave the market' });
  assert.deepEqual(findings, []);
});
