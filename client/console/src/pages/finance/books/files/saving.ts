// Saves the month and the list of invoices. Pages load this on demand, with the workbook library and the cryptography.
import { download, t, type Query } from '../../../../frame';
import { headingOf, loadBook, nameIn } from '../../../../shared/books/book';
import { myId } from '../../../../shared/records/records';
import { rowsOf } from '../../../../shared/records/tables';
import { TO_FILL } from '../invoices/file';
import { loadClosingVouchers, type Balance } from './closing-vouchers';
import { monthPage } from './month-page';
import { beijingTime, sheetsOf, type ReportSheet } from '../../../../shared/books/sheets';
import { workbookOf } from '../../../../shared/books/workbook';

/** Gives what the reader should know about the files. */
export async function saveMonth(month: string, vat: string): Promise<string[]> {
  const [party, book] = [myId(), await loadBook('month', { month, vat })];
  const [balances, sheets, name] = [rowsOf<Balance>(book, 'balances'), sheetsOf(book), nameIn(book, party)];
  const [enclosures, workbook] = await Promise.all([loadClosingVouchers(balances), workbookOf(sheets)]);
  const now = beijingTime(book.time_ms);
  const notes = [
    !balances.length && t('该账户当月没有资金。', 'The account held no money in this month.'),
    balances[0]?.state === 'running' &&
      t(`该月尚未结束，数据截至 ${now}。`, `The month is still running. These figures are as of ${now}.`),
    enclosures.filter(({ fact }) => fact.key).length < balances.length &&
      t(
        '零余额的凭证会泄露其他成员的账户，故未附上；可请审计方获取。',
        'The voucher of a zero balance would expose another member’s account, so it is left out. An auditor can fetch it.',
      ),
  ].filter((note) => note !== false);
  const title = t(`${name} ${month} 月度账册`, `${name}: books for ${month}`);
  download(`${party}-${month}.xlsx`, workbook, workbook.type);
  download(`${party}-${month}.html`, monthPage(title, notes, sheets, enclosures), 'text/html');
  return notes;
}

function withColumnsToFill(sheet: ReportSheet): ReportSheet {
  if (sheet.name === 'recorded') return sheet;
  const added = TO_FILL.map((column) => ({ name: column.name, heading: headingOf(column), isToFill: true }));
  const rows = sheet.rows.map((row) => ({ ...row, cells: [...added.map(() => ({ text: '' })), ...row.cells] }));
  return { ...sheet, columns: [...added, ...sheet.columns], rows };
}

/** An issuer's workbook begins with columns for the numbers, and can be brought back. */
export async function saveInvoices(query: Query, issues: boolean): Promise<void> {
  const [party, book] = [myId(), await loadBook('invoices', query)];
  const tables = book.tables
    .filter(({ name }) => name !== (issues ? 'to_receive' : 'to_issue'))
    .map((table) => ({ ...table, rows: table.rows.filter(({ issuer }) => (issuer === party) === issues) }));
  const sheets = sheetsOf({ ...book, tables });
  const workbook = await workbookOf(issues ? sheets.map(withColumnsToFill) : sheets);
  download(`${party}-${query.month}-${issues ? 'invoices' : 'received'}.xlsx`, workbook, workbook.type);
}
