// Meters, which pay for calls.
import type { api } from '@sanquan/client';
import { callCount, money } from '../../format';
import { t } from '../../language';
import type { Wordings } from './deed';
import { when } from './marks';
import { isPaid, purposeNote, readOrder } from './phrases';
import type { Reading } from './reading';

async function readMeter(id: string, read: Reading) {
  const { meter } = await read.get<api.MeterAnswer>(t('计量账户', 'meter'), '/v1/meters/', id);
  const left =
    meter.deposit && money(BigInt(meter.deposit.amount) - BigInt(meter.paid?.amount || 0), meter.deposit.currency);
  return { meter, left, title: await read.title(meter.asset), buyer: await read.party(meter.buyer) };
}

export const meterWordings = {
  async open_meter({ order, calls, deposit, until_ms, purpose }, read) {
    const [{ title, seller }, most, end] = [await readOrder(order, read), callCount(calls), when(until_ms)];
    return {
      does: isPaid(deposit)
        ? t(
            `预存 ${money(deposit)}，用于${title}的至多 ${most}`,
            `deposit ${money(deposit)} for up to ${most} to ${title}`,
          )
        : t(`为${title}开立计量账户，至多 ${most}`, `open a meter for up to ${most} to ${title}`),
      notes: [
        t(
          `${seller}只能就计量密钥签认的次数结算，其余在关闭时退还`,
          `Only calls that the meter’s key has signed for can be claimed by ${seller}. The rest comes back when the meter is closed`,
        ),
        t(`可调用至 ${end}`, `Calls are possible until ${end}`),
        purposeNote(purpose),
      ],
      money: deposit,
    };
  },
  async claim_meter({ meter, calls }, read) {
    const [{ title, buyer }, sum] = [await readMeter(meter, read), callCount(calls)];
    return {
      does: t(`结算${buyer}对${title}的累计 ${sum}`, `claim a total of ${sum} to ${title} by ${buyer}`),
      notes: [t('已结算的调用不会重复付款', 'Calls that were claimed before are not paid again')],
    };
  },
  async close_meter({ meter: id, all_claimed }, read) {
    const { meter, left, title, buyer } = await readMeter(id, read);
    const isUsedUp = meter.claimed === meter.calls;
    if (!all_claimed && meter.effective_status === 'OPEN' && !isUsedUp)
      return {
        does: t(`停止调用${title}`, `stop calling ${title}`),
        notes: [
          left &&
            t(
              `卖方结算最后的调用后，退还剩余预存款（至多 ${left}）`,
              `The rest of the deposit, at most ${left}, comes back once the seller has claimed the last calls`,
            ),
        ],
      };
    const refund = left ? t(`，向${buyer}退还 ${left}`, ` and return ${left} to ${buyer}`) : '';
    return {
      does: t(`关闭${title}的计量账户`, `close the meter for ${title}`) + refund,
      notes: [all_claimed && t('尚未结算的调用将不再付款', 'Calls that have not been claimed are never paid')],
    };
  },
} satisfies Partial<Wordings>;
