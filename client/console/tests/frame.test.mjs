// Search, signing in and signing through a file, with keys and files that `sanquan` made.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import test from 'node:test';
import { Clerk, fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const [BANK, EXCHANGE, MEMBER] = ['X-SETTLEMENT-BANK', 'X-DATA-EXCHANGE', 'X-CURVE'];
const money = { currency: 'CNY', amount: '900719925474099301' }; // More than a double holds.

async function signWithoutKey(stage) {
  const clerk = await openConsoleAs(stage);
  const { page } = clerk;
  await clerk.click('Sign in');
  await page.getByText('My key is kept elsewhere').click();
  await page.getByLabel('Organisation id').fill(MEMBER);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Products', exact: true }).click();
  await clerk.follow('Sell data');
  await clerk.fill({
    Title: 'Rain',
    'Data file': fileOf('rain.csv', '12'),
    'Kind of data': { option: 'ENTERPRISE_DATA' },
    'What to do': { option: 'register' },
    Access: { option: 'PUBLIC' },
    Sector: { option: 'S01' },
  });
  await clerk.click('Continue');
  const signed = join(stage.profile, 'signed.tx');
  await stage.play('cli', ['sign', await stage.save(page, 'Save the file'), '--out', signed]);
  await page.getByLabel('Transaction file').setInputFiles(signed);
  await stage.sign(page);
  assert.deepEqual(
    (await stage.play('get', ['/v1/assets'])).assets.map(({ title }) => title.en),
    ['Rain'],
  );
}

async function readDraft(stage, page) {
  const operations = [{ redeem_money: { from: MEMBER, money, reference: 'drafted' } }];
  const draft = await stage.play('do', [BANK, 'submit_draft'], {
    reference: 'draft',
    signers: [MEMBER],
    operations,
    expires_ms: String(Date.now() + 600_000),
  });
  const { content } = (await stage.play('get', [`/v1/drafts/${draft}`])).draft;
  const file = join(stage.profile, 'draft.tx');
  await new Clerk(stage, page).signFile();
  for (const [digest, shown] of [
    ['0'.repeat(64), 'Do not sign it'],
    [content, /^You agree that .+ will pay out .+ from your account\.$/],
  ]) {
    await stage.play('sign_alone', [
      file + digest,
      { as: MEMBER, also: [], operations: [{ sign_draft: { draft, content: digest } }] },
    ]);
    await page.setInputFiles('[type=file]', file + digest);
    await page.getByRole('dialog').getByText(shown).waitFor();
  }
}

async function signInWithSlowClock(stage) {
  const page = await stage.open('');
  await page.evaluate(() => {
    const now = Date.now;
    Date.now = () => now() - 90_000;
  });
  const refused = stage.signIn(page, BANK).catch(() => {});
  await page.getByText(/clock differs from the node's by \d+ seconds/).waitFor();
  await page.close();
  await refused;
}

/** The stage asks for reduced motion on every page. */
async function waitWithoutMotion(stage) {
  const clerk = await openConsoleAs(stage, MEMBER, { address: '#/finance/statement' });
  await clerk.page.route(/format=words/, () => {}); // Without an answer, the button stays busy.
  await clerk.click('Export CSV');
  const icon = clerk.main.locator('.el-icon.is-loading');
  assert.equal(await icon.evaluate((element) => window.getComputedStyle(element).animationIterationCount), '1');
}

test('the frame', async (t) => {
  const stage = await startStage();
  t.after(() => stage.close());
  const cli = async (words, document) =>
    JSON.parse((await stage.play('cli', ['--json', ...words], { stdin: JSON.stringify(document) })).stdout);
  await signInWithSlowClock(stage);
  const { registration } = await cli(['key', 'new', MEMBER, '--algorithm', 'ecdsa-p256']);
  await stage.play('do', ['X-INFORMATISATION-AUTHORITY', 'register_organisation'], {
    id: MEMBER,
    name: { zh: '曲线公司', en: 'Curve Ltd' },
    kind: 'ENTERPRISE',
    region: '530000',
    keys: [registration],
    threshold: 1,
  });
  const page = await stage.open('#/network');
  const search = (words) =>
    page
      .getByRole('searchbox')
      .fill(words)
      .then(() => page.keyboard.press('Enter'));

  await t.test('a name is found in either language', async () => {
    await search('曲线');
    await page.getByRole('link', { name: 'Curve Ltd' }).click();
    await page.getByRole('heading', { name: 'Curve Ltd' }).waitFor();
  });

  await t.test('an old address is replaced, and Back passes over it', async () => {
    const before = page.url();
    await page.evaluate(() => (location.hash = '#/books/issue?month=2026-01'));
    await page.getByRole('heading', { name: 'Finance' }).waitFor();
    assert.equal(await page.evaluate(() => location.hash), '#/finance/issue?month=2026-01');
    await page.goBack();
    await page.waitForURL(before);
  });

  await t.test('a wrong passphrase is explained, and the right one stores nothing', async () => {
    await page.click('[data-test=sign-in]');
    await page.setInputFiles('[type=file]', join(stage.profile, 'keys', `${MEMBER}.pem`));
    await page.fill('[type=password]', 'not the passphrase');
    await page.keyboard.press('Enter');
    await page.getByText('The passphrase is wrong').waitFor();
    await stage.shot(page, 'sign-in');
    await stage.dismiss(page);
    await stage.signIn(page, MEMBER);
    assert.deepEqual(
      await page.evaluate(() => [Object.keys({ ...localStorage, ...sessionStorage }), document.cookie]),
      [['sanquan.language'], ''],
    );
  });

  await t.test('a file passes from the command line through the browser and back', async () => {
    await stage.play('do', [BANK, 'issue_money'], { to: MEMBER, money, reference: 'in' });
    const begun = join(stage.profile, 'begun.tx');
    await stage.play('sign_alone', [
      begun,
      { as: BANK, also: [MEMBER, EXCHANGE], operations: [{ redeem_money: { from: MEMBER, money, reference: 'out' } }] },
    ]);
    await new Clerk(stage, page).signFile();
    await page.setInputFiles('[type=file]', begun);
    await page.getByText('¥9,007,199,254,740,993.01').waitFor();
    const saved = await stage.save(page, 'Sign and save');
    await stage.shot(page, 'sign-file');

    const other = join(stage.profile, 'other.tx');
    await stage.play('sign_alone', [
      other,
      {
        as: BANK,
        also: [MEMBER, EXCHANGE],
        operations: [{ redeem_money: { from: MEMBER, money, reference: 'other' } }],
      },
    ]);
    await page.setInputFiles('[type=file]', other);
    await page.getByText('This file differs').waitFor();

    const { id } = await cli(['cosign', saved, '--as', EXCHANGE]);
    await page.setInputFiles('[type=file]', saved);
    await stage.sign(page);
    assert.equal(await stage.play('balance', [MEMBER]), 0);
    await search(id);
    await page.locator('main').getByRole('heading', { name: 'Redeem money' }).waitFor();
  });

  await t.test('a draft is shown only if its digest is the signed one', () => readDraft(stage, page));
  await t.test('a key that is kept elsewhere registers data through a file', () => signWithoutKey(stage));
  await t.test('a busy button does not flicker when motion is reduced', () => waitWithoutMotion(stage));
});
