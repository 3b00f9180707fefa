// Says in one sentence what a voucher proves, and no more than that.
import type { Trade, TradeParty, wire } from '@sanquan/client';
import { ASSET_CODE } from '../../frame/fields';
import { date, dateTime, money, zone } from '../../frame/format';
import { t, text, visible, word } from '../../frame/language';
import { provenName, receiptOf, timeKey, type Fact, type Records } from './check';

const PARTY_ID = /^(X-[0-9A-Z-]*[0-9A-Z]|[0-9A-Z]{18})$/;

/** Users choose names, so quotation marks set them apart, and a name cannot close the marks itself. */
function named(records: Records, table: string, id = ''): string {
  const name = text(provenName(records, `${table}/${id}`)).replace(/[“”"]/g, "'");
  return name ? `“${name}”` : t(` ${visible(id)} `, visible(id));
}
const party = (records: Records, id?: string) => named(records, 'organisation', id);
const title = (records: Records, code?: string) => named(records, 'dataset', code);

const depositText = () =>
  t(
    '价款作为预付款托管，本凭证不证明卖方已收款。',
    ' The price became a deposit, so this does not prove that the seller received it.',
  );

function trade(records: Records, order: wire.OrderRecord, settledMs?: string): string {
  const [buyer, seller, asset, price] = [
    party(records, order.buyer),
    party(records, order.seller),
    title(records, order.asset),
    money(order.price),
  ];
  const day = date(settledMs ?? order.placed_ms);
  const right = order.listing === '' ? t('所有权', 'the ownership of') : t('使用许可', 'a licence for');
  const deposit = order.price && order.paid?.length === 0 ? depositText() : '';
  return settledMs
    ? t(
        `${day}，${buyer}以 ${price} 向${seller}购得${asset}的${right}。${deposit}`,
        `${buyer} bought ${right} ${asset} from ${seller} for ${price} on ${day}.${deposit}`,
      )
    : t(
        `${day}，${buyer}以 ${price} 向${seller}订购${asset}的${right}。`,
        `${buyer} ordered ${right} ${asset} from ${seller} for ${price} on ${day}.`,
      );
}

function grant(records: Records, given: wire.GrantRecord): string {
  const [holder, asset, right] = [
    party(records, given.holder),
    title(records, given.asset),
    word(given.right).toLowerCase(),
  ];
  const [from, until] = [date(given.valid_from_ms), date(given.valid_until_ms)];
  const end = Number(given.revoked_ms)
    ? t(`该授权已于${date(given.revoked_ms)}撤销。`, `It was revoked on ${date(given.revoked_ms)}.`)
    : t('本凭证不证明该授权至今仍可行使。', 'This does not prove that it can still be used.');
  return (
    t(
      `${holder}获得${asset}的${right}，期限为${from}至${until}。`,
      `${holder} was granted the ${right} right to ${asset} from ${from} to ${until}. `,
    ) + end
  );
}

function statement(records: Records, { signer, terms = {}, made_ms, ended_ms }: wire.StatementRecord): string {
  const [who, form, subject, day] = [
    party(records, signer),
    visible(terms.form ?? ''),
    visible(terms.subject ?? ''),
    date(made_ms),
  ];
  return [
    t(
      `${day}，${who}就 ${subject} 作出“${form}”声明。`,
      `${who} made the statement “${form}” about ${subject} on ${day}.`,
    ),
    terms.negative && t('结论为不通过。', 'Its result is negative.'),
    Number(terms.valid_until_ms) &&
      t(`期限至${date(terms.valid_until_ms)}。`, `Its term runs to ${date(terms.valid_until_ms)}.`),
    Number(ended_ms)
      ? t(`该声明已于${date(ended_ms)}终止或被取代。`, `It was ended or replaced on ${date(ended_ms)}.`)
      : t('本凭证不证明该声明至今仍然有效。', 'This does not prove that it is still in force.'),
  ]
    .filter(Boolean)
    .join(t('', ' '));
}

/** A claim about the past proves that height. Only a checkpoint beside it proves its date. */
function asOf(records: Records, { at, height, time_ms }: Fact): string {
  const time = at ? (records.get(timeKey(at)) as string | undefined) : time_ms;
  return time
    ? t(`截至账本序号 ${at || height}（${date(time)}），`, `As of height ${at || height} (${date(time)}), `)
    : t(`截至账本序号 ${at}，`, `As of height ${at}, `);
}

function balance(records: Records, id: string, currency: string, { amount = '0' }: wire.BalanceRecord): string {
  const [who, sum] = [party(records, id), money(amount, currency)];
  return t(`${who}的账户余额为 ${sum}。`, `${who} had a balance of ${sum}.`);
}

function stateSentence(records: Records, fact: Fact): string {
  const [{ key = '', value, kind }, when] = [fact, asOf(records, fact)];
  const [table, id, holder, ...rest] = key.split('/');
  const held = kind.startsWith('held');
  // SECURITY: a misspelt key is always absent, and must not read as a statement about the real holder or asset.
  if (table === 'right' && ASSET_CODE.test(id) && PARTY_ID.test(holder) && rest.length === 0) {
    const [who, asset] = [party(records, holder), title(records, id)];
    return (
      when +
      (held
        ? t(
            `${who}曾获得${asset}的授权。授权是否仍然有效，须另行证明。`,
            `${who} had been granted a right to ${asset}. Whether it was still in force needs further vouchers.`,
          )
        : t(
            `${who}从未获得${asset}的授权。本凭证不涉及所有权。`,
            `${who} had never been granted a right to ${asset}. This says nothing about ownership.`,
          ))
    );
  }
  if (!held)
    return (
      when +
      t(`账本中没有记录 ${JSON.stringify(visible(key))}。`, `the ledger had no record ${JSON.stringify(visible(key))}.`)
    );
  if (table === 'balance' && typeof value === 'object')
    return when + balance(records, id, holder, value as wire.BalanceRecord);
  const order = value as wire.OrderRecord;
  switch (typeof value === 'object' && !holder && table) {
    case 'voucher':
      return trade(records, order, order.settled_ms);
    case 'order':
      if (order.status === 'SETTLED') return trade(records, order, order.settled_ms);
      return (
        trade(records, order) +
        t('', ' ') +
        when +
        t(`订单未成交，状态为“${word(order.status)}”。`, `the order stood as “${word(order.status)}”, not as settled.`)
      );
    case 'grant':
      return grant(records, value as wire.GrantRecord);
    case 'statement':
      return statement(records, value as wire.StatementRecord);
    case 'asset': {
      const { owners = [], status } = value as wire.AssetRecord;
      const names = owners.map(({ organisation }) => party(records, organisation)).join(t('、', ' and '));
      return (
        when +
        t(
          `${title(records, id)}登记在${names}名下，登记状态为“${word(status)}”。`,
          `${title(records, id)} was registered to ${names}, with the status “${word(status)}”.`,
        )
      );
    }
    default:
      return when + t(`账本存有记录 ${visible(key)}。`, `the ledger held the record ${visible(key)}.`);
  }
}

function receiptSentence(records: Records, fact: Fact): string {
  const { code, results } = receiptOf(fact);
  const day = date(fact.time_ms);
  const done = code === 'OK' ? results.filter((result) => result.code === 'OK').length : 0;
  if (done === 0)
    return t(
      `${day}，账本拒绝了这次提交，其中的操作均未生效。`,
      `The ledger refused this transaction on ${day}, and none of it took effect.`,
    );
  if (results.length > 1)
    return t(
      `${day}，这次提交的 ${results.length} 项操作中有 ${done} 项生效。`,
      `On ${day}, ${done} of the ${results.length} operations of this transaction took effect.`,
    );
  const { rule = '', subject, facts = [] } = results[0];
  const said = Object.fromEntries(facts.map(({ name, value }) => [name, value]));
  if (rule === 'market.trade_ownership') {
    const [buyer, asset, price] = [
      party(records, said.owner),
      title(records, subject),
      money(said.price, said.currency),
    ];
    return t(
      `${day}，${buyer}以 ${price} 购得${asset}的所有权。`,
      `${buyer} bought the ownership of ${asset} for ${price} on ${day}.`,
    );
  }
  if (rule.startsWith('market.') && said.status === 'SETTLED') {
    const order = records.get(`order/${subject}`);
    return order
      ? trade(records, order, fact.time_ms)
      : t(`订单 ${subject} 已于${day}结算。`, `Order ${subject} was settled on ${day}.`);
  }
  const operation = word(rule.split('.').pop());
  return t(`${day}，账本执行了“${operation}”。`, `The ledger carried out “${operation}” on ${day}.`);
}

/** The decimal places come from the voucher, because the offline page knows no network's currencies. */
const tradeMoney = ({ exponent }: Trade, sum?: wire.Money) => money(sum?.amount ?? 0, sum?.currency, exponent);

/** The particulars of a trade. Names need not be unique, so an id stands beside each. */
export function tradeRows(proven: Trade): { label: string; name?: string; id?: string }[] {
  const side = (label: string, one?: TradeParty) => ({ label, name: text(one?.name), id: one?.id });
  return [
    side(t('买方', 'Buyer'), proven.buyer),
    side(t('卖方', 'Seller'), proven.seller),
    { label: t('数据', 'Data'), name: text(proven.title), id: proven.asset },
    { label: t('价款', 'Price'), name: proven.price && tradeMoney(proven, proven.price) },
    ...proven.payments.map(({ payee, money: sum }) =>
      side(t(`收款 ${tradeMoney(proven, sum)}`, `${tradeMoney(proven, sum)} went to`), payee),
    ),
    { label: t('时间', 'Time'), name: `${dateTime(proven.time_ms)} (${zone.value})` },
    { label: t('交易编号', 'Trade number'), id: proven.id },
    { label: t('授权编号', 'Licence number'), id: proven.grant },
  ].filter((row: { name?: string; id?: string }) => row.name || row.id);
}

export function tradeSentence(records: Records, proven: Trade): string {
  const [asset, day] = [title(records, proven.asset), date(proven.time_ms)];
  if (!proven.buyer) {
    const [payee, sum] = [party(records, proven.payments[0].payee.id), tradeMoney(proven, proven.payments[0].money)];
    const source = proven.kind === 'sale' ? t('所有权转让', 'the sale') : t('付费使用', 'a paid use');
    return t(
      `${day}，${payee}从${asset}的${source}中获得 ${sum}。`,
      `${payee} received ${sum} from ${source} of ${asset} on ${day}.`,
    );
  }
  const [buyer, seller] = [party(records, proven.buyer.id), party(records, proven.seller?.id)];
  const price = tradeMoney(proven, proven.price);
  if (!proven.price)
    return t(
      `${day}，${buyer}从${seller}免费获得${asset}的使用许可。`,
      `${buyer} got a free licence for ${asset} from ${seller} on ${day}.`,
    );
  if (proven.kind === 'paid-use')
    return t(
      `${day}，${buyer}依据${seller}的授权使用${asset}，支付 ${price}。`,
      `${buyer} paid ${price} to use ${asset} under a grant from ${seller} on ${day}.`,
    );
  const right = proven.kind === 'sale' ? t('所有权', 'the ownership of') : t('使用许可', 'a licence for');
  return (
    t(
      `${day}，${buyer}以 ${price} 向${seller}购得${asset}的${right}。`,
      `${buyer} bought ${right} ${asset} from ${seller} for ${price} on ${day}.`,
    ) + (proven.deposit ? depositText() : '')
  );
}

/** What a reader might wrongly conclude from the voucher of a trade or a receipt. Other sentences say it themselves. */
export function limits(proof: { fact: Fact }): string {
  if (proof.fact.kind === 'receipt')
    return t(
      '本凭证不反映此后的变化，如退款或撤销。',
      'This does not show what happened later, such as a refund or a revocation.',
    );
  if (!proof.fact.value || !/^(order|voucher|trades)\//.test(proof.fact.key ?? '')) return '';
  const edition = t(
    '本凭证不证明该许可包含所附版次。',
    ' Nor does it prove that the licence includes the enclosed edition.',
  );
  return (
    t(
      '本凭证不证明该权利至今有效，也不证明此后没有退款。',
      'This does not prove that the right still holds, or that nothing was refunded.',
    ) + ('edition' in proof ? edition : '')
  );
}

export function sentence(records: Records, fact: Fact): string {
  if (fact.kind === 'checkpoint')
    return t(
      `账本序号 ${fact.height} 的区块已最终确认，可作为信任锚点。`,
      `Block ${fact.height} is final, and can serve as an anchor for other vouchers.`,
    );
  return fact.kind === 'receipt' ? receiptSentence(records, fact) : stateSentence(records, fact);
}
