// Goal: a requirement refuses, the refusal leads to its form, and the statement lifts it; questions are answered from the inbox.
// Method: each party clicks against a real network with the policy set, and the ledger's records are checked.
import assert from 'node:assert/strict';
import test from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { startStage } from './stage.mjs';

const [SELLER, AUTHORITY] = ['X-PLATFORM-COMPANY', 'X-INFORMATISATION-AUTHORITY'];
const Evidence = fileOf('report.csv', 'checked');

test('forms lift a refusal and answer a finding', async (context) => {
  const stage = await startStage({ flags: ['--policy', 'yunnan'] });
  context.after(() => stage.close());
  const owner = await stage.play('member', ['owner']);
  const asset = await stage.play('asset', [owner], { source_class: 'PUBLIC_DATA' });
  const grant = await stage.play('operate', [owner, asset, SELLER]);
  const attest = (form, fields, name, value) =>
    stage.play('do', [AUTHORITY, 'make_statement'], {
      form,
      evidence: 'ab'.repeat(32),
      values: [{ name, value }],
      ...fields,
    });
  await attest('fee-ceiling', { subject: 'sector/S01' }, 'amount', '50000 CNY');

  const seller = await openConsoleAs(stage, SELLER);
  const { page } = seller;
  const visit = (address) => page.goto(stage.url + address);
  await visit(`#/product/${asset}?tab=sale`);
  await page.getByRole('link', { name: 'Open the form: Yearly disclosure' }).waitFor();
  await seller.click('Create a listing');
  await assert.rejects(seller.submit({ Price: '100' }), /STATEMENT_MISSING/);
  await stage.shot(page, 'policy-refusal');
  await page.getByRole('dialog').getByRole('link', { name: 'Open the form: Yearly disclosure' }).click();
  await seller.fill({ Year: '27', Revenue: '1,250.50', Costs: '80 USD', Evidence });
  await seller.click('Continue');
  await seller.form.getByRole('alert').getByText('from 2000 to 9999').waitFor();
  await stage.shot(page, 'policy-form');
  await seller.submit({ Year: '2026' });
  await seller.sees('¥1,250.50');
  const {
    statements: [{ statement }],
  } = await stage.play('get', [`/v1/statements?subject=organisation/${SELLER}`]);
  assert.deepEqual(statement.terms.values.map(({ value }) => value).sort(), ['125050 CNY', '2026', '8000 USD']);
  await stage.play('listing', [owner, asset, SELLER, grant]);

  const inspection = await attest('inspection', { subject: `asset/${asset}` }, 'summary', 'Yearly visit');
  const finding = await attest('finding', { answers: inspection }, 'summary', '<b>Logs</b> are missing');
  await seller.visit('inbox');
  await seller.click('Remedy');
  await seller.form.getByText('<b>Logs</b> are missing').waitFor();
  await stage.shot(page, 'policy-answer');
  await seller.submit({ Summary: 'Logs restored', Evidence });
  assert.equal((await stage.play('get', [`/v1/statements/${finding}`])).status, 'ANSWERED');

  await visit(`#/product/${asset}?tab=history`);
  await seller.click('中文');
  await page.getByRole('heading', { name: '整改通知 已答复' }).waitFor();
  await stage.shot(page, 'policy-asset');
  await visit('#/policy');
  assert.match(await page.locator('[data-test=datasets] strong').innerText(), /^1\s*$/);
  assert.equal(await page.locator('[data-test=obtainable] strong').innerText(), '0 / 200');
  await stage.shot(page, 'policy-targets');
});
