// Deposits, pay-outs, mandates and sales of ownership.
import type { api, decoded } from '@sanquan/client';
import { burdensOf, incomeNotes, type SaleTerms } from '../../burdens';
import { duration, money, percent } from '../../format';
import { t } from '../../language';
import type { Deed, Wordings } from './deed';
import { listed, until, when } from './marks';
import { isPaid, limitsNote, splitText } from './phrases';
import type { Reading } from './reading';
import { sealedNotes } from './sealed';

type Sides = { seller: string; buyer: string };

async function saleText(what: string, price: string, sides: Sides, read: Reading): Promise<string> {
  const [seller, buyer] = await Promise.all([read.party(sides.seller), read.party(sides.buyer)]);
  if (read.actor === sides.seller)
    return t(`以 ${price} 向${buyer}出售${what}`, `sell ${what} to ${buyer} for ${price}`);
  if (read.actor === sides.buyer)
    return t(`向${seller}支付 ${price}，购买${what}`, `pay ${price} to ${seller} for ${what}`);
  return t(
    `以 ${price} 将${what}由${seller}转让给${buyer}`,
    `transfer ${what} from ${seller} to ${buyer} for ${price}`,
  );
}

/** Licences outlive a sale, and lower the worth of what is bought. */
async function burdenNotes(asset: string, grants: string, read: Reading): Promise<Deed['notes']> {
  const sale = await read.get<SaleTerms>(t('数据资产', 'asset'), `/v1/assets/${encodeURIComponent(asset)}/`, 'sale');
  return [
    ...burdensOf(sale),
    ...incomeNotes(sale),
    grants &&
      grants !== sale.grants &&
      t('该资产的内容或授权已有变更', 'The asset’s content or grants have changed since this was written'),
  ];
}

function mandateNotes({ may_buy, may_sell, price_max, price_min, total }: decoded.GrantMandate): Deed['notes'] {
  return [
    price_max && t(`单笔不超过 ${money(price_max)}`, `No single price may exceed ${money(price_max)}`),
    may_buy &&
      (total
        ? t(`买入总额不超过 ${money(total)}`, `All purchases together may cost ${money(total)}`)
        : t('买入总额不设上限，可用尽全部余额', 'Purchases have no total limit, and can use up the whole balance')),
    may_sell &&
      (price_min
        ? t(`卖出价不低于 ${money(price_min)}`, `Nothing may be sold below ${money(price_min)}`)
        : t('卖出不设底价，可按任何价格卖出', 'Sales have no lowest price, so an asset can go for next to nothing')),
  ];
}

export const moneyWordings = {
  async issue_money({ to, money: sum }, read) {
    const account = await read.account(to);
    return { does: t(`向${account}入账 ${money(sum)}`, `credit ${money(sum)} to ${account}`), money: sum };
  },
  async redeem_money({ from, money: sum }, read) {
    const account = await read.account(from);
    return { does: t(`从${account}出金 ${money(sum)}`, `pay out ${money(sum)} from ${account}`), money: sum };
  },
  async grant_mandate(mandate, read) {
    const [broker, end] = [await read.party(mandate.broker), until(mandate.valid_until_ms)];
    const titles = listed(await Promise.all(mandate.assets.map((code) => read.title(code))));
    const sides = listed(
      [mandate.may_buy && t('买入', 'buy'), mandate.may_sell && t('卖出', 'sell')].filter((side) => side !== false),
    );
    return {
      does: t(
        `委托${broker}代为${sides}${titles || '任何数据资产'}，无须逐笔签名${end}`,
        `let ${broker} ${sides} ${titles || 'any asset'} without a further signature${end}`,
      ),
      notes: mandateNotes(mandate),
    };
  },
  async revoke_mandate({ mandate }, read) {
    const { terms } = await read.record<api.MandateRecord>(t('委托', 'mandate'), `mandate/${mandate}`);
    const broker = await read.party(terms?.broker ?? '');
    return t(`撤销对${broker}的交易委托`, `revoke the trading mandate of ${broker}`);
  },
  async trade_ownership(sale, read) {
    const title = await read.title(sale.asset);
    return {
      does: await saleText(t(`${title}的所有权`, `the ownership of ${title}`), money(sale.price), sale, read),
      notes: [
        t(
          '价款不经托管，成交即付；数据文件不会随之送达，须另行交接',
          'The price is paid without escrow, and the sale does not deliver the file. Agree on its handover separately',
        ),
        ...((await burdenNotes(sale.asset, sale.grants, read)) ?? []),
      ],
      money: sale.price,
    };
  },
  async order_ownership(sale, read) {
    const [title, venue, fees] = [
      await read.title(sale.asset),
      await read.name(sale.exchange),
      await splitText(sale.fees, read),
    ];
    const [delivery, acceptance] = [sale.delivery_ms, sale.acceptance_ms].map((ms) => Number(ms) > 0 && duration(ms));
    return {
      does: await saleText(
        t(`${title}的所有权及数据文件`, `the ownership and the file of ${title}`),
        money(sale.price),
        sale,
        read,
      ),
      notes: [
        t(
          '价款先行托管；买方验收或验收期满后，价款与所有权同时易手',
          'The price stays in escrow. It and the ownership change hands once the buyer has accepted the file, or its time to check has passed',
        ),
        t('交付期限：', 'Time to deliver: ') + (delivery || t('7 天', '7 days')),
        acceptance && t('此后的验收期限：', 'Further time to accept: ') + acceptance,
        t(`投诉由${venue}受理`, `A complaint goes to ${venue}`),
        fees && t('从价款中扣除：', 'Out of the price go ') + fees,
        ...(sale.sealed ? sealedNotes() : []),
        ...((await burdenNotes(sale.asset, sale.grants, read)) ?? []),
      ],
      money: sale.price,
    };
  },
  async transfer_shares(transfer, read) {
    const { asset, company, price, licence, valuation } = transfer;
    const [whole, share] = [await (asset ? read.title(asset) : read.name(company)), percent(transfer.basis_points)];
    const licensed = licence && (await read.title(licence.asset));
    const given = [
      isPaid(price) && money(price),
      licence &&
        t(
          `${licensed}的使用许可（至 ${when(licence.valid_until_ms)}）`,
          `a licence to use ${licensed}${until(licence.valid_until_ms)}`,
        ),
      valuation && !licence && t('经评估的技术或专利', 'appraised technology or patents'),
    ].filter(Boolean) as string[];
    const what = t(`${whole} ${share} 的份额`, `a share of ${share} in ${whole}`);
    return {
      does: await saleText(what, listed(given) || money(price), transfer, read),
      notes: [limitsNote(licence?.constraints ?? []), ...((asset && (await burdenNotes(asset, '', read))) || [])],
      money: price,
    };
  },
} satisfies Partial<Wordings>;
