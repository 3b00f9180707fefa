// The terms of a listing in plain words.
import type { decoded } from '@sanquan/client';
import {
  callCount,
  callPriceText,
  count,
  date,
  dateTime,
  duration,
  hasRules4,
  includedText,
  locale,
  me,
  money,
  partyName,
  regionName,
  rowTitle,
  t,
} from '../../frame';
import type { About } from '../../shared/listings/offers';
import type { Listing } from '../../shared/records/records';

export interface Term {
  label: string;
  sentence: string;
  /** Users' words, which follow the sentence. */
  names?: string;
}

const listOf = (names: string[]) => new Intl.ListFormat(locale(), { type: 'disjunction' }).format(names);
const purposeName = (purpose: string) => rowTitle('purpose', purpose);

function bounded(operator: string, amount: string): string {
  const bounds: Record<string, string> = {
    eq: t(`须为 ${amount}。`, `Exactly ${amount}.`),
    neq: t(`不得为 ${amount}。`, `Anything but ${amount}.`),
    lt: t(`少于 ${amount}。`, `Less than ${amount}.`),
    lteq: t(`最多 ${amount}。`, `At most ${amount}.`),
    gt: t(`多于 ${amount}。`, `More than ${amount}.`),
    gteq: t(`至少 ${amount}。`, `At least ${amount}.`),
  };
  return bounds[operator];
}

function timed(operator: string, written: string): string {
  const time = dateTime(Date.parse(written));
  if (operator.startsWith('lt')) return t(`仅限 ${time} 之前。`, `Only until ${time}.`);
  if (operator.startsWith('gt')) return t(`仅限 ${time} 之后。`, `Only from ${time}.`);
  return operator === 'eq' ? t(`仅限 ${time}。`, `Only at ${time}.`) : t(`${time} 除外。`, `Not at ${time}.`);
}

function limitOf({ left_operand, operator, right_operand: values, unit }: decoded.Constraint): Term {
  const only = ['neq', 'isNoneOf'].includes(operator) ? t('不包括：', 'Not: ') : t('仅限：', 'Only: ');
  const named = (label: string, name: (value: string) => string) => ({
    label,
    sentence: only,
    names: listOf(values.map(name)),
  });
  switch (left_operand) {
    case 'count':
      return {
        label: t('使用次数', 'Number of uses'),
        sentence: bounded(operator, count(values[0]) + t(' 次', '')),
      };
    case 'payAmount':
      return { label: t('每次使用的费用', 'Fee for each use'), sentence: bounded(operator, money(values[0], unit)) };
    case 'dateTime':
      return { label: t('使用时间', 'Time of use'), sentence: timed(operator, values[0]) };
    case 'spatial':
      return named(t('使用地域', 'Place of use'), regionName);
    case 'recipient':
      return me.value
        ? named(t('接收方', 'Recipients'), partyName)
        : { label: t('接收方', 'Recipients'), sentence: t('有限制，登录后可查看。', 'Limited. Sign in to see how.') };
    default:
      return named(t('用途', 'Purpose'), purposeName);
  }
}

function rightsOf({ actions, licence_term_ms }: Listing['terms']): string {
  const term = duration(licence_term_ms);
  const verbs: Record<string, string> = {
    USE: t('使用', 'use'),
    AGGREGATE: t('汇聚', 'combine'),
    PROCESS: t('加工', 'process'),
  };
  const allowed = new Intl.ListFormat(locale()).format(actions.flatMap((action) => verbs[action] ?? []));
  const onward = actions.includes('SUBLICENSE')
    ? t('也可转授他人。', ' It may also license others.')
    : t('不得转授他人。', ' It may not license others.');
  const own = allowed
    ? t(`买方可${allowed}该数据，期限 ${term}，`, `The buyer may ${allowed} the data for ${term}.`)
    : t(`许可期限 ${term}，`, `The licence lasts ${term}.`);
  return own + onward;
}

function entryText(sum: string): string {
  if (!hasRules4()) return t(`首次调用时一次性支付 ${sum}。`, `${sum}, once, at the first call. `);
  return t(
    `预付 ${sum}，卖方随调用逐步收取。期满后余额归卖方；从未结算任何调用的，退回买方。`,
    `${sum} waits in escrow, and the seller draws it as it serves calls. After the term the seller gets the rest, unless it never claimed a call. `,
  );
}

function callPaymentOf(entry: decoded.Money | undefined, { price, per_calls }: decoded.CallOffer): string {
  const once = entry ? entryText(money(entry)) : '';
  if (!price) return once || t('调用免费。', 'The calls are free.');
  const each = callPriceText(price, per_calls);
  return (
    once +
    t(
      `${each}，从预存款中支付，合计金额向上取整。未用的预存款在关闭计量账户时退还。`,
      `${each}, from your deposit. Only the sum is rounded up. The rest of the deposit comes back when you close the meter.`,
    )
  );
}

function remedyOf({ calls, terms }: Listing, plan?: decoded.Plan): string {
  if (plan?.subscription && terms.price)
    return t(
      '版次中断或不符合约定的，买方可在期满前就尚未付给卖方的价款投诉。',
      'If editions stop or are wrong, the buyer can complain about the part of the price that the seller has yet to get.',
    );
  if (!calls)
    return t(
      '卖方逾期未交付的，买方可取消订单并取回货款。数据不符的，买方可在验收前投诉。',
      'If the data comes late, the buyer can cancel and get its money back. If it is wrong, the buyer can complain before accepting.',
    );
  const retry = t('失败的调用不计数，重试不重复计数。', 'A failed call is not counted, and a retry is counted once. ');
  const paid = hasRules4()
    ? t(
        '许可期满前，买方可就预付款余额投诉。',
        ' Until the term ends, the buyer can complain about what is left of the price.',
      )
    : t('已付的许可价款不予退还。', ' The price of the licence is not refunded.');
  const most = callCount(calls.window);
  return (
    retry +
    t(
      `卖方不诚信时，每个计量账户至多被多计 ${most}。`,
      `A dishonest seller can claim at most ${most} too many on each meter.`,
    ) +
    (terms.price ? paid : '')
  );
}

function paymentOf({ terms: { price }, calls }: Listing, plan?: decoded.Plan): string {
  if (calls) return callPaymentOf(price, calls);
  if (plan?.subscription && price)
    return t(
      `预付 ${money(price)}。价款先行托管，按月付给卖方；不会自动续订。`,
      `${money(price)} in advance. The money is held, and goes to the seller month by month. It does not renew by itself.`,
    );
  return price?.currency
    ? t(
        `一次性支付 ${money(price)}。货款先行托管，买方验收或验收期满后才付给卖方。`,
        `${money(price)}, once. The money is held until the buyer accepts the data, or its time to check has passed.`,
      )
    : t('该许可免费。', 'The licence is free.');
}

export function termsOf(listing: Listing, { plan, series }: About): Term[] {
  const { terms } = listing;
  const limits = terms.constraints.map(limitOf);
  const purposes: Term = terms.purposes.length
    ? { label: t('用途', 'Purpose'), sentence: t('仅限：', 'Only: '), names: listOf(terms.purposes.map(purposeName)) }
    : { label: t('用途', 'Purpose'), sentence: t('卖方未限定用途。', 'The seller sets no limit.') };
  const corrections = t('；更正版免费提供。', '. Corrections come at no charge.');
  const editions =
    plan && series?.live ? [{ label: t('版次', 'Editions'), sentence: includedText(plan) + corrections }] : [];
  const repeats = limits.some(({ label, sentence, names }) =>
    purposes.names ? sentence === purposes.sentence && names === purposes.names : label === purposes.label,
  );
  return [
    { label: t('许可内容', 'Licence'), sentence: rightsOf(terms) },
    ...editions,
    {
      label: t('是否独占', 'Other buyers'),
      sentence: terms.exclusive
        ? t('独占许可：期限内他人不能取得同样的许可。', 'Nobody else gets such a licence during the term.')
        : t('非独占：他人也可购买，所有权不变。', 'Others can buy it too, and its owners stay the same.'),
    },
    ...(repeats ? [] : [purposes]),
    ...limits,
    { label: t('付款', 'Payment'), sentence: paymentOf(listing, plan) },
    { label: t('出现问题', 'If it goes wrong'), sentence: remedyOf(listing, plan) },
    { label: t('挂牌至', 'Offered until'), sentence: date(terms.valid_until_ms) },
  ];
}
