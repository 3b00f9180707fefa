// A seller and a buyer close their month. It runs on the portal of bank.test.mjs, to spare a second network.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { openConsoleAs } from './clerk.mjs';
import { proofread } from './proofreader.mjs';

const EXCHANGE = 'X-DATA-EXCHANGE';
const TITLE = '=1+1 <b>Rain</b>';
const [FIRST, SECOND, CREDIT] = ['26532000000012345671', '00012342', '26532000000012345673'];
const SHEET = 'xl/worksheets/sheet1.xml';
const cny = (amount) => ({ currency: 'CNY', amount: String(amount) });
const visit = ({ page }, hash) => page.evaluate((address) => (location.hash = address), hash);
const drop = ({ main }, file) => main.locator('[type=file]').first().setInputFiles(file);

/** Types into the cells to fill of the workbook's first row. */
function fillIn(path, ...values) {
  const parts = unzipSync(readFileSync(path));
  const typed = (_, column) => `<c r="${column}2" t="inlineStr"><is><t>${values.shift() ?? ''}</t></is></c>`;
  parts[SHEET] = strToU8(strFromU8(parts[SHEET]).replace(/<c r="([AB])2"[^>]*\/>/g, typed));
  writeFileSync(path, zipSync(parts));
  return path;
}

async function list(stage, seller) {
  const fields = await stage.play('registration', [seller]);
  fields.dataset.title = { en: TITLE };
  const asset = await stage.play('do', [seller, 'register_asset'], fields);
  await stage.play('certify', [asset]);
  const grant = await stage.play('operate', [seller, asset, seller]);
  const split = [
    { part: 'EXCHANGE_FEE', organisation: EXCHANGE, basis_points: 300 },
    { part: 'OWNER', organisation: seller, basis_points: 9700 },
  ];
  const listing = await stage.play('listing', [seller, asset, seller, grant], { price: cny(53_000), split });
  return { listing, content: fields.content };
}

/** Each of the two programs records from the other's workbook. */
async function exchangeWorkbooks(stage, clerk, seller) {
  await visit(clerk, '#/finance/issue');
  await clerk.sees('VAT (6%) ¥30.00');
  const ours = fillIn(await stage.save(clerk.page, 'Save as a workbook'), FIRST, '200');
  await stage.play('cli', ['invoices', 'record', '--file', ours, '--as', seller]);
  const theirs = join(stage.profile, 'invoices.xlsx');
  await stage.play('cli', ['invoices', '-o', theirs, '--lang', 'zh', '--as', seller]);
  await drop(clerk, fillIn(theirs, SECOND));
  assert.match(await stage.sign(clerk.page), /record the invoice “00012342” .* of ¥330\.00/);
  await clerk.sees('You have recorded 1 of 1');
}

async function saveTheMonth(clerk) {
  // Only a large sheet makes the library reach for a worker, which the page's policy forbids.
  await clerk.page.evaluate(() => {
    const ask = window.fetch;
    window.fetch = async (target, options) => {
      if (!String(target).includes('/books/month')) return ask(target, options);
      window.fetch = ask;
      const book = await (await ask(target, options)).json();
      const { rows } = book.tables.find(({ name }) => name === 'recorded');
      rows.push(...Array(600).fill(rows[0]));
      return Response.json(book);
    };
  });
  const printable = clerk.page.waitForEvent('download', (file) => file.suggestedFilename().endsWith('.html'));
  const workbook = clerk.page.waitForEvent('download', (file) => file.suggestedFilename().endsWith('.xlsx'));
  await clerk.click('Save the month');
  const [page, book] = await Promise.all([printable, workbook].map(async (file) => (await file).path()));
  assert.match(strFromU8(unzipSync(readFileSync(book))[SHEET]), /<v>408\.1<\/v>/);
  assert.match(readFileSync(page, 'utf8'), /=1\+1 &#60;b&#62;Rain/);
  await visit(clerk, '#/verify');
  await clerk.main.getByRole('heading', { name: /^Verify/ }).waitFor();
  await drop(clerk, page);
  await clerk.sees(/As of height \d+ \(.+\), .* had a balance of ¥408\.10/);
}

export async function closeTheMonth(stage) {
  const act = (signer, operation, fields) => stage.play('do', [signer, operation], fields);
  const [seller, buyer] = [await stage.play('member', ['mill']), await stage.play('member', ['bakery', 100_000])];
  const { listing, content } = await list(stage, seller);
  const clerk = await openConsoleAs(stage, seller);
  await visit(clerk, `#/product/${listing}`);
  await clerk.act('Set the VAT', { 'VAT rate': '6%' });
  await clerk.sees('The price includes ¥30.00 of VAT at 6%');

  const order = await stage.play('order', [buyer, listing], { price: cny(53_000), client_reference: 'PO-17' });
  await act(seller, 'deliver', { order, delivered: content });
  await act(buyer, 'accept_delivery', { order, received: content });
  await act(buyer, 'settle_order', { order });
  await visit(clerk, '#/finance/statement');
  const sale = await clerk.main.getByRole('row', { name: 'PO-17' }).innerText();
  assert.match(sale, /Licensed from .*¥530\.00\s+¥15\.90\s.*¥514\.10\s+\+¥514\.10/s);
  await stage.shot(clerk.page, 'books-statement');

  await exchangeWorkbooks(stage, clerk, seller);
  await act(seller, 'refund_order', { order, money: cny(10_600), reference: 'late', reason: 'late' });
  await clerk.main.getByLabel('Period').selectOption('3');
  await clerk.act('Record a credit note', { 'Invoice number': CREDIT });
  await clerk.main.getByText(CREDIT).first().waitFor();
  await clerk.main.getByText('Items (1)').first().click();
  // These members have their ids as names.
  const findings = await proofread(stage, clerk.page, 'books-invoices');
  assert.deepEqual(
    findings.filter((one) => !/X-(MILL|BAKERY)/.test(one)),
    [],
  );

  // The seller is the exchange's customer.
  await clerk.follow('Invoices to receive');
  await clerk.main
    .getByRole('listitem')
    .filter({ hasText: /Missing.*¥15\.90/ })
    .waitFor();
  await saveTheMonth(clerk);
  await visit(clerk, '#/finance/statement?month=2020-01');
  await clerk.click('Save the month');
  await clerk.sees('The ledger had not begun');
}
