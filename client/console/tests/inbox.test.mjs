// Goal: each role finds its own work in its inbox, loses none of it, and finishes it there.
// Method: each clicks through it at a portal. The buyer reads Chinese on a phone.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';

const Evidence = fileOf('findings.csv', 'nothing found');
const SITE = { zh: '湖区数据集市', en: 'Lake Data Market' };
let stage;
before(async () => (stage = await startStage({ portal: { name: SITE } })));
after(() => stage.close());

const chip = (clerk, name) => clerk.main.getByRole('button', { name, exact: true });

test('an application that was begun before the node answered keeps what was typed', async () => {
  const applicant = await openConsoleAs(stage, undefined, { address: '#/join' });
  const { page } = applicant;
  let answer;
  const mayAnswer = new Promise((resolve) => (answer = resolve));
  await page.route('**/v1/status', (route) => mayAnswer.then(() => route.continue()));
  await page.reload();
  await applicant.fill({ 'Chinese name': '湖区轮渡' });
  answer();
  // The form proposes a region once the page knows the network.
  await page.waitForFunction((region) => region.value, await applicant.form.getByLabel('Region').elementHandle());
  await applicant.visit('join');
  assert.equal(await applicant.form.getByLabel('Chinese name').inputValue(), '湖区轮渡');
  await page.close();
});

test('an application rings the bell of each office until that office has decided it', async () => {
  const applicant = await openConsoleAs(stage, undefined, { address: '#/join' });
  await applicant.page.getByRole('banner').getByRole('link', { name: SITE.en }).waitFor();
  const Passphrase = 'a long passphrase';
  await applicant.fill({
    'Chinese name': '湖区轮渡',
    'Contact person': '王小梅',
    Telephone: '5550123',
    Passphrase,
    Repeat: Passphrase,
  });
  await applicant.main.getByLabel('Business licence').setInputFiles(fileOf('licence.pdf', '%PDF-1.4'));
  await applicant.sees('licence.pdf');
  await applicant.visit('join');
  await applicant.sees('licence.pdf');
  assert.equal(await applicant.form.getByLabel('Repeat').inputValue(), '', 'only the passphrase is forgotten');
  await applicant.fill({ Passphrase, Repeat: Passphrase });
  await applicant.click('Make my key and apply');
  await applicant.sees('Your application has reached');

  async function decides(as, button, outcome) {
    const office = await openConsoleAs(stage, as);
    await office.page.getByRole('button', { name: 'Your tasks: 1' }).waitFor();
    await chip(office, 'Wants to join 1').waitFor();
    assert.doesNotMatch(await office.main.innerText(), /Nothing is waiting/);
    if (button === 'Register') assert.deepEqual(await proofread(stage, office.page, 'inbox-application'), []);
    await office.follow('湖区轮渡');
    await office.sees('王小梅');
    await office.act(button);
    await outcome(office);
    await office.visit('join');
    await office.sees('Nothing is waiting for you');
    await office.page.getByRole('button', { name: 'Your tasks: 0' }).waitFor();
    await office.page.close();
  }
  await decides('X-INFORMATISATION-AUTHORITY', 'Register', () => applicant.sees('You need do nothing'));
  await decides('X-DATA-EXCHANGE', 'Admit', (office) => office.sees('its papers are erased'));
  await applicant.page.close();
});

test('a trade goes from the order to the voucher and the statement', async () => {
  const [ownerId, sellerId, buyerId] = [
    await stage.play('member', ['owner']),
    'X-PLATFORM-COMPANY',
    await stage.play('member', ['buyer', 25_000]),
  ];
  const asset = await stage.play('asset', [ownerId]);
  const grant = await stage.play('operate', [ownerId, asset, sellerId]);
  const listing = await stage.play('listing', [ownerId, asset, sellerId, grant]);
  const file = fileOf('rain.csv', 'Monday,12 mm');

  const buyer = await openConsoleAs(stage, buyerId, { language: 'zh', phone: true });
  await buyer.sees('暂无待办事项');
  await buyer.page.getByRole('banner').getByRole('link', { name: SITE.zh }).waitFor();
  assert.equal(await buyer.page.title(), `待办 · ${SITE.zh}`);
  const order = await stage.play('order', [buyerId, listing], { client_reference: 'contract-7' });

  const seller = await openConsoleAs(stage, sellerId);
  await seller.sees('the buyer can cancel it');
  await stage.shot(seller.page, 'inbox-waiting');
  await seller.act('Deliver', { 'The file': file });

  await buyer.click('刷新');
  await buyer.sees('逾期视为验收');
  await buyer.click('验收并付款');
  await buyer.fill({ 收到的文件: fileOf('other.csv', 'Monday,13 mm') });
  await buyer.sees('与卖方登记交付的不一致');
  await stage.shot(buyer.page, 'inbox-accept');
  await buyer.submit({ 收到的文件: file });
  for (const [party, fen] of [
    [buyerId, 15_000],
    [sellerId, 5000],
    [ownerId, 5000],
  ])
    assert.equal(await stage.play('balance', [party]), fen);

  await buyer.visit(`order/${order}`);
  const verified = await stage.play('cli', ['--json', 'verify', await stage.save(buyer.page, '下载凭证')]);
  const { trade } = JSON.parse(verified.stdout);
  assert.deepEqual([trade.kind, trade.buyer.id], ['licence', buyerId]);
  await stage.shot(buyer.page, 'inbox-orders');
  await buyer.visit('purchases/licences');
  await buyer.main.getByRole('region', { name: '我持有的' }).getByText('有效', { exact: true }).waitFor();
  await buyer.visit('finance/statement');
  assert.match(
    await buyer.main.getByRole('row', { name: '期末余额' }).innerText(),
    /\+¥250\.00\s+−¥100\.00\s+¥150\.00/,
  );
  assert.match(await readFile(await stage.save(buyer.page, '导出 CSV'), 'utf8'), /contract-7/);
  assert(
    await buyer.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
    'the page fits the phone',
  );
  await stage.shot(buyer.page, 'inbox-statement');
});

test('an authority searches and decides in bulk, and the owner gets its turn', async () => {
  const ownerId = await stage.play('member', ['bureau']);
  const { dataset, ...terms } = await stage.play('registration', [ownerId]);
  const operations = Array.from({ length: 27 }, (_, index) => ({
    register_asset: {
      ...terms,
      content: String(index + 10).repeat(32),
      dataset: {
        ...dataset,
        identifier: `station-${index}`,
        title: { en: `Rain ${index + 10}`, zh: `雨量 ${index + 10}` },
      },
    },
  }));
  const stdin = JSON.stringify({ as: ownerId, operations });
  await stage.play('cli', ['submit', '--file', '-', '--wait', 'final'], { stdin });
  const late = await stage.play('asset', [ownerId]); // Its notice ends after theirs.

  const authority = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY');
  const rows = authority.main.locator('[data-test=task]');
  await chip(authority, 'All 54').waitFor();
  assert.equal(await rows.count(), 50);
  await authority.click('Next');
  await rows.nth(4).waitFor({ state: 'detached' });

  const search = authority.main.getByLabel('Search the tasks');
  const decide = async (words, number, button, answers) => {
    await search.fill(words);
    await authority.click('Find');
    await chip(authority, `All ${number}`).waitFor();
    await authority.main.getByLabel('Select this page').check();
    await stage.shot(authority.page, 'inbox-authority');
    await authority.act(button, answers);
    await authority.sees('No task matches.');
  };
  const found = await stage.play('get', ['/v1/waiting?q=%E9%9B%A8%E9%87%8F&kind=grade&limit=1', 'X-SECTOR-AUTHORITY']);
  await decide(found.tables[0].rows[0].asset, 2, 'Refuse the selected', { Reason: 'It is empty.', Evidence });
  await search.fill('');
  await chip(authority, 'To grade 26').click();
  await rows.nth(26).waitFor({ state: 'detached' });
  await authority.main.getByLabel('Select this page').check();
  await authority.act('Approve the selected', { Evidence });
  await decide('rain', 26, 'Approve the selected');

  const owner = await openConsoleAs(stage, ownerId);
  await chip(owner, 'Steps to a listing 27').waitFor();
  await owner.main.locator(`a[href="#/product/${late}?tab=sale"]`).waitFor();
  await stage.shot(owner.page, 'inbox-owner');
  await stage.play('franchise', ['S01', 'X-PLATFORM-COMPANY']);
  await owner.visit(`product/${late}?tab=rights`);
  await owner.click('Choose who sells');
  const holders = owner.form.getByLabel('Holder').locator('option:enabled');
  await holders.waitFor({ state: 'attached' });
  assert.deepEqual(await holders.evaluateAll((all) => all.map(({ value }) => value)), ['X-PLATFORM-COMPANY']);
  await owner.submit({ "Owners' share": '60' });
});

test('a task names its seller in the reader’s language, and any other publisher as it was written', async () => {
  const owner = 'X-DATA-EXCHANGE';
  const { name } = (await stage.play('get', [`/v1/organisations/${owner}`])).organisation;
  for (const publisher of [name.en, 'Harbour office']) {
    const { dataset, ...terms } = await stage.play('registration', [owner]);
    await stage.play('do', [owner, 'register_asset'], { ...terms, dataset: { ...dataset, publisher } });
  }
  const authority = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY', { language: 'zh', address: '#/inbox?kind=grade' });
  for (const shown of [name.zh, 'Harbour office'])
    await authority.main.locator('[data-test=task]').getByText(shown, { exact: true }).waitFor();
});
