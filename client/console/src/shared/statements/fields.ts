// Turns a field of a form's definition into a question, and its answer into the ledger's notation.
import type { api, decoded } from '@sanquan/client';
import { actorsText, keyOfId, loadRowsInForce, parseMoney, t, text } from '../../frame';
import { ASSET_CODE, fieldTitle, isShare } from '../../frame/fields';
import { basisPoints, type Field } from '../forms/form';
import { personDigest } from '../forms/salt';
import { loadRecords } from '../records/records';

/** Genesis holds most codes of these lists, so their rows alone are not the choices. */
const TYPED_LISTS = ['region', 'currency'];

function readMoney(answer: string) {
  const [, amount = '', currency = 'CNY'] = /^(.*?)\s*([A-Z]{3})?$/.exec(answer) ?? [];
  return parseMoney(amount, currency);
}

const recordKey = (answer: string) => keyOfId(answer) ?? (ASSET_CODE.test(answer) ? `asset/${answer}` : answer);

export async function loadChoices(list: string): Promise<Field['choices']> {
  if (TYPED_LISTS.includes(list)) return undefined;
  if (list === 'sector')
    return (await loadRecords<Required<api.SectorRecord>>('sector/')).map(({ key, record }) => ({
      value: key.split('/')[1],
      label: text(record.name),
    }));
  return (await loadRowsInForce(list)).map(({ key, title }) => ({ value: key, label: text(title) || key }));
}

function numberInput({ least, most }: decoded.FormField): Partial<Field> {
  const [low, high] = [BigInt(least), BigInt(most)];
  const hint = high
    ? t(`请输入 ${low} 至 ${high} 的整数。`, `Enter a whole number from ${low} to ${high}.`)
    : t(`请输入不小于 ${low} 的整数。`, `Enter a whole number, ${low} or more.`);
  return {
    kind: 'number',
    hint,
    check: (answer) => !(/^\d+$/.test(answer) && BigInt(answer) >= low && (!high || BigInt(answer) <= high)) && hint,
  };
}

const isDigest = (answer: string) => /^[0-9a-f]{64}$/i.test(answer);
/** The other fields about people repeat a digest that somebody else has made. */
const namesPerson = ({ type, name, form, many }: decoded.FormField) =>
  type === 'FIELD_DIGEST' && ['person', 'staff'].includes(name) && !form && !many;

const personInput = (): Partial<Field> => ({
  label: t('人员或名单', 'Person or list'),
  hint: t(
    '填写姓名、工号或名单名称。账本只记录其加盐摘要，盐值另存为文件。在别处登记过的，请粘贴原有摘要。',
    'Enter a name or a number. The ledger gets only a salted digest, and the salt is saved as a file. For somebody who was recorded elsewhere, paste that digest.',
  ),
  check: (answer) =>
    /^[0-9a-f]{32,}$/i.test(answer) && !isDigest(answer) && t('摘要应为 64 位。', 'A digest has 64 characters.'),
});

async function loadInput(field: decoded.FormField): Promise<Partial<Field>> {
  const checked = (isValid: (answer: string) => unknown, hint: string) => ({
    hint,
    check: (answer: string) => !isValid(answer) && hint,
  });
  if (namesPerson(field)) return personInput();
  if (isShare(field))
    return checked(
      (answer) => basisPoints(answer) <= 10_000,
      t('请输入 0 至 100 的百分数。', 'Enter per cent, from 0 to 100.'),
    );
  switch (field.type) {
    case 'FIELD_NUMBER':
      return numberInput(field);
    case 'FIELD_MONEY':
      return checked(
        readMoney,
        t('以元为单位，如 1,250.00；外币如 80.00 USD。', 'Enter yuan, such as 1,250.00, or add a currency: 80.00 USD.'),
      );
    case 'FIELD_DATE':
      return { kind: 'date', hint: field.past ? t('不得晚于今天。', 'It cannot be later than today.') : '' };
    case 'FIELD_FLAG':
      return {
        choices: [
          { value: 'yes', label: t('是', 'Yes') },
          { value: 'no', label: t('否', 'No') },
        ],
      };
    case 'FIELD_CODE':
      return { choices: await loadChoices(field.list) };
    case 'FIELD_DIGEST':
      return checked(
        isDigest,
        t('请粘贴贵方为其保存的 64 位指纹。', 'Paste the fingerprint of 64 characters that you keep for it.'),
      );
    case 'FIELD_ORGANISATION':
      return { kind: 'party', hint: actorsText(field.actors) };
    case 'FIELD_RECORD':
      return checked((answer) => recordKey(answer).includes('/'), t('请粘贴该记录的编号。', 'Paste the record’s id.'));
    default:
      return {};
  }
}

/** The prefix keeps a form's own fields apart from those that every statement has. */
export const inputName = ({ name }: decoded.FormField) => `value.${name}`;

export async function loadField(field: decoded.FormField): Promise<Field> {
  return {
    name: inputName(field),
    label: fieldTitle(field) + (isShare(field) ? t('（%）', ' (%)') : ''),
    optional: field.optional,
    many: field.many,
    ...(await loadInput(field)),
  };
}

export function ledgerValue({ name, type }: decoded.FormField, answer: string): string {
  const money = type === 'FIELD_MONEY' && readMoney(answer);
  if (money) return `${money.amount} ${money.currency}`;
  if (isShare({ name, type })) return String(basisPoints(answer));
  if (type === 'FIELD_RECORD') return recordKey(answer);
  if (type === 'FIELD_NUMBER') return String(BigInt(answer));
  if (type !== 'FIELD_DIGEST') return answer;
  return isDigest(answer) ? answer.toLowerCase() : personDigest(answer);
}
