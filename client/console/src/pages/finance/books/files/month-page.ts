// The month as a page that prints on A4, in the look of client/cli/books/month_page.cc.
import { count, status, t } from '../../../../frame';
import { coverPage, element } from '../../../../shared/vouchers/cover';
import type { Enclosure } from './closing-vouchers';
import type { Cell, ReportSheet } from '../../../../shared/books/sheets';

const ROWS_MAX = 2000; // The whole page must stay within what a verifier reads.
const UNBROKEN_BYTES_MAX = 15;
const STYLE = `<style>
@page { size: A4 landscape; margin: 10mm }
body { font-size: 12px; max-width: 80rem }
h1 { font-size: 20px }
h2 { font-size: 14px; margin: 1.5em 0 .4em; break-after: avoid }
table { width: 100%; border-collapse: collapse; font-size: 10px; line-height: 1.35; overflow-wrap: normal }
th, td { border: 1px solid #d5dae1; padding: 3px 4px; text-align: left; vertical-align: top }
th { background: #eef2f6; text-align: center }
td:not(.long) { word-break: keep-all }
tr { break-inside: avoid }
.money, .number { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums }
.day, .time, .long { min-width: 10.5ch }
.long { overflow-wrap: anywhere }
.total { font-weight: 600 }
@media print { body { margin: 0; padding: 0 } table { font-size: 9px } }
</style>`;

/** The title, or another column or table, says the same. */
function isRepeated(sheet: string, column: string): boolean {
  if (sheet === 'items' && /^(paid|vat_outside|invoiced|corrects)$/.test(column)) return true;
  const own = { to_issue: /^(month|issuer)/, to_receive: /^(month|customer)/ }[sheet];
  return (own ?? /^(party|month|issuer_code|customer_code|invoice_status|vat_basis)$/).test(column);
}

const cellHtml = ({ text, kind }: Cell) =>
  `<td class="${kind ?? (new TextEncoder().encode(text).length > UNBROKEN_BYTES_MAX ? 'long' : '')}">${element('bdi', text)}</td>`;

function tableHtml({ name, title, columns, rows }: ReportSheet): string[] {
  const shown = [...columns.keys()].filter(
    (at) => !columns[at].isTechnical && !isRepeated(name, columns[at].name) && rows.some(({ cells }) => cells[at].text),
  );
  const rowHtml = ({ cells, isTotal }: (typeof rows)[number]) =>
    `<tr class="${isTotal ? 'total' : ''}">${shown.map((at) => cellHtml(cells[at])).join('')}</tr>`;
  const cut = t(
    `以上为 ${count(rows.length)} 行中的前 ${count(ROWS_MAX)} 行，全部内容见工作簿。`,
    `These are the first ${count(ROWS_MAX)} of ${count(rows.length)} rows. The workbook has all.`,
  );
  return [
    element('h2', title),
    `<table><thead><tr>${shown.map((at) => element('th', columns[at].heading)).join('')}</tr></thead>`,
    ...rows.slice(0, ROWS_MAX).map(rowHtml),
    '</table>',
    rows.length > ROWS_MAX ? element('p', cut) : '',
  ];
}

export function monthPage(title: string, notes: string[], sheets: ReportSheet[], enclosures: Enclosure[]): string {
  const usual = t(
    '时间均为北京时间。托管中的款项不计入余额。',
    'Times are Beijing time. Money in escrow is not part of the balance.',
  );
  const voucher = [
    element('h2', t('期末余额凭证', 'Voucher of the closing balance')),
    element('p', t('所称创世摘要：', 'Claimed genesis digest: ') + status.value?.chain_id),
  ];
  return coverPage({
    title,
    body: [
      STYLE,
      ...[...notes, usual].map((note) => element('p', note)),
      ...sheets.filter(({ rows }) => rows.length).flatMap(tableHtml),
      ...(enclosures.length ? voucher : []),
    ],
    vouchers: enclosures.map((one) => one.voucher),
    isDemo: enclosures.some(({ profile }) => profile === 'demo'),
  });
}
