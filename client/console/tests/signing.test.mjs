// Goal: every signature begins with a true sentence, and the leading group can do its work by clicking.
// Method: Chromium opens transaction files and uses the forms on a real ledger. Only rare records are made up.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Transaction } from '@sanquan/client';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { everyOperation } from './every-operation.mjs';
import { startStage } from './stage.mjs';

const [AUTHORITY, SELLER, BANK] = ['X-INFORMATISATION-AUTHORITY', 'X-PLATFORM-COMPANY', 'X-SETTLEMENT-BANK'];
const LEADERS = ['X-LEADING-GROUP-1', 'X-LEADING-GROUP-2'];
const MACHINE_TEXT =
  /undefined|NaN|\[object|[A-Za-z]_[A-Za-z]|\b[A-Z]+-[0-9a-f]{8}|\d{6}[A-Z]\d{10}|\d CNY|\dT\d|gteq|lteq|sanquan /;
const evidence = 'ab'.repeat(32);
const cny = (amount) => ({ currency: 'CNY', amount: String(amount) });
const soon = () => String(Date.now() + 1_800_000);
let stage, chain, known, owner, buyer, regulator, leader;

const act = (signers, operation, fields) => stage.play('do', [signers, operation], fields);
const visit = ({ page }, hash) => page.evaluate((address) => (location.hash = address), hash);
const dialogue = ({ page }) => page.locator('[data-test=signing]');

/** The text that a person reads, without what users wrote. */
const ownWords = (box) =>
  box.evaluate((element) => {
    const written = [...element.querySelectorAll('[translate=no]')];
    for (const part of written) part.hidden = true;
    const { innerText } = element;
    for (const part of written) part.hidden = false;
    return innerText;
  });

async function openFile(clerk, sender, operations, cosigners = []) {
  await dialogue(clerk)
    .getByRole('button', { name: /^(Cancel|Close|取消)$/ })
    .evaluateAll((buttons) => buttons[0]?.click());
  await clerk.signFile();
  const file = fileOf('request.tx', Transaction.build(chain, operations, { sender, cosigners }).toText());
  await dialogue(clerk).locator('[type=file]').setInputFiles(file);
  return dialogue(clerk).locator('[data-test=sentence], [role=alert]').innerText();
}

before(async () => {
  stage = await startStage();
  const { chain_id, hash } = await stage.play('get', ['/v1/status']);
  chain = { id: chain_id, hash };
  [owner, buyer] = [await stage.play('member', ['owner']), await stage.play('member', ['buyer', 100_000])];
  const asset = await stage.play('asset', [owner], { identifier: 'Daily rainfall' });
  const grant = await stage.play('operate', [owner, asset, SELLER]);
  const listing = await stage.play('listing', [owner, asset, SELLER, grant]);
  known = { party: owner, asset, grant, listing, order: await stage.play('order', [buyer, listing]) };
  regulator = await openConsoleAs(stage, AUTHORITY);
  leader = await openConsoleAs(stage, LEADERS[0]);
});
after(() => stage.close());

test('the leading group proposes in days, reads the proposal and votes', async () => {
  await visit(leader, '#/proposal');
  await leader.page.getByLabel('A setting of the rules').selectOption({ label: 'Longest freeze' });
  await leader.click('Change the setting');
  await leader.fill({ 'New value': '2 days', Reason: 'an hour is too short' });
  await stage.shot(leader.page, 'proposal-form');
  await leader.click('Continue');
  assert.equal(await stage.sign(leader.page), 'You propose that the leading group set “Longest freeze” to 2 days.');
  await leader.sees('Your vote is due');
  await stage.shot(leader.page, 'proposal-list');
  await leader.follow('Set “Longest freeze” to 2 days');
  await leader.click('Vote against');
  await leader.sees('You vote against the proposal to set “Longest freeze” to 2 days.');
  await stage.shot(leader.page, 'proposal-vote');
  await leader.click('Cancel');
  await leader.act('Vote for');
  await leader.sees('One more vote in favour enacts it.');
  await stage.shot(leader.page, 'proposal-open');
  known.proposal = leader.page.url().split('/').pop();
});

test('a freeze shows its title and reason, and its default term is within the limit', async () => {
  await act(AUTHORITY, 'freeze', {
    subject: `asset/${known.asset}`,
    reason: 'suspected leak',
    evidence,
    expires_ms: soon(),
  });
  const second = await openConsoleAs(stage, LEADERS[1], { language: 'zh', phone: true });
  await second.main.getByRole('link', { name: '追认对《Daily rainfall》的冻结' }).waitFor();
  await second.sees('suspected leak');
  await second.sees('an hour is too short');
  await stage.shot(second.page, 'group-inbox');
  await second.act('追认冻结', {});
  await second.main.getByRole('link', { name: '将“冻结的最长期限”设为 2 天' }).click();
  await second.click('赞成');
  await second.sees('投票后不能更改');
  await stage.shot(second.page, 'proposal-vote-phone');
  await stage.sign(second.page);
  await second.sees('表决通过');
  await stage.shot(second.page, 'proposal-enacted');
  await second.page.close();
});

test('a limit that changed after the form read it is named in local time', async () => {
  const record = { versions: [{ value: String(30 * 86_400_000), activation_height: '0' }] };
  await leader.page.route(/freeze.term_ms_max/, (route) =>
    route.fulfill({ json: { records: [{ record }], stamp: { height: '1' } } }),
  );
  await visit(leader, '#/inbox');
  await leader.click('Ratify');
  await leader.fill({ 'Keep frozen for': '9 days' });
  await leader.click('Continue');
  await dialogue(leader).getByText('At the latest').waitFor();
  assert.doesNotMatch(await ownWords(dialogue(leader)), MACHINE_TEXT);
  await stage.shot(leader.page, 'refusal');
  await leader.page.close();
});

test('sentences come from the bytes and the records, for one operation, a batch and a cosigner', async () => {
  const { asset, listing, order } = known;
  const says = (...file) => openFile(regulator, ...file);
  const purchase = { place_order: { listing, price: cny(500_000), purpose: 'research', delivery_deadline_ms: soon() } };
  assert.match(await says(AUTHORITY, [purchase]), /^You pay ¥5,000.00 to .+ for 30 days' use of Daily rainfall\.$/);
  await stage.shot(regulator.page, 'sentence');
  const [grade, certify] = [{ review_grading: { asset, level: 'GENERAL' } }, { certify_asset: { asset } }];
  assert.equal(
    await says(AUTHORITY, [grade, certify, grade, certify]),
    'You grade 2 assets as general data, and certify 2 assets.',
  );
  await stage.shot(regulator.page, 'sentence-batch');
  const deposit = (amount) => ({ issue_money: { to: owner, money: cny(amount) } });
  assert.match(
    await says(BANK, [deposit(100), deposit(250)], [AUTHORITY]),
    /^You agree that .+ will credit 2 deposits \(¥3.50 in all\)\.$/,
  );
  const newcomer = [
    { register_organisation: { id: 'X-NEW', name: { en: 'New\u2069 Ltd' } } },
    { grant_role: { organisation: 'X-NEW', role: 'EXCHANGE_MEMBER' } },
  ];
  assert.match(await says(AUTHORITY, newcomer), /admit New\ufffd Ltd as a member/);

  assert.match(
    await says(AUTHORITY, [{ settle_order: { order: `${order.slice(0, -8)}00000000` } }]),
    /cannot read the order/,
  );
  assert.equal(
    await dialogue(regulator)
      .getByRole('button', { name: /Sign|Send|Save/ })
      .filter({ hasText: /./ })
      .count(),
    0,
  );
});

test('every operation has a sentence in both languages', async () => {
  const operations = [{ redeem_money: { from: owner, money: cny(100), reference: 'out' } }];
  const draft = await act(BANK, 'submit_draft', {
    reference: 'draft',
    signers: [owner],
    operations,
    expires_ms: soon(),
  });
  const { content } = (await stage.play('get', [`/v1/drafts/${draft}`])).draft;
  const subject = `asset/${known.asset}`;
  const terms = {
    form: 'fee-ceiling',
    subject: 'sector/S01',
    evidence,
    values: [{ name: 'amount', value: '50000 CNY' }],
  };
  const statement = await act(AUTHORITY, 'make_statement', terms);
  const requirement = {
    gate: 'list order',
    when: 'source_class eq ENTERPRISE_DATA and price gteq 10000000 CNY converted',
    needs: 'liability-cover of seller where cover gteq $price',
  };
  const rare = {
    tender: { terms: { title: { en: 'Roads' } } },
    mandate: { terms: { broker: SELLER } },
    negotiation: { listing: known.listing, consumer: buyer, provider: SELLER, price: cny(900) },
    agreement: { proposer: SELLER, counterparty: buyer, licences: [known], purpose: '', notice_ms: '0' },
    bank: { open: '900', credit: { member: buyer, money: cny(900), time_ms: soon() } },
    payout: { member: buyer, money: cny(900) },
  };
  await regulator.page.route(/records\?key=(tender|mandate|negotiation|agreement|bank-line|payout)/, (route) =>
    route.fulfill({ json: { records: [{ record: rare[/key=([a-z]+)/.exec(route.request().url())[1]] }] } }),
  );
  const meter = { asset: known.asset, buyer, calls: '9', claimed: '2', deposit: cny(900), paid: cny(200) };
  await regulator.page.route('**/v1/meters/*', (route) => route.fulfill({ json: { meter } }));
  const earlier = { replaces: known.listing, renews: known.order };
  const all = everyOperation(
    {
      ...known,
      ...earlier,
      draft,
      statement,
      subject,
      assets: known.asset,
      sector: 'S01',
      region: '530000',
      currency: 'CNY',
    },
    {
      submit_draft: { operations },
      sign_draft: { content },
      change_series: { publisher: owner },
      make_statement: { ...terms, answers: '' },
      submit_proposal: {
        set_rule_parameter: { name: 'order.acceptance_ms_min', value: '3600000' },
        set_rule_row: { row: { table: 'requirement', title: { en: 'Cover' }, requirement } },
      },
    },
  );
  const table = readFileSync(new URL('../../../ledger/model/operations.def', import.meta.url), 'utf8');
  assert.equal(new Set(all.flatMap(Object.keys)).size, table.match(/^SANQUAN_OPERATION/gm).length);

  for (const foreign of [/\p{Script=Han}/u, /[A-Za-z]{2}/]) {
    assert.match(await openFile(regulator, AUTHORITY, all), /^(You|贵方)/);
    await dialogue(regulator).locator('summary').first().click();
    assert.equal(await dialogue(regulator).locator('[data-test=deed]').count(), all.length);
    const lines = (await ownWords(dialogue(regulator))).split('\n');
    assert.deepEqual(
      lines.filter((line) => MACHINE_TEXT.test(line) || foreign.test(line)),
      [],
    );
    await dialogue(regulator)
      .getByRole('button', { name: /^(Cancel|取消)$/ })
      .click();
    await regulator.page.getByRole('button', { name: /^(中文|English)$/ }).click();
  }
});

test('an office’s decision is refused if the asset changes while it reads', async () => {
  const asset = await act(owner, 'register_asset', await stage.play('registration', [owner, 'Ferry times']));
  const office = await openConsoleAs(stage, 'X-SECTOR-AUTHORITY');
  await office.click('Grade');
  await office.fill({ Evidence: fileOf('report.txt', 'graded') });
  await office.click('Continue');
  await office.page.locator('[data-test=sign]:enabled').waitFor();
  await stage.shot(office.page, 'sentence-grading');
  await act(owner, 'revise_dataset', { asset, dataset: { title: { en: 'Passenger names' } }, reason: 'renamed' });
  await assert.rejects(stage.sign(office.page), /CASE_CHANGED/);
});

test('every rule parameter has a title', () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
  const titles = read('../src/frame/parameter-titles.ts');
  const names = read('../../../ledger/model/parameters.def').match(/(?<=^SANQUAN_PARAMETER\(\w+, ")[^"]+/gm);
  assert.deepEqual(
    names.filter((name) => !titles.includes(`'${name}'`)),
    [],
  );
});
