// What a buyer gets with an asset, whether it wants to or not.
import type { api } from '@sanquan/client';
import { date, percent } from './format';
import { t } from './language';

type End = `${'operation' | 'usage' | 'exclusive' | 'agreements' | 'offered'}_until_ms`;

/** The answer of /v1/assets/CODE/sale. */
export type SaleTerms = api.SaleTerms;

export function burdensOf(terms: SaleTerms): string[] {
  const stays = (end: End, chinese: string, english: string) =>
    Number(terms[end]) > 0 &&
    t(
      `已有的${chinese}在出售后仍然有效，最迟至 ${date(terms[end])}`,
      `${english} stay in force after the sale, until ${date(terms[end])} at the latest`,
    );
  const share = percent(terms.sources_basis_points);
  return [
    stays('operation_until_ms', '经营管理权', 'Rights to operate it'),
    stays('usage_until_ms', '使用权', 'Licences to use it'),
    stays('exclusive_until_ms', '独家授权', 'Exclusive rights'),
    stays('agreements_until_ms', '协议', 'Agreements'),
    stays('offered_until_ms', '挂牌', 'Listings'),
    terms.reserved &&
      t(
        '该资产已被订购，订单了结前不能另行出售',
        'A buyer has ordered the asset, and nobody else can buy it until that order ends',
      ),
    terms.open_deliveries && t('尚有已交付而未结算的订单', 'Some delivered orders are not settled'),
    terms.subscribers_follow &&
      t('卖方的订阅客户由新所有权人继续交付', 'The new owner serves the seller’s subscribers'),
    terms.sources_basis_points &&
      t(`来源数据的所有权人从每笔收入中分得 ${share}`, `The owners of its sources take ${share} of every price`),
    terms.sources?.some(({ revocable }) => revocable) &&
      t('来源数据的授权可被他人撤销', 'Somebody else can revoke the right to one of its sources'),
    terms.shares_content && t('另有资产与其内容相同', 'Another asset has the same content'),
    terms.former_owner_may_object && t('原所有权人仍可提出异议', 'A former owner can still object'),
  ].filter((burden) => typeof burden === 'string');
}

/** Which income passes to the buyer, and which does not. */
export const incomeNotes = (terms: SaleTerms) => [
  t(
    '买方取得此后订单（含以该数据加工的产品）及此后按次使用、调用费用中的所有权人分成',
    'The buyer earns the owners’ part of later orders, also for products made from this data, and of later fees for single uses or calls',
  ),
  terms.subscribers_follow &&
    t(
      '控制权转移的，买方还取得本系列现有订阅此后各期的所有权人分成',
      'If control passes, it also earns the owners’ part of the later periods of running subscriptions to this series',
    ),
  t(
    '此前订单的其他价款不归买方：预付的调用费，以及以该数据加工的产品的现有订阅，直至期满仍向原所有权人分成',
    'It gets nothing else from earlier orders. Prepaid calls, and running subscriptions to products made from this data, pay the former owners to their end',
  ),
];
