// Goal: a list of invoices gives the right operations or names its wrong rows, and a workbook keeps users' text.
// Method: the modules run without a browser, on a made-up answer of the node.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { openModules } from './modules.mjs';

// The real formatting of money is under test too, and it asks the page for its language.
globalThis.document = { documentElement: {}, createElement: () => ({}) };
const modules = await openModules(`export { money, parseMoney } from './format';
export const t = (_, en) => en, text = (both) => both.en;`);
after(modules.close);
const { readSheets } = await modules.load('shared/sheets/file');
const { readInvoices } = await modules.load('pages/finance/books/invoices/file');
const { planInvoices } = await modules.load('pages/finance/books/invoices/plan');
const { workbookOf } = await modules.load('shared/books/workbook');

const USUAL = { month: '2026-10', document: 'invoice', issuer: 'X-MILL', customer: 'X-INN', currency: 'CNY' };
const table = (name, ...rows) => ({ name, rows: rows.map((row) => ({ ...USUAL, ...row })) });
const BOOK = {
  names: { 'X-INN': { zh: '湖滨（昆明）客栈', en: 'Lake Inn' } },
  tables: [
    table(
      'to_issue',
      { missing: '150000' },
      { month: '2026-11', missing: '700' },
      { document: 'credit-note', missing: '900' },
    ),
    table('items', { sale: 'O-1', order_reference: 'PO-1', missing: '100000' }, { sale: 'O-2', missing: '50000' }),
    table('recorded', { number: 'A9', total: '500', status: 'valid' }, { number: 'A1', total: '1', status: 'void' }),
  ],
};

async function outcomeOf(lines) {
  const read = readInvoices((await readSheets(new File([lines.replaceAll('|', '\n')], 'list.csv'))).sheets);
  const { fresh, known, faults } = planInvoices(read.invoices, BOOK, 'X-MILL');
  const said = ({ number, month, total, credit_note, sales }) =>
    [number, month, (credit_note ? '-' : '') + total.amount, ...sales].join(' ');
  return [...read.faults, ...faults].join() || fresh.map(said).join() || `${known} known`;
}

const PLAIN = 'Invoice number,Customer,Month,Total|';
for (const [lines, expected] of [
  [`${PLAIN}No. ａ1,lake inn,Oct-26,"¥1,200.50"|A2,X-INN,2026年10月,|,X-INN,,`, /^A1 2026-10 120050,A2 2026-10 29950$/],
  [`${PLAIN}A1,X-INN,202610,1|A1,X-INN,2026/11/1,`, /^A1 2026-10 100,A1 2026-11 700$/],
  [`${PLAIN}A1,X-INN,2026-10,(¥9.00)`, /^A1 2026-10 -900$/],
  ['Invoice,Order|A1,PO-1|A1,O-2', /^A1 2026-10 150000 O-1 O-2$/],
  [
    '发票清单|发票号码,数电票号码,购方名称,金额,价税合计,发票状态|00000012,--,湖滨(昆明)客栈,-8.49,-9,正常|,A3,某店,1,1,已作废|合计,,,,-9,',
    /^00000012 2026-10 -900$/,
  ],
  [`${PLAIN}A9,X-INN,2026-10,5`, /^1 known$/],
  [`${PLAIN}A9,X-INN,2026-10,6`, /row 2: This number is recorded otherwise/],
  [`${PLAIN}A1,X-INN,2026-10,1|A1,X-INN,2026-10,1`, /row 3: .* earlier row/],
  [`${PLAIN}A1,X-INN,2026-11,7.01`, /Only ¥7\.00 is left/],
  [`${PLAIN}A1,X-INN,,1`, /several sums/],
  [`${PLAIN}A1,X-OTHER,2026-10,1`, /nothing to invoice/],
  [`${PLAIN}2.6532E+19,X-INN,2026-10,1`, /lost digits/],
  [`${PLAIN}A1,X-INN,2026.1,1`, /Write the month/],
  [`${PLAIN}A1,X-INN,2026-10,"12,50"`, /Write the total/],
  [`${PLAIN}A1,X-INN,2026-10,1,200`, /more cells/],
  ['发票号码,客户,月份,金额（万元）|A1,X-INN,2026-10,0.1', /in yuan/],
]) {
  test(lines, async () => assert.match(await outcomeOf(lines), expected));
}

for (const [headings, cells, expected] of [
  ['Invoice total', '212.00', / 21200$/],
  ['Total amount', '212', / 21200$/],
  ['发票金额', '-2.12', / -212$/],
  ['Net,VAT', '1000.5,60.03', / 106053$/],
  ['金额（不含税）,税额', '-0.5,-0.03', / -53$/],
  ['金额（含税）,税额', '212,12', / 21200$/],
  ['金额,税额,数量,Paid', '212,0.00,3,212', / 21200$/],
  ['序号,Issued,Note', '4,20261203,room 12', / 150000$/],
  ['金额,税额', '200,12', /“金额” may not be the total/],
  ['Billed', '212', /“Billed” was not read/],
  ['Note', '(¥2.12)', /“Note” was not read/],
  ['大写', '贰佰元整', /“大写” was not read/],
  ['价税合计,金额', ',200', /“金额” was not read/],
  ['本月开票数', '212.00', /was not read/],
  ['本月开票数', '212', /was not read/],
  ['Billed to date', '212.00', /was not read/],
  ['Billed', '212.00 THB', /was not read/],
  ['Billed', '212 kyat', /was not read/],
  ['Note', '12月开票212元', /was not read/],
  ['大写', '贰佰壹拾贰元伍角', /was not read/],
  ['金额,大写', '200,贰佰壹拾贰元整', /may not be the total/],
  ['金额,大写', '212.50,贰佰壹拾贰元伍角', / 21250$/],
  ['金额,税率', '200,6%', /may not be the total/],
  ['Amount,VAT rate', '200,0.06', /may not be the total/],
  ['金额,税率,单价,Paid', '200,0%,12.50,200.00', / 20000$/],
  ['年,税率,地址,开票人,Ref,Issued', '2026,6%,2单元,陆元,PO-12,2026.12.03', / 150000$/],
  ['Total (USD)', '212', /nothing to invoice/],
  ['金额（美元）', '212', /nothing to invoice/],
  ['Total (RMB)', '212', / 21200$/],
  ['Total (USD),Currency', '212,CNY', /two currencies/],
  ['Total', 'N/A', /Write the total/],
  ['Total', '-', /Write the total/],
  ['Total (excl. VAT)', '200', /Give both/],
  ['Net,VAT (%)', '200,6', /Give both/],
  ['Net,VAT', '-2,0.12', /same sign/],
]) {
  test(`no total is guessed for ${cells} under ${headings}`, async () =>
    assert.match(await outcomeOf(`Invoice,Customer,Month,${headings}|A1,X-INN,2026-10,${cells}`), expected));
}

const december = (name, ...rows) => table(name, ...rows.map((row) => ({ month: '2026-12', customer: 'X-A', ...row })));
const LISTS_BOOK = {
  names: {},
  tables: [
    december(
      'to_issue',
      { missing: '150000' },
      { missing: '5300', document: 'credit-note' },
      { missing: '100', customer: 'X-B' },
      { missing: '200', customer: 'X-B', month: '2026-11' },
    ),
    december(
      'prepaid',
      { sale: 'prepaid:O-3', missing: '240000', customer: 'X-P', vat_rate: '6%' },
      { sale: 'prepaid:O-5', missing: '40000' },
      { sale: 'prepaid:O-4', missing: '700', customer: 'X-B' },
    ),
    december(
      'recorded',
      { number: '00000066', total: '8000' },
      { number: '00000055', total: '7000', status: 'reversed' },
      { number: '00000056', total: '7000', document: 'credit-note', sales: ['reverses:00000055'] },
    ),
  ],
};

test('a list is taken as the command line takes it', async () => {
  let header;
  const short = ({ number, customer, month, credit_note, total, sales }) =>
    [`${number} ${customer} ${month} ${credit_note ? '-' : ''}${total.amount}`, ...sales].join(';');
  for (const line of readFileSync(new URL('../../../tests/unit/bank/invoice_lists.tsv', import.meta.url), 'utf8').split(
    '\n',
  )) {
    const [rows, wanted] = line.split('\t');
    if (!wanted) {
      header = line;
      continue;
    }
    const read = readInvoices(
      (await readSheets(new File([`${header}|${rows}`.replaceAll('|', '\n')], 'list.csv'))).sheets,
    );
    const { fresh, toVoid, outsiders, warnings, faults } = planInvoices(read.invoices, LISTS_BOOK, 'X-MILL');
    const said = [
      fresh.map(short).sort(),
      toVoid.map((one) => `void ${one}`),
      outsiders.map((one) => `outside ${one}`),
      warnings,
      read.faults,
      faults,
      '',
    ]
      .flat()
      .join(';');
    assert.ok(wanted.startsWith('!') ? said.includes(wanted.slice(1)) : `=${said}` === wanted, `${line}: ${said}`);
  }
});

test('void rows and unused columns are named', async () => {
  const list = new File(['发票号码,客户,金额,价税合计,作废标志\nA1,X-INN,50,53,是\nA2,X-INN,50,53,否'], 'list.csv');
  const { invoices, unused } = readInvoices((await readSheets(list)).sheets);
  assert.deepEqual([invoices.map(({ state }) => state), unused], [['void', 'valid'], ['金额']]);
});

test('texts and long sums come back from a workbook as they went in', async () => {
  const texts = ['=1+1', '@A1', '007', '26532000000012345671', '<b>&amp;', '_x0041_', 'constructor', '__proto__'];
  const cells = [...texts.map((text) => ({ text })), { text: '12,345,678,901,234,567.89', kind: 'money' }];
  const workbook = await workbookOf([
    { title: 'Texts', columns: cells.map(() => ({ heading: 'Text' })), rows: [{ cells }] },
  ]);
  const { sheets } = await readSheets(new File([workbook], 'texts.xlsx'));
  assert.deepEqual(
    sheets[0].rows[1].cells,
    cells.map(({ text }) => text),
  );
});
