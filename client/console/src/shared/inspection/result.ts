// An inspection's columns and findings, in words.
import workerAddress from 'virtual:inspector-worker';
import { count, t, visible } from '../../frame';
import { KINDS, NOTES_COLUMN, WHOLE_FILE, type Column, type Inspection } from '../scan/inspection';

export * from '../scan/inspection';

/** Why a column's identifiers are not personal, by its label. */
export type Explanations = Record<string, string>;

export const labelOf = ({ sheet, name }: Column) => (sheet ? `${sheet}/${name}` : name);
export const hasHeading = ({ name }: Column) => name !== NOTES_COLUMN && !/^#\d+$/.test(name);
export const findingsOf = (result?: Inspection) => result?.columns.filter(({ identifiers }) => identifiers > 0) ?? [];
export const explanationOf = (column: Column, all: Explanations = {}) =>
  Object.hasOwn(all, labelOf(column)) ? all[labelOf(column)] : '';
export const namesText = (columns: Column[]) => columns.map((one) => visible(labelOf(one))).join(t('、', ', '));

/** What later editions should have. One edition of whole numbers is no reason to hold back the first decimal. */
export const expectedColumns = (columns: Column[]): Column[] =>
  columns
    .filter(({ name }) => name !== NOTES_COLUMN)
    .map((one) => ({
      ...one,
      type: one.type === 'integer' ? 'number' : one.type,
      empty: 0,
      identifiers: 0,
      kinds: undefined,
    }));

export function typeText(type: string): string {
  const words = new Map([
    ['integer', t('整数', 'Whole number')],
    ['number', t('数值', 'Number')],
    ['boolean', t('是或否', 'Yes or no')],
    ['date', t('日期', 'Date')],
    ['datetime', t('日期时间', 'Date and time')],
    ['string', t('文本', 'Text')],
    ['any', t('未定', 'Unknown')],
  ]);
  return words.get(type) ?? visible(type);
}

/** "5,000 ID numbers, 1 mobile number" */
export function identifiersText({ kinds }: Column): string {
  const words = {
    id_number: ['身份证号', 'ID number', 'ID numbers'],
    mobile: ['手机号', 'mobile number', 'mobile numbers'],
    bank_card: ['银行卡号', 'bank card number', 'bank card numbers'],
    email: ['电子邮箱', 'e-mail address', 'e-mail addresses'],
  };
  return KINDS.flatMap((kind) => {
    const [found, [zh, one, many]] = [kinds?.[kind], words[kind]];
    return found ? t(`${count(found)} 个${zh}`, `${count(found)} ${found === 1 ? one : many}`) : [];
  }).join(t('、', ', '));
}

export function findingText(column: Column): string {
  const [name, found] = [namesText([column]), identifiersText(column)];
  if (column.name === NOTES_COLUMN)
    return t(`表格以外的文字含有 ${found}。`, `The text outside the tables holds ${found}.`);
  return t(`“${name}”列含有 ${found}。`, `The column “${name}” holds ${found}.`);
}

export const notInspectedText = ({ reason }: Inspection) =>
  reason === 'too_large'
    ? t(
        '未检查：文件超出浏览器的检查上限，请改用命令行检查。',
        'Not inspected: the file is too large for a browser. Use the command line.',
      )
    : t('未检查：该文件不是表格，或已损坏。', 'Not inspected: the file is not a table, or it is damaged.');

/** Empty if all was read. A signed inspection has only the number of the unread parts. */
export function unreadText({ skipped_files: all = 0, unread_parts: names = [] }: Inspection): string {
  const shown = names.map((name) => (name === WHOLE_FILE ? t('文件本身', 'the file itself') : visible(name)));
  const named = [...shown, ...(names.length < all ? ['…'] : [])].join(t('、', ', '));
  const parts = names.length ? named : t(`${count(all)} 个部分`, `${count(all)} of the file’s parts`);
  return all
    ? t(
        `未能完整读取：${parts}。其中可能含有个人标识。`,
        `Not read in full: ${parts}. Identifiers of people may be there.`,
      )
    : '';
}

export function inspect(file: Blob, signal?: AbortSignal): Promise<Inspection> {
  const worker = new Worker(workerAddress, { type: 'module' });
  return new Promise<Inspection>((resolve, reject) => {
    const fail = () =>
      reject(new Error(t('未能检查该文件，请重新选择。', 'The file could not be inspected. Choose it again.')));
    signal?.throwIfAborted();
    signal?.addEventListener('abort', fail);
    worker.onerror = fail;
    worker.onmessage = ({ data }) => (data ? resolve(data) : fail());
    worker.postMessage(file);
  }).finally(() => worker.terminate());
}
