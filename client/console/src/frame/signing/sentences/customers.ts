// What follows a first sale: plans, renewals, private offers and refunds.
import type { decoded } from '@sanquan/client';
import { dateTime, money } from '../../format';
import { t } from '../../language';
import { includedText, planName } from '../../series';
import type { Deed, Wordings } from './deed';
import { quoted, when } from './marks';
import { readOrder, useOf } from './phrases';
import type { Reading } from './reading';

export const subscriptionNote = () =>
  t(
    '价款继续托管，只要版次持续发布，即按月付给卖方；期满前，买方可就余额投诉',
    'The price stays in escrow, and goes to the seller month by month as long as editions come. The buyer can complain about the rest until the term ends',
  );

export function planNotes(plan?: decoded.Plan): Required<Deed>['notes'] {
  return [
    plan?.name && t('套餐：', 'Plan: ') + quoted(planName(plan)),
    (plan?.subscription || Number(plan?.history_ms) > 0) && includedText(plan),
    plan?.trial && t('每个买方只能试用一次', 'Each buyer gets one trial'),
  ];
}

export async function replacementNotes(plan: decoded.Plan | undefined, read: Reading): Promise<string[]> {
  if (!plan?.replaces) return [];
  const { terms } = await read.listing(plan.replaces);
  const old = terms.price
    ? t(`售价 ${money(terms.price)} `, `for ${money(terms.price)}`)
    : t('免费', 'without a price');
  return [
    t(
      `此挂牌取代原${old}的挂牌；审核通过前，原挂牌继续在售`,
      `It replaces the listing ${old}, which stays on sale until this one is approved`,
    ),
    t(
      '已生效的许可不变，续订按新条件办理；原挂牌上的议定价和专属报价失效',
      'Running licences stay as they are, and renew on the new terms. Agreed prices and private offers on the old listing lapse',
    ),
  ];
}

export async function renewalNote(order: string, read: Reading): Promise<string> {
  const { licence } = await read.orderAnswer(order);
  const end = Number(licence?.until_ms) ? dateTime(licence?.until_ms) : '';
  return t(
    `这是续订：新期限接在现有许可${end && `（至 ${end}）`}之后，剩余时间不受损失`,
    `This is a renewal. Its term is added to the end of the present licence${end && ` (${end})`}, so no day is lost`,
  );
}

export const customerWordings = {
  async make_private_offer({ listing, buyer, price, valid_until_ms }, read) {
    const { terms } = await read.listing(listing);
    const [who, use, end] = [
      await read.party(buyer),
      useOf(await read.title(terms.asset), terms),
      when(valid_until_ms),
    ];
    return {
      does: t(
        `以 ${money(price)} 的专属价格向${who}提供${use}`,
        `offer ${who} a private price of ${money(price)} for ${use}`,
      ),
      notes: [
        t(`挂牌价为 ${money(terms.price)}`, `The listed price is ${money(terms.price)}`),
        t(
          `买方可在 ${end} 前使用一次；使用前可以撤回`,
          `The buyer can use it once, until ${end}. It can be withdrawn before that`,
        ),
      ],
    };
  },
  async refund_order({ order, money: sum }, read) {
    const { title, buyer } = await readOrder(order, read);
    return {
      does: t(`就${title}向${buyer}退还 ${money(sum)}`, `refund ${money(sum)} to ${buyer} for ${title}`),
      notes: [
        t(
          '退款由卖方承担，不能撤销；其他收款方只有共同签署，才按各自的份额分担',
          'The seller bears it, and cannot take it back. Another payee bears its part only if it signs too',
        ),
        t('买方的许可继续有效', 'The buyer’s licence runs on'),
      ],
      money: sum,
    };
  },
} satisfies Partial<Wordings>;
