// One phrase for many deeds: those of a kind are counted, and their money is added up.
import type { decoded } from '@sanquan/client';
import { lineKindName } from '../../custody';
import { count, money } from '../../format';
import { t, word } from '../../language';
import { rowTitle } from '../../rules';
import { OPEN_DEEDS_MAX, type Deed } from './deed';
import { listed } from './marks';
import { isPaid, levelText, reviewText } from './phrases';

/** Operations with the same phrase are of one kind, so the phrase names every choice that sets decisions apart. */
function counted(operation: decoded.Operation, n: string): string {
  const { review_grading, record_review, change_listing, change_asset_status, cast_vote, make_statement } = operation;
  if (operation.register_asset) return t(`登记 ${n} 项数据资产`, `register ${n} data assets`);
  if (operation.certify_asset) return t(`为 ${n} 项资产确权发证`, `certify ${n} assets`);
  if (operation.place_order) return t(`下 ${n} 笔订单`, `place ${n} orders`);
  if (operation.deliver) return t(`确认 ${n} 笔订单已交付`, `state that ${n} orders were delivered`);
  if (operation.accept_delivery) return t(`验收 ${n} 笔订单`, `accept ${n} deliveries`);
  if (operation.settle_order) return t(`结算 ${n} 笔订单`, `settle ${n} orders`);
  if (operation.cancel_order) return t(`取消 ${n} 笔订单并退款`, `cancel and refund ${n} orders`);
  if (operation.issue_money) return t(`办理 ${n} 笔入账`, `credit ${n} deposits`);
  if (operation.redeem_money) return t(`办理 ${n} 笔出金`, `make ${n} pay-outs`);
  if (operation.book_line) {
    const kind = lineKindName(operation.book_line.meaning?.kind);
    return t(`将 ${n} 笔流水记为“${kind}”`, `book ${n} lines as “${kind}”`);
  }
  if (operation.close_bank_day) return t(`签署 ${n} 日的对账结果`, `sign the results of ${n} days`);
  if (operation.trade_ownership) return t(`办理 ${n} 笔所有权转让`, `conclude ${n} sales of ownership`);
  if (operation.refund_order) return t(`办理 ${n} 笔退款`, `make ${n} refunds`);
  if (operation.change_edition?.change === 'APPROVE_EDITION') return t(`批准 ${n} 个版次`, `approve ${n} editions`);
  if (operation.change_edition?.change === 'STOP_EDITION') return t(`叫停 ${n} 个版次`, `stop ${n} editions`);
  if (operation.host_asset)
    return t(`委托托管 ${n} 项资产，托管方可读取其文件`, `let a host read and deliver the files of ${n} assets`);
  if (operation.record_invoice?.credit_note) return t(`登记 ${n} 张红字发票`, `record ${n} credit notes`);
  if (operation.record_invoice) return t(`登记 ${n} 张发票`, `record ${n} invoices`);
  if (operation.sign_draft) return t(`同意 ${n} 份草案`, `agree to ${n} drafts`);
  if (review_grading) {
    const level = levelText(review_grading.level);
    return t(`将 ${n} 项资产核定为${level}`, `grade ${n} assets as ${level}`);
  }
  if (record_review) {
    const [review, { passed }] = [reviewText(record_review.kind), record_review];
    return t(
      `认定 ${n} 项资产${passed ? '' : '未'}通过${review}`,
      `find that ${n} assets ${passed ? 'pass' : 'fail'} the ${review}`,
    );
  }
  if (change_listing?.change === 'APPROVE') return t(`审核通过 ${n} 项挂牌`, `approve ${n} listings`);
  if (change_listing?.change === 'DELIST') return t(`驳回或撤下 ${n} 项挂牌`, `refuse or withdraw ${n} listings`);
  if (change_asset_status?.change === 'REFUSE') return t(`对 ${n} 项资产不予登记`, `refuse to register ${n} assets`);
  if (cast_vote)
    return cast_vote.approve
      ? t(`赞成 ${n} 项提案`, `vote for ${n} proposals`)
      : t(`反对 ${n} 项提案`, `vote against ${n} proposals`);
  if (make_statement) {
    const [form, { negative }] = [rowTitle('form', make_statement.form), make_statement];
    return t(
      `出具 ${n} 份${negative ? '结论为不通过的' : ''}“${form}”`,
      `sign ${n} ${negative ? 'negative ' : ''}statements “${form}”`,
    );
  }
  const [name, fields] = Object.entries(operation)[0];
  const kind = word(name) + ('change' in fields ? ` · ${word(fields.change)}` : '');
  return t(`办理 ${n} 项“${kind}”`, `carry out ${n} operations “${kind}”`);
}

function totalText(deeds: Deed[]): string {
  const totals = new Map<string, bigint>();
  for (const { currency, amount } of deeds.map((deed) => deed.money).filter(isPaid))
    totals.set(currency, (totals.get(currency) ?? 0n) + BigInt(amount));
  const sums = listed([...totals].map(([currency, amount]) => money(amount, currency)));
  return sums && t(`（合计 ${sums}）`, ` (${sums} in all)`);
}

/** `deeds` has one entry for each operation. */
function kindsOf(operations: decoded.Operation[], deeds: Deed[]) {
  const hasLead = deeds.length <= OPEN_DEEDS_MAX && deeds.some(({ isAside }) => !isAside);
  const kinds = new Map<string, { operation: decoded.Operation; alike: Deed[] }>();
  operations.forEach((operation, index) => {
    if (hasLead && deeds[index].isAside) return;
    const kind = counted(operation, '');
    if (!kinds.has(kind)) kinds.set(kind, { operation, alike: [] });
    kinds.get(kind)!.alike.push(deeds[index]);
  });
  return [...kinds.values()];
}

/** The deeds for the list below the sum. A long list is folded away, and names every deed. */
export function belowSum(operations: decoded.Operation[], deeds: Deed[]): Deed[] {
  if (deeds.length > OPEN_DEEDS_MAX) return deeds;
  const said = kindsOf(operations, deeds).flatMap(({ alike }) => (alike.length === 1 ? alike : []));
  return deeds.map((deed) => ({ ...deed, isSaid: said.includes(deed) }));
}

export function summed(operations: decoded.Operation[], deeds: Deed[]): string {
  const phrases = kindsOf(operations, deeds).map(({ operation, alike }) =>
    alike.length === 1 ? alike[0].does : counted(operation, count(alike.length)) + totalText(alike),
  );
  const last = phrases.pop() ?? '';
  return phrases.length ? phrases.join(t('，', ', ')) + t('，并', ', and ') + last : last;
}
