// One phrase for many deeds: those of a kind are counted, and their money is added up.
import type { decoded } from '@sanquan/client';
import { lineKindName } from '../../custody';
import { count, money, percent } from '../../format';
import { t, word } from '../../language';
import { rowTitle } from '../../rules';
import { OPEN_DEEDS_MAX, type Deed, type Operations } from './deed';
import { listed } from './marks';
import { isPaid, levelText, reviewText } from './phrases';

type Words<Line> = Line extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Line;
/** Their names say enough. A new operation fails the type check until it stands here or has a phrase. */
type CountedByName = Words<
  | 'register_organisation claim_organisation add_key revoke_key grant_role revoke_role set_threshold'
  | 'confirm_organisation approve_pilot_sector submit_proposal open_tender submit_bid reveal_bid award_tender'
  | 'cancel_tender grant_mandate revoke_mandate freeze lift_freeze ratify_freeze add_node_key revoke_node_key'
  | 'replace_vote_key report_readiness change_node_address restart_ledger submit_draft cancel_draft object_to_asset'
  | 'resolve_objection appeal_objection amend_asset grant_right revoke_right record_use license_asset'
  | 'aggregate_assets process_asset declare_stage_not_needed create_listing negotiate complain resolve_complaint'
  | 'record_collection record_application issue_voucher order_ownership propose_agreement sign_agreement'
  | 'change_agreement share_revenue make_counter_entry transfer_shares end_statement appeal_stop'
  | 'decide_stop revise_dataset separate_asset add_delivery_key publish_service offer_hosting end_hosting'
  | 'add_team_key change_team_key confirm_copy release_key prove_bad_chunk withdraw_complaint refer_complaint'
  | 'settle_deposit change_series report_delivery make_private_offer open_meter claim_meter close_meter open_custody'
  | 'resolve_line register_account request_payout file_payouts end_payout correct_credit set_vat void_invoice'
  | 'settle_debt keep_commitments rename_organisation'
>;
type Phrase<Fields> = (n: string, fields: Fields) => string | false;

/** Operations with the same phrase are of one kind, so the phrase names every choice that sets decisions apart. */
const PHRASES: { [Name in Exclude<keyof Operations, CountedByName>]: Phrase<Operations[Name]> } = {
  register_asset: (n) => t(`登记 ${n} 项数据资产`, `register ${n} data assets`),
  certify_asset: (n) => t(`为 ${n} 项资产确权发证`, `certify ${n} assets`),
  place_order: (n) => t(`下 ${n} 笔订单`, `place ${n} orders`),
  deliver: (n) => t(`确认 ${n} 笔订单已交付`, `state that ${n} orders were delivered`),
  accept_delivery: (n) => t(`验收 ${n} 笔订单`, `accept ${n} deliveries`),
  settle_order: (n) => t(`结算 ${n} 笔订单`, `settle ${n} orders`),
  cancel_order: (n) => t(`取消 ${n} 笔订单并退款`, `cancel and refund ${n} orders`),
  issue_money: (n) => t(`办理 ${n} 笔入账`, `credit ${n} deposits`),
  redeem_money: (n) => t(`办理 ${n} 笔出金`, `make ${n} pay-outs`),
  close_bank_day: (n) => t(`签署 ${n} 日的对账结果`, `sign the results of ${n} days`),
  trade_ownership: (n) => t(`办理 ${n} 笔所有权转让`, `conclude ${n} sales of ownership`),
  refund_order: (n) => t(`办理 ${n} 笔退款`, `make ${n} refunds`),
  host_asset: (n) =>
    t(`委托代存 ${n} 项资产，代存方可读取其文件`, `let a host read and deliver the files of ${n} assets`),
  set_channel(n, { channel, bodies }) {
    if (channel === 'CHANNEL_OPEN') return t(`将 ${n} 项数据向所有人开放`, `open ${n} datasets to everybody`);
    if (channel !== 'CHANNEL_SHARE') return false;
    return bodies.length
      ? t(`允许 ${n} 项数据在部门间共享`, `allow ${n} datasets to be shared between offices`)
      : t(`允许 ${n} 项数据依申请提供`, `allow ${n} datasets to be provided on application`);
  },
  sign_draft: (n) => t(`同意 ${n} 份草案`, `agree to ${n} drafts`),
  book_line(n, { meaning, amendment }) {
    const kind = lineKindName(meaning?.kind);
    if (amendment) return t(`将 ${n} 笔调账流水记为“${kind}”`, `book ${n} amending lines as “${kind}”`);
    return t(`将 ${n} 笔流水记为“${kind}”`, `book ${n} lines as “${kind}”`);
  },
  change_edition: (n, { change }) =>
    change === 'APPROVE_EDITION'
      ? t(`批准 ${n} 个版次`, `approve ${n} editions`)
      : change === 'STOP_EDITION' && t(`叫停 ${n} 个版次`, `stop ${n} editions`),
  record_invoice: (n, { credit_note }) =>
    credit_note ? t(`登记 ${n} 张红字发票`, `record ${n} credit notes`) : t(`登记 ${n} 张发票`, `record ${n} invoices`),
  review_grading(n, grading) {
    const level = levelText(grading.level);
    return t(`将 ${n} 项资产核定为${level}`, `grade ${n} assets as ${level}`);
  },
  record_review(n, { kind, passed }) {
    const review = reviewText(kind);
    return t(
      `认定 ${n} 项资产${passed ? '' : '未'}通过${review}`,
      `find that ${n} assets ${passed ? 'pass' : 'fail'} the ${review}`,
    );
  },
  change_listing: (n, { change }) =>
    change === 'APPROVE'
      ? t(`审核通过 ${n} 项挂牌`, `approve ${n} listings`)
      : change === 'DELIST' && t(`驳回或撤下 ${n} 项挂牌`, `refuse or withdraw ${n} listings`),
  change_asset_status: (n, { change }) =>
    change === 'REFUSE' && t(`对 ${n} 项资产不予登记`, `refuse to register ${n} assets`),
  cast_vote: (n, { approve }) =>
    approve ? t(`赞成 ${n} 项提案`, `vote for ${n} proposals`) : t(`反对 ${n} 项提案`, `vote against ${n} proposals`),
  make_statement(n, { form: key, negative, values }) {
    const valueOf = (field: string) => values.find(({ name }) => name === field)?.value;
    if (key === 'provision' && valueOf('way') === 'entrusted') {
      const share = percent(Number(valueOf('share')));
      return t(`将 ${n} 项数据授权运营（分成 ${share}）`, `entrust ${n} datasets for a share of ${share}`);
    }
    if (key === 'provision' && valueOf('way') === 'open')
      return t(`将 ${n} 项数据无条件开放`, `provide ${n} datasets to everybody`);
    const form = rowTitle('form', key);
    return t(
      `出具 ${n} 份${negative ? '结论为不通过的' : ''}“${form}”`,
      `sign ${n} ${negative ? 'negative ' : ''}statements “${form}”`,
    );
  },
};

function counted(operation: decoded.Operation, n: string): string {
  const [name, fields] = Object.entries(operation)[0];
  const phrase = (PHRASES[name as keyof typeof PHRASES] as Phrase<unknown> | undefined)?.(n, fields);
  if (phrase) return phrase;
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
