// Turns an entry of an asset's history into a sentence.
import type { api, wire } from '@sanquan/client';
import { type Money, type Text, callCount, date, money, planName, t, text, visible, word } from '../../../frame';

// {name} is a field of the operation. A [part] is left out when the reader may not see its fields.
// A key with a second word applies when the operation has that verdict or change.
const SENTENCES: Record<string, [string, string]> = {
  register_asset: ['登记了该资产', 'registered the asset'],
  aggregate_assets: ['汇集数据，形成了新产品[“{title}”]', 'combined data into a new product[, “{title}”]'],
  amend_asset: ['变更了登记信息', 'amended the registration'],
  revise_dataset: ['修订了目录信息', 'revised the catalogue entry'],
  separate_asset: ['更正了所有权人[，改为{owner}]', 'corrected the owner[ to {owner}]'],
  review_grading: ['审核了数据分级[，定为{level}]', 'graded the data[ as {level}]'],
  certify_asset: ['颁发了确权证书', 'certified the asset'],
  object_to_asset: ['提出了异议', 'raised an objection'],
  resolve_objection: ['对异议作出了裁定', 'ruled on an objection'],
  'resolve_objection true': ['裁定{objector}的异议成立', 'upheld the objection of {objector}'],
  'resolve_objection false': ['驳回了{objector}的异议', 'dismissed the objection of {objector}'],
  appeal_objection: ['提出了申诉', 'lodged an appeal'],
  change_asset_status: ['变更了资产状态', 'changed the state of the asset'],
  'change_asset_status SUSPEND': ['暂停了该资产', 'suspended the asset'],
  'change_asset_status RESUME': ['恢复了该资产', 'restored the asset'],
  'change_asset_status CANCEL': ['注销了该资产', 'cancelled the asset'],
  'change_asset_status REFUSE': ['驳回了登记', 'refused the registration'],
  grant_right: [
    '作出授权[：{holder}取得{right}，有效期至 {valid_until_ms}]',
    'granted a right[ of {right} to {holder} until {valid_until_ms}]',
  ],
  revoke_right: ['撤销了一项授权', 'revoked a grant'],
  record_use: ['使用了数据[，支付 {paid}]', 'used the data[ and paid {paid}]'],
  license_asset: ['开始经营该资产', 'began to operate the asset'],
  process_asset: ['加工了数据', 'processed the data'],
  'process_asset CORRECTS': ['更正了文件[：“{note}”]', 'corrected the file[: “{note}”]'],
  declare_stage_not_needed: ['声明跳过一个阶段', 'declared a stage unnecessary'],
  'declare_stage_not_needed AGGREGATED': ['声明数据无需汇集', 'declared that the data needs no aggregation'],
  'declare_stage_not_needed PROCESSED': ['声明数据无需加工', 'declared that the data needs no processing'],
  record_review: ['出具了审查结论', 'reviewed the asset'],
  'record_review true': ['完成{kind}，结论为通过', 'reviewed the asset ({kind}) and passed it'],
  'record_review false': ['完成{kind}，结论为不通过', 'reviewed the asset ({kind}) and failed it'],
  create_listing: ['申请挂牌[，价格为 {price}]', 'offered a licence[ for {price}]'],
  'create_listing CALLS': ['申请挂牌按次调用[，许可价格为 {price}]', 'offered calls[, with a licence for {price}]'],
  'create_listing PLAN': ['申请挂牌套餐“{name}”[，价格为 {price}]', 'offered the plan “{name}”[ for {price}]'],
  'create_listing REPLACES': [
    '申请变更挂牌条件[，新价格为 {price}]',
    'asked to change the terms of a listing[, to a price of {price}]',
  ],
  change_listing: ['变更了挂牌状态', 'changed a listing'],
  'change_listing APPROVE': ['批准了挂牌', 'approved a listing'],
  'change_listing PAUSE': ['暂停了挂牌', 'paused a listing'],
  'change_listing UNPAUSE': ['恢复了挂牌', 'resumed a listing'],
  'change_listing DELIST': ['办理了摘牌', 'withdrew a listing'],
  'change_listing REVOKE_LISTING': ['撤销了挂牌', 'revoked a listing'],
  negotiate: ['参与了价格协商[，报价 {price}]', 'negotiated[ and proposed {price}]'],
  'negotiate ACCEPT': ['接受了报价', 'accepted the price'],
  'negotiate AGREE': ['同意了协议', 'agreed to the terms'],
  'negotiate VERIFY': ['核验了协议', 'confirmed the agreement'],
  'negotiate CONCLUDE': ['订立了协议', 'concluded the agreement'],
  'negotiate TERMINATE': ['终止了协商', 'ended the negotiation'],
  place_order: ['下单购买使用许可[，金额为 {price}]', 'ordered a licence[ for {price}]'],
  'place_order RENEWS': ['续订了使用许可[，金额为 {price}]', 'ordered a renewal[ for {price}]'],
  make_private_offer: ['发出了专属报价[：向{buyer}报价 {price}]', 'made a private offer[ to {buyer} of {price}]'],
  refund_order: ['向买方退款[ {money}]', 'gave a buyer a refund[ of {money}]'],
  record_collection: ['采集了一批数据', 'collected a batch of data'],
  'record_collection EDITION': [
    '发布了新一版[（{date}）][：“{note}”]',
    'published an edition[ for {date}][: “{note}”]',
  ],
  'record_collection CORRECTS': ['更正了第 {replaces} 版[：“{note}”]', 'corrected edition {replaces}[: “{note}”]'],
  change_edition: ['变更了版次状态', 'changed the state of an edition'],
  'change_edition APPROVE_EDITION': ['批准了第 {edition} 版', 'approved edition {edition}'],
  'change_edition STOP_EDITION': ['叫停了第 {edition} 版', 'stopped edition {edition}'],
  'change_edition WITHDRAW_EDITION': ['撤回了第 {edition} 版', 'withdrew edition {edition} from sale'],
  'change_edition APPEAL_EDITION': [
    '就第 {edition} 版被叫停提出了申诉',
    'appealed against the stop on edition {edition}',
  ],
  change_series: ['变更了版次的发布方式', 'changed how editions are published'],
  'change_series REVIEW_EACH_EDITION': ['要求逐版审查', 'demanded to see each edition'],
  'change_series REVIEW_NO_EDITION': ['不再要求逐版审查', 'no longer demands to see each edition'],
  'change_series ALLOW_PUBLISHER': ['允许{publisher}发布版次', 'let {publisher} publish editions'],
  'change_series FORBID_PUBLISHER': ['不再允许{publisher}发布版次', 'no longer lets {publisher} publish editions'],
  report_delivery: ['报告了交付状况', 'reported on its deliveries'],
  'report_delivery true': ['报告目前无法交付[第 {edition} 版]', 'reported that it cannot deliver[ edition {edition}]'],
  'report_delivery false': ['报告已恢复交付', 'reported that it can deliver again'],
  deliver: ['交付了数据', 'delivered the data'],
  confirm_copy: ['确认收到加密副本', 'confirmed its sealed copy'],
  release_key: ['公布了加密副本的密钥', 'released the key of a sealed copy'],
  prove_bad_chunk: ['证明交付内容不符，并获得退款', 'proved that a delivery was wrong, and was refunded'],
  open_meter: [
    '开立了计量账户[，至多 {calls}][，预存 {deposit}]',
    'opened a meter[ for up to {calls}][, with a deposit of {deposit}]',
  ],
  claim_meter: [
    '结算了调用[：本次 {claimed}][，{buyer}支付 {price}][（累计 {calls}）]',
    'claimed calls[: {claimed} this time][, for which {buyer} paid {price}][ ({calls} in all)]',
  ],
  close_meter: ['终止了计量账户', 'ended a meter'],
  'close_meter true': [
    '关闭了计量账户，未用部分退还买方',
    'closed a meter, and what was not used went back to the buyer',
  ],
  accept_delivery: ['完成了验收', 'accepted the delivery'],
  complain: ['对交付提出了投诉', 'complained about a delivery'],
  resolve_complaint: ['处理了投诉', 'ruled on a complaint'],
  'resolve_complaint true': ['认定投诉成立，应予退款', 'found that a complaint deserves a refund'],
  'resolve_complaint false': ['驳回了投诉', 'dismissed a complaint'],
  withdraw_complaint: ['撤回了投诉', 'withdrew its complaint'],
  refer_complaint: ['将投诉提请监管方处理', 'took a complaint to a supervisor'],
  settle_deposit: ['结算了预付款', 'settled a deposit'],
  order_ownership: [
    '订立了含交付的所有权转让[：{seller}以 {price} 转让给{buyer}]',
    'agreed a sale of the asset with its delivery[, from {seller} to {buyer} for {price}]',
  ],
  'settle_order SALE': [
    '结算了订单[：{buyer}支付 {price}，取得所有权]',
    'settled an order[: {buyer} paid {price} for the ownership]',
  ],
  cancel_order: ['取消了订单', 'cancelled an order'],
  settle_order: [
    '结算了订单[：{buyer}支付 {price}，取得使用许可]',
    'settled an order[: {buyer} paid {price} for a licence]',
  ],
  record_application: ['记录了使用成效[“{title}”]', 'recorded an application of the data[, “{title}”]'],
  issue_voucher: ['出具了交易凭证', 'issued a trade voucher'],
  trade_ownership: [
    '办理了所有权转让[：{seller}以 {price} 转让给{buyer}]',
    'recorded a sale of the asset[ from {seller} to {buyer} for {price}]',
  ],
  transfer_shares: ['转让了部分份额', 'transferred shares'],
  host_asset: ['委托了代存[，由{host}保管并交付文件]', 'chose a host[, {host},] to deliver the files'],
  end_hosting: ['结束了代存', 'ended the hosting of the files'],
  set_channel: ['设定了流通渠道', 'set the asset’s channel'],
  propose_agreement: ['发出了协议要约', 'proposed an agreement'],
  sign_agreement: ['签署了协议', 'signed an agreement'],
  change_agreement: ['变更了协议状态', 'changed the state of an agreement'],
  share_revenue: ['支付了收益分成', 'paid a share of revenue'],
  make_counter_entry: ['办理了冲正', 'returned a payment'],
  make_statement: ['作出声明', 'made a statement'],
  end_statement: ['终止了一份声明', 'ended a statement'],
  freeze: ['实施了冻结', 'imposed a freeze'],
  ratify_freeze: ['同意追认冻结', 'voted to ratify the freeze'],
  lift_freeze: ['提交了解除冻结的决定', 'decided to lift the freeze'],
  appeal_stop: ['对停止措施提出了申诉', 'appealed against a stop'],
  decide_stop: ['对停止措施作出了裁定', 'decided on a stop'],
  'decide_stop true': ['裁定维持停止措施[，至 {until_ms}]', 'upheld a stop[ until {until_ms}]'],
  'decide_stop false': ['裁定解除停止措施', 'ended a stop'],
  submit_draft: ['提交了待签文件', 'submitted a draft for signature'],
  sign_draft: ['签署了待签文件', 'signed a draft'],
};
const PARTIES = ['holder', 'buyer', 'seller', 'objector', 'owner', 'publisher', 'host'];

/** Plain text, a user's text, or an organisation that the page shows by name. */
export type Part = string | { written: string } | { party: string };

function partOf(name: string, value: unknown): Part | undefined {
  if (!value || (name === 'until_ms' && value === '0')) return undefined;
  if (name === 'title') return { written: text(value as Text) };
  if (typeof value === 'number') return String(value);
  if (typeof value !== 'string') return (value as Money).currency ? money(value as Money) : undefined;
  if (name === 'name') return { written: planName({ name: value }) };
  if (name === 'note' || name === 'date') return { written: visible(value) };
  if (name === 'calls' || name === 'claimed') return callCount(value);
  if (PARTIES.includes(name)) return { party: value };
  return name.endsWith('_ms') ? date(value) : word(value).toLowerCase();
}

// Only the template is parsed, so brackets in a user's text mean nothing.
function fill(template: string, fields: Record<string, unknown>): Part[] {
  return template.split(/[[\]]/).flatMap((clause) => {
    const parts = clause.split(/[{}]/).map((piece, index) => (index % 2 ? partOf(piece, fields[piece]) : piece));
    return parts.every((part) => part !== undefined) ? parts : [];
  });
}

export function isDone(entry: api.HistoryEntry): boolean {
  return entry.done ?? entry.code === 'OK';
}

/** What sets an edition, a plan or a renewal apart from the plain operation. */
function variantOf(kind: string, terms: Record<string, unknown>): string | undefined {
  const { plan, edition } = terms as { plan?: wire.Plan; edition?: wire.EditionNote };
  if (kind === 'create_listing')
    return plan?.replaces ? 'REPLACES' : terms.calls ? 'CALLS' : plan?.name ? 'PLAN' : undefined;
  if (kind === 'place_order') return terms.renews ? 'RENEWS' : undefined;
  if (kind === 'process_asset') return edition && 'CORRECTS';
  if (kind === 'record_collection') return edition && (edition.replaces ? 'CORRECTS' : 'EDITION');
}

/** `trade` supplies the buyer and price of a settlement, whose operation names only the order. */
export function sentenceOf(entry: api.HistoryEntry, trade?: api.Trade): Part[] {
  const actor = entry.sender ? { party: entry.sender } : t('某机构', 'An organisation');
  const name = word(entry.kind);
  if (!isDone(entry)) return [actor, t(`提交的“${name}”未生效。`, ` attempted “${name}”, which did not take effect.`)];
  const terms = termsOf(entry);
  const output = terms.output as { dataset?: { title?: Text } } | undefined;
  const fields = {
    buyer: trade?.buyer,
    price: trade?.price,
    claimed: trade?.calls,
    title: output?.dataset?.title,
    ...((terms.plan ?? (terms.edition instanceof Object ? terms.edition : {})) as object),
    ...terms,
  };
  const verdict = (terms.change ??
    variantOf(entry.kind, terms) ??
    (trade?.kind === 'sale' ? 'SALE' : undefined) ??
    terms.message ??
    terms.stage ??
    terms.passed ??
    terms.upheld ??
    terms.uphold ??
    terms.refund ??
    terms.all_claimed ??
    terms.failing ??
    false) as string | boolean;
  const exact = entry.details || verdict ? SENTENCES[`${entry.kind} ${String(verdict)}`] : undefined;
  const [zh, en] = exact ?? SENTENCES[entry.kind] ?? [`执行了“${name}”`, `carried out “${name}”`];
  return [actor, ...fill(t(`${zh}[。]`, ` ${en}[.]`), fields)];
}

/** The fields of the entry's operation, if the reader may see them. */
export function termsOf({ details, kind }: api.HistoryEntry): Record<string, unknown> {
  return details?.[kind as keyof api.Operation] ?? {};
}
