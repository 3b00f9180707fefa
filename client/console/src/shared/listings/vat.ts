// The questions about VAT, for a new listing, for one that is on sale, and for an organisation's other income.
import { type api, vatOperation, type Vat, type Having } from '@sanquan/client';
import { get, hasRules4, hasRules5, t } from '../../frame';
import { action, basisPoints, type Answers, type Field } from '../forms/form';

const RATE_BASIS_POINTS_MAX = 5000;

const isExempt = (written: string) => /^(exempt|免税|免征)$/i.test(written.trim()) && hasRules5();
const rateOf = (written: string) => basisPoints(written.normalize('NFKC').replace(/%$/, ''));

export const rateField = (initial?: number, exempt = false): Field => ({
  name: 'vat',
  hint: hasRules5() ? t('免税收入请填“免税”。', 'For exempt income, enter “exempt”.') : undefined,
  label: t('增值税税率（%）', 'VAT rate (%)'),
  initial: initial === undefined ? '' : String(initial / 100),
  ...(exempt && { initial: t('免税', 'exempt') }),
  check: (answer) =>
    !isExempt(answer) &&
    !(rateOf(answer) <= RATE_BASIS_POINTS_MAX) &&
    t('请输入 0 至 50 的百分数，例如 6。', 'Enter a percentage from 0 to 50, such as 6.'),
  warn: (answer) =>
    rateOf(answer) > 0 && rateOf(answer) < 50 && t('税率 6% 请填 6，而非 0.06。', 'For 6%, enter 6 and not 0.06.'),
});

const basisField = (included = true): Field => ({
  name: 'vat_basis',
  asked: ({ vat }) => !isExempt(vat),
  label: t('是否含税', 'The VAT is'),
  choices: [
    { value: 'included', label: t('价格含税', 'Included in the price') },
    { value: 'added', label: t('价格不含税', 'On top of the price') },
  ],
  initial: included ? 'included' : 'added',
  warn: (answer) =>
    answer === 'added' &&
    t(
      '账本只结算价款，税款须由贵方另行向买方收取。',
      'The ledger moves only the price. You collect the VAT from each buyer yourself.',
    ),
});

/** For a new listing, which need not state any. */
export function vatFields(initial?: Vat): Field[] {
  if (!hasRules4()) return [];
  const hint = t(
    '留空则适用“财务”中的默认税率（如有）。',
    'Without one, any usual rate that you set in Finance holds.',
  );
  return [
    { ...rateField(initial?.rate, initial?.exempt), optional: true, hint },
    { ...basisField(initial?.included), asked: ({ vat }) => Boolean(vat.trim()) && !isExempt(vat) },
  ];
}

export const vatOf = ({ vat, vat_basis }: Answers): Vat =>
  isExempt(vat) ? { rate: 0, exempt: true } : { rate: rateOf(vat), included: vat_basis !== 'added' };
export const statedVat = (answers: Answers) => (answers.vat ? vatOf(answers) : undefined);

export const setVat = (listing: string) =>
  action(t('设置增值税', 'Set the VAT'), async () => {
    const { vat } = (await get<Having<api.ListingAnswer, 'about'>>(`/v1/market/listings/${listing}`)).about;
    return {
      note: t(
        '适用于此后的订单，无须交易中心重新核准。',
        'It holds for orders from now on, and needs no new approval.',
      ),
      fields: [rateField(vat?.rate_basis_points, vat?.exempt), basisField(vat?.included)],
      operations: (answers) => [vatOperation(vatOf(answers), listing)],
    };
  });
