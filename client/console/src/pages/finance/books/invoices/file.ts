// Finds invoices in a filled-in workbook of ours, in the tax system's export or in a plain list.
import { invoiceHeadings } from 'virtual:vocabulary';
import { t, text } from '../../../../frame';
import { faultOf, isPlaceholder, isRoundedCode, plainCell, widthOf, type Row } from '../../../../shared/sheets/cells';
import type { Sheet } from '../../../../shared/sheets/file';
import { joinLines, linkRedInvoices, type TypedInvoice } from './lines';
import { columnName, currenciesOf, readTotal, unreadColumns, withMoneyChosen, type Layout } from './total';
import { cellSays, headingHas } from './unread-money';
import { invoiceMonth, invoiceNumber, numberAdvice, upperCell } from './values';

type Table = Sheet & Layout;

const HEADER_ROWS_MAX = 30;
const BLANK = {
  number: '',
  customer: '',
  issuer: '',
  month: '',
  sale: '',
  total: '',
  currency: '',
  isCredit: false,
  isNegative: false,
};
export const TO_FILL = [
  { name: 'new_invoice_number', zh: '本次发票号码' },
  { name: 'new_invoice_total', zh: '本次价税合计' },
];

const bare = (heading = '') => upperCell(heading).replace(/\((元|YUAN|CNY)\)|[ _.*:-]/g, '');
const isOurs = ({ header, columns }: Table) =>
  Object.values(TO_FILL[0]).map(bare).includes(bare(header.cells[columns.number]));

/** A field's earlier spelling wins. */
function columnsOf(header: Row): Table['columns'] {
  const headings = header.cells.map((cell) => bare(cell).replace(/\(.*\)$/, ''));
  const first = (spellings: string[]) =>
    spellings.map((one) => headings.indexOf(bare(one))).find((at) => at >= 0) ?? -1;
  const fields = [...invoiceHeadings].filter(([field]) => !field.endsWith('-words'));
  const found = Object.fromEntries(fields.map(([field, spellings]) => [field, first(spellings)]));
  const columns = withMoneyChosen(header, found);
  // The tax system's export has one column for digital invoices, and one for those on paper.
  return { ...columns, paper: headings[columns.number]?.startsWith('数电') ? first(['发票号码']) : -1 };
}

function tablesIn(sheets: Sheet[]): Table[] {
  const tables = sheets.flatMap(({ name, rows }) => {
    const at = rows
      .slice(0, HEADER_ROWS_MAX)
      .map(columnsOf)
      .findIndex((found) => found.number >= 0 && Math.max(found.customer, found.name, found.sale) >= 0);
    return at < 0 ? [] : [{ name, header: rows[at], columns: columnsOf(rows[at]), rows: rows.slice(at + 1) }];
  });
  if (tables.some(isOurs)) return tables.filter(isOurs);
  if (tables.length === 1) return tables;
  // The tax system's workbook lists the same invoices twice: by line, and as a whole.
  const whole = tables.find(({ name }) => name === '发票基础信息');
  if (whole) return [whole];
  throw new Error(
    t(
      '文件中须有且只有一张含“发票号码”和“购买方”两列的表。也可下载开票清单后填写。',
      'The file needs exactly one sheet with the columns “Invoice number” and “Customer”. Or save the workbook here, and fill it in.',
    ),
  );
}

function cellAt({ columns }: Table, row: Row, field: string): string {
  const cell = plainCell(row.cells[columns[field]]);
  return !cell.startsWith('#') && isPlaceholder(cell) ? '' : cell;
}

/** The invoice, or what is wrong with its row. */
function readRow(table: Table, row: Row, written: string): typeof BLANK | string {
  const cell = (field: string) => cellAt(table, row, field);
  const fault = Object.values(table.columns)
    .map((column) => faultOf(row, column))
    .find(Boolean);
  if (fault) return text(fault);
  if (widthOf(row) > table.header.cells.length)
    return t('单元格多于表头；含逗号的值请加引号。', 'It has more cells than the header. Quote a value with a comma.');
  // A number cell keeps fifteen digits, and drops the leading zeros of a paper invoice's eight.
  if (isRoundedCode(written) || /^[1-9]\d{0,6}$/.test(written))
    return t(
      '号码疑似丢失了位数。请将该列设为文本格式后重新填写；如号码无误，请单独登记。',
      'The number seems to have lost digits. Format the column as text and type it again, or record it singly if it is right.',
    );
  const [number, month] = [invoiceNumber(written), cell('month') && invoiceMonth(cell('month'))];
  if (!number) return numberAdvice();
  if (month === undefined) return t('月份请写作 2026-12。', 'Write the month as 2026-12.');
  const customer = upperCell((!isRoundedCode(cell('customer')) && cell('customer')) || cell('name'));
  if (!customer && !cell('sale')) return t('缺少购买方。', 'The customer is missing.');
  const reading = readTotal(table, row);
  if ('fault' in reading) return reading.fault;
  const { total } = reading;
  const [currency = '', second] = currenciesOf(table, row, upperCell(cell('currency')).replace(/RMB|人民币/, 'CNY'));
  if (second)
    return t(
      `该行及其表头出现了 ${currency} 和 ${second} 两个币种，请只保留一个。`,
      `The row and its headings name two currencies, ${currency} and ${second}. Keep one.`,
    );
  const [isNegative, isNamedCredit] = [/^-./.test(total), /credit|红/i.test(cell('document'))];
  if (isNegative && /^(invoice|蓝字发票)$/.test(cell('document')))
    return t('只有红字发票的金额可以为负。', 'Only a credit note can be negative.');
  return {
    number,
    customer,
    month,
    issuer: upperCell(cell('issuer')),
    sale: cell('sale'),
    currency,
    total: isNegative ? total.slice(1) : total,
    isNegative,
    isCredit: [isNegative, isNamedCredit, cellSays(cell('positive'), 'no-words')].includes(true),
  };
}

function stateOf(status: string, flag: string): TypedInvoice['state'] | undefined {
  if (cellSays(flag, 'yes-words') || cellSays(flag, 'void-words')) return 'void';
  if (flag && !cellSays(flag, 'no-words') && !cellSays(flag, 'valid-words')) return undefined;
  return (['valid', 'partly', 'reversed', 'void'] as const).find(
    (state) => !status || cellSays(status, `${state}-words`),
  );
}

function readLine(table: Table, row: Row, written: string): TypedInvoice | string {
  const place = t(`${table.name} 第 ${row.number} 行：`, `${table.name}, row ${row.number}: `);
  const [status, flag, reverses] = ['status', 'void', 'reverses'].map((field) => cellAt(table, row, field));
  const [state, said] = [stateOf(status, flag), `${status} ${flag}`.trim()];
  if (!state)
    return (
      place +
      t(
        `无法识别状态“${said}”。请改为 正常、已作废、已红冲-全额 或 已红冲-部分。`,
        `The status “${said}” is unknown. Write valid, void, reversed or partly reversed.`,
      )
    );
  const read = readRow(table, row, written);
  // A void form may be blank, and only its number matters.
  if (typeof read === 'string')
    return state === 'void' ? { ...BLANK, number: written, place, state, reverses: '', rates: [] } : place + read;
  const cells = row.cells.map((cell) => plainCell(cell));
  const remarked = /(?:蓝字|对应正数发票).*?号码[^\d\n]*(\d+)/.exec(cells.join('\n'))?.[1] ?? '';
  const rates = cells
    .filter((_, at) => headingHas(table.header.cells[at], 'rate-words'))
    .flatMap((cell) => (cellSays(cell, 'exempt-words') ? 'exempt' : (/^\d+%$/.exec(cell) ?? [])));
  return { ...read, place, state, rates, reverses: read.isCredit ? upperCell(reverses) || remarked : '' };
}

/** `used` and `unused` name the columns of another program's list. */
export function readInvoices(sheets: Sheet[]) {
  const found = {
    invoices: [] as TypedInvoice[],
    faults: [] as string[],
    used: [] as string[],
    unused: [] as string[],
  };
  for (const table of tablesIn(sheets)) {
    const names = (columns: number[]) =>
      isOurs(table) ? [] : [...new Set(columns)].map((at) => columnName(table, at));
    found.used.push(...names(Object.values(table.columns).filter((at) => at >= 0)));
    found.unused.push(...names(table.rows.flatMap((row) => unreadColumns(table, row))));
    const lines: TypedInvoice[] = [];
    for (const row of table.rows) {
      const written = cellAt(table, row, 'number') || cellAt(table, row, 'paper');
      if (/^(|[合总小] ?计.*|total:?|备?注.*)$/i.test(written) || written === cellAt(table, table.header, 'number'))
        continue;
      const read = readLine(table, row, written);
      if (typeof read === 'string') found.faults.push(read);
      else lines.push(read);
    }
    // The tax system's sheet of lines gives each its own total.
    found.invoices = found.invoices.concat(joinLines(lines, table.columns.line >= 0));
  }
  linkRedInvoices(found.invoices);
  return found;
}
