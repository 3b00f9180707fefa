// A panel member's opinion. It is entered in per cent or as an amount, and each fills in the other.
import { money, parseMoney, percent, t, type Money } from '../../frame';
import { refundOf, WHOLE } from '../../frame/refunds';
import { basisPoints, type Field, type Form } from '../forms/form';

/** The ledger counts in steps of 0.01%. An exact hit is preferred, and otherwise the nearest step serves. */
function pointsFor(written: string, price: Money): number {
  const amount = parseMoney(written, price.currency)?.amount;
  const whole = BigInt(price.amount);
  if (amount === undefined || BigInt(amount) > whole) return NaN;
  const scaled = BigInt(amount) * BigInt(WHOLE);
  const above = Number((scaled + whole - 1n) / whole);
  return refundOf(price, above).back.amount === amount ? above : Number((scaled + whole / 2n) / whole);
}

export function refundFields(price: Money): Field[] {
  const inPerCent: Field = {
    name: 'percent',
    kind: 'number',
    label: t('退款比例（%）', 'Refund in per cent'),
    check: (answer) => !(basisPoints(answer) <= WHOLE) && t('请输入 0 至 100。', 'Enter a number from 0 to 100.'),
    changed(answer, answers) {
      const points = basisPoints(answer);
      answers.amount = points <= WHOLE ? money(refundOf(price, points).back).replace(/^\D+/, '') : '';
    },
  };
  const asAmount: Field = {
    name: 'amount',
    kind: 'number',
    label:
      price.currency === 'CNY'
        ? t('退款金额（元）', 'Refund in yuan')
        : t(`退款金额（${price.currency}）`, `Refund in ${price.currency}`),
    hint: t('两项任填其一。金额按 0.01% 取整。', 'Fill in either. An amount is rounded to 0.01% of the price.'),
    check: (answer) =>
      Number.isNaN(pointsFor(answer, price)) &&
      t(`请输入不超过 ${money(price)} 的金额。`, `Enter an amount up to ${money(price)}.`),
    changed(answer, answers) {
      const points = pointsFor(answer, price);
      answers.percent = Number.isNaN(points) ? '' : String(points / 100);
    },
  };
  return [inPerCent, asAmount];
}

export const refundPreview =
  (price: Money): Form['preview'] =>
  (answers) => {
    const points = basisPoints(answers.percent);
    if (!(points <= WHOLE)) return [];
    const { back, kept } = refundOf(price, points);
    return [
      [t(`退还买方（${percent(points)}）`, `The buyer gets back (${percent(points)})`), money(back)],
      [
        t(`卖方一方获得（${percent(WHOLE - points)}）`, `The seller’s side gets (${percent(WHOLE - points)})`),
        money(kept),
      ],
    ];
  };
