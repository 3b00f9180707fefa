// Saves a case as one file, which the reader signs on the ledger. docs/reference/cases.md has the format.
import { type Book, contentHash, type decoded, verifyTrade, verifyVoucher } from '@sanquan/client';
import { download, get, isoDay, ledgerTime, me, Problem, status, t, text, transact } from '../../frame';
import { CASES_PATH } from '../../shared/alerts/cases';
import { sheetsOf } from '../../shared/books/sheets';
import { workbookOf } from '../../shared/books/workbook';
import {
  base64,
  CASE_BYTES_MAX,
  type CaseAnswer,
  caseDigest,
  casePart,
  caseRows,
  isTradeRow,
  showsRow,
  verifyCase,
  verifyRows,
} from '../../shared/vouchers/case-file';
import { paperPage } from '../../shared/vouchers/paper';
import { chain, prove } from '../../shared/vouchers/prove';
import { casePaper } from './case-paper';
import { withReasons } from './reasons';

const SAVED_SHEETS = ['journal', 'movements', 'deals', 'totals'];

const utf8 = (words: string) => new TextEncoder().encode(words);

async function proofsOf(answer: CaseAnswer): Promise<string> {
  const parts = new Map<string, string>();
  for (const row of caseRows(answer)) {
    if (!parts.has(row.transaction))
      parts.set(row.transaction, casePart('receipt', await prove(`receipt/${row.transaction}`)));
    if (!isTradeRow(row)) continue;
    const voucher = await prove('trade', { id: row.id }).catch((error) =>
      error instanceof Problem && ['UNSUPPORTED', 'NOT_FOUND'].includes(error.code) ? undefined : Promise.reject(error),
    );
    if (!voucher) continue;
    // An order's voucher shows its whole price, of which a row may be only a part.
    const { trade } = verifyTrade(voucher, chain());
    if (trade.id === row.id || showsRow(trade, row)) parts.set(trade.id, casePart('trade', voucher));
  }
  return [...parts.values()].join('');
}

async function pageOf(answer: CaseAnswer & Book): Promise<string> {
  const signer = await prove('state', { key: `organisation/${me.value?.id}` });
  const parts =
    casePart('tables', utf8(JSON.stringify(answer))) + casePart('signer', signer) + (await proofsOf(answer));
  if (parts.length > 0.9 * CASE_BYTES_MAX)
    throw new Error(t('案卷过大，请拆分为多个案件。', 'The file would be too large. Open cases with fewer rows.'));
  const workbook = await workbookOf(sheetsOf(answer).filter(({ name }) => SAVED_SHEETS.includes(name)));
  const address = `data:application/octet-stream;base64,${base64(new Uint8Array(await workbook.arrayBuffer()))}`;
  const label = t('下载含全部栏目的流水工作簿', 'Save the rows, with all columns, as a workbook');
  const paper = casePaper(verifyRows(parts, chain()));
  paper.body.push(`<p><a download="case.xlsx" href="${address}">${label}</a></p>`);
  const proof = verifyVoucher(signer, chain());
  const issuer = text((proof.fact.value as decoded.OrganisationRecord).name);
  return paperPage({ ...paper, issuer, date: isoDay(ledgerTime()), proof, chain: chain() }) + parts;
}

export async function saveCase(id: string): Promise<void> {
  const answer = await get<CaseAnswer & Book>(`${CASES_PATH}/${encodeURIComponent(id)}`, { lang: 'zh', deals: true });
  const page = await pageOf(withReasons(answer));
  const evidence = caseDigest(contentHash(status.value), utf8(page));
  const values = [
    { name: 'alert', value: id },
    { name: 'rows', value: String(caseRows(answer).length) },
  ];
  const receipt = await transact([{ make_statement: { form: 'case-file', subject: 'network', evidence, values } }]);
  if (!receipt) return;
  const file = page + casePart('seal', await prove('state', { key: `statement/${receipt.results[0].subject}` }));
  verifyCase(utf8(file), chain());
  download(`case-${id}.html`, file, 'text/html');
}
