// The words of a trace. One that a newer node has added is shown as it came.
import type { api } from '@sanquan/client';
import { money, t } from '../../frame';
import { hiddenText } from '../figures/sums';

export const standingText = (standing: string) =>
  ({
    original: t('原件', 'Original'),
    permitted: t('经许可的副本', 'Permitted copy'),
    registered: t('已登记，尚无证书', 'Registered, without a certificate'),
    ended: t('已终止', 'Ended'),
    copy: t('无权属依据的副本', 'Copy without a title'),
  })[standing] ?? standing;

export const basisText = (basis: string) =>
  ({
    paid: t('付费', 'paid'),
    free: t('无偿', 'free'),
    'per-use': t('按次付费', 'pays per use'),
    refunded: t('已全额退款', 'refunded in full'),
    exchange: t('交换取得', 'in exchange'),
    operator: t('运营方', 'operator'),
    cancelled: t('已取消', 'cancelled'),
  })[basis] ?? basis;

export const noIncomeText = (trace: api.Trace, { kind, hidden }: api.TracedDeal) =>
  !(trace.deals_hidden || hidden?.includes('income')) || ['free', 'exchange'].includes(kind) ? '–' : hiddenText();

export function priceText({ kind, price }: api.TracedDeal): string {
  if (['free', 'cancelled', 'exchange'].includes(kind) || (kind === 'per-use' && !price)) return basisText(kind);
  return price ? money(price) : hiddenText();
}
