// Listings, haggling, and an order up to its acceptance.
import type { api, decoded } from '@sanquan/client';
import { callPriceText, money } from '../../format';
import { t, text } from '../../language';
import { sellsOwnership } from '../../refunds';
import { hasRules4 } from '../../state';
import { lowFeeText } from '../../tariffs';
import { caseNotes } from './assets';
import { planNotes, renewalNote, replacementNotes, subscriptionNote } from './customers';
import type { Deed, Wordings } from './deed';
import { depositNote } from './escrow';
import { vatNote } from './invoices';
import { listed, quoted, titled, when } from './marks';
import { actionsNote, isPaid, limitsNote, listingText, purposeNote, readOrder, splitText, useOf } from './phrases';
import type { Reading } from './reading';
import { sealedNotes } from './sealed';

function callsNote(calls?: decoded.CallOffer): string | undefined {
  if (!calls) return undefined;
  const routes = listed(calls.routes.map(({ name }) => quoted(name)));
  const price = isPaid(calls.price) && callPriceText(calls.price, calls.per_calls);
  return (
    t(`许可用于调用${routes}，不提供文件`, `The licence is for calls to ${routes}, and gives no file`) +
    (price ? t(`；调用另行计费，${price}`, `. Calls cost ${price}`) : '')
  );
}

function offerText(title: string, terms: decoded.CreateListing): string {
  const use = useOf(title, terms);
  if (isPaid(terms.price)) return t(`${use}，售价 ${money(terms.price)}`, `${use} for ${money(terms.price)}`);
  if (isPaid(terms.calls?.price)) return t(`${use}，按次计费`, `${use}, paid by the call`);
  if (terms.mode === 'EXCHANGE_MODE') return t(`${use}，以换取其他数据`, `${use} in exchange for other data`);
  if (terms.mode === 'COOPERATION_MODE') return t(`${use}，以换取收益分成`, `${use} for a share of revenue`);
  return t(`${use}，不收费`, `${use} free of charge`);
}

async function offerNotes(terms: decoded.CreateListing, read: Reading): Promise<Deed['notes']> {
  const split = await splitText(terms.split, read);
  const [venue, end] = [await read.name(terms.exchange), when(terms.valid_until_ms)];
  return [
    t(`在${venue}挂牌，至 ${end} 止`, `It is on offer at ${venue} until ${end}`),
    ...planNotes(terms.plan),
    ...(await replacementNotes(terms.plan, read)),
    callsNote(terms.calls),
    terms.sealed_only && t('仅限密封交付', 'It is delivered only sealed'),
    split && t('价款分配：', 'The price goes to ') + split,
    lowFeeText(await read.tariffs(), terms),
    actionsNote(terms.actions),
    purposeNote(...terms.purposes),
    limitsNote(terms.constraints),
  ];
}

export const marketWordings = {
  create_listing: async (terms, read) => ({
    does: t('挂牌提供', 'offer ') + offerText(await read.title(terms.asset), terms),
    notes: await offerNotes(terms, read),
  }),
  async change_listing({ listing, change }, read) {
    const [it, { seller, terms }] = [await listingText(listing, read), await read.listing(listing)];
    const isOwn = seller === read.actor;
    const does = {
      APPROVE: t(`审核通过${it}`, `approve ${it}`),
      PAUSE: t(`暂停${it}`, `pause ${it}`),
      UNPAUSE: t(`恢复${it}`, `resume ${it}`),
      DELIST: isOwn ? t(`永久撤下${it}`, `withdraw ${it} for good`) : t(`驳回${it}`, `refuse ${it}`),
      REVOKE_LISTING: t(`永久撤销${it}`, `revoke ${it} for good`),
      LISTING_CHANGE_UNSPECIFIED: t(`变更${it}`, `change ${it}`),
    }[change];
    const offer = t('挂牌内容：', 'It offers ') + offerText(await read.title(terms.asset), terms);
    const checked = isOwn ? [] : await Promise.all([offerNotes(terms, read), caseNotes(terms.asset, read)]);
    return { does, notes: [offer, vatNote(await read.listing(listing), terms.price), ...checked.flat()] };
  },
  async negotiate({ negotiation, listing, message, price }, read) {
    const talk = negotiation
      ? await read.record<api.NegotiationRecord>(t('议价记录', 'negotiation'), `negotiation/${negotiation}`)
      : undefined;
    const { seller, terms } = await read.listing(talk?.listing ?? listing);
    const who = await read.party(talk && read.actor === talk.provider ? talk.consumer : seller);
    const use = useOf(await read.title(terms.asset), terms);
    if (message === 'TERMINATE' && talk?.state === 'FINALIZED')
      return t(
        `撤回就${use}给${who}的专属报价 ${money(talk.price)}`,
        `withdraw the private offer to ${who} of ${money(talk.price)} for ${use}`,
      );
    if (message === 'TERMINATE') return t(`终止与${who}就${use}的议价`, `break off the talks with ${who} about ${use}`);
    if (message === 'REQUEST' || message === 'OFFER')
      return t(`就${use}向${who}报价 ${money(price)}`, `propose to ${who} a price of ${money(price)} for ${use}`);
    return {
      does: t(
        `与${who}议定${use}的价格为 ${money(talk?.price)}`,
        `agree with ${who} on a price of ${money(talk?.price)} for ${use}`,
      ),
      notes: [t('下单之前不发生付款', 'Nothing is paid until an order is placed')],
    };
  },
  async place_order({ listing, price, purpose, delivery_deadline_ms, sealed_content, renews }, read) {
    const { seller, terms, first_fee } = await read.listing(listing);
    const [who, use, due] = [
      await read.party(seller),
      useOf(await read.title(terms.asset), terms),
      when(delivery_deadline_ms),
    ];
    const does = isPaid(price)
      ? t(`向${who}支付 ${money(price)}，购买${use}`, `pay ${money(price)} to ${who} for ${use}`)
      : isPaid(terms.calls?.price)
        ? t(`向${who}订购${use}，按次计费`, `order ${use} from ${who}, paid by the call`)
        : t(`向${who}免费订购${use}`, `order ${use} from ${who}, free of charge`);
    const escrow = t(
      `款项先行托管，结算前不会付给卖方；到 ${due} 仍未交付的，可以退款`,
      `The money stays in escrow until the order is settled. It can be refunded if nothing is delivered by ${due}`,
    );
    return {
      does,
      notes: [
        vatNote(await read.listing(listing), price),
        renews && (await renewalNote(renews, read)),
        ...planNotes(terms.plan),
        isPaid(price) && escrow,
        isPaid(price) && terms.plan?.subscription && subscriptionNote(),
        callsNote(terms.calls),
        isPaid(price) && terms.calls && hasRules4() && depositNote(),
        first_fee &&
          t(
            `每次下载须付 ${money(first_fee)}，首次下载的费用随订单支付`,
            `Each download costs ${money(first_fee)}, and the order pays for the first`,
          ),
        ...(sealed_content ? sealedNotes() : []),
        purposeNote(purpose),
        limitsNote(terms.constraints),
      ],
      money: price,
    };
  },
  async deliver({ order, delivered }, read) {
    const { title, buyer } = await readOrder(order, read);
    const { ordered_content: registered } = await read.orderAnswer(order);
    return {
      does: t(`确认已向${buyer}交付${title}`, `state that ${title} was delivered to ${buyer}`),
      notes: [registered === delivered && t('交付内容与登记的指纹一致', 'The delivery has the registered fingerprint')],
    };
  },
  async accept_delivery({ order }, read) {
    const { title, seller } = await readOrder(order, read);
    return {
      does: t(`验收${seller}交付的${title}`, `accept ${title} as delivered by ${seller}`),
      notes: [t('验收后不能再就此次交付投诉', 'After that, no complaint about this delivery is possible')],
    };
  },
  async issue_voucher({ order }, read) {
    const { found, title, buyer, price } = await readOrder(order, read);
    const right = sellsOwnership(found) ? t('所有权', 'ownership of') : t('使用权', 'licence to use');
    const cost = isPaid(price) ? t(`以 ${money(price)} `, ` for ${money(price)}`) : '';
    return t(
      `为${buyer}${cost}取得${title}${right}的交易发放凭证`,
      `issue the voucher for the ${right} ${title} that went to ${buyer}${cost}`,
    );
  },
  async record_application({ order, title: built, published }, read) {
    const [{ title }, name] = [await readOrder(order, read), titled(text(built))];
    return t(
      `登记利用${title}形成${published ? '并公开发布' : ''}的成果${name}`,
      `record that ${name} was built with ${title}${published ? ' and published' : ''}`,
    );
  },
} satisfies Partial<Wordings>;
