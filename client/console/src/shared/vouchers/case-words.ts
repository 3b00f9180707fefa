// A case file in words, for its page and for the verifier. It uses only what the file holds.
import { reasonText } from '../../frame/case-reason';
import { dateTime, money, zone } from '../../frame/format';
import { t, text, visible } from '../../frame/language';
import { type CaseAnswer, type CaseContent, caseRows } from './case-file';

export interface Step {
  time: string;
  signer: string;
  addressees?: string[];
  reason: string;
}
type Found = Record<'id' | 'status' | 'status_zh' | 'sentence' | 'sentence_zh', string> & { rows?: string[] };

const nameIn = ({ names }: CaseAnswer, id = '') => text(names[id]) || id;

const FIGURES = ['paid', 'returned', 'held', 'net'] as const;
type Figures = Partial<Record<(typeof FIGURES)[number] | 'currency', string>>;
type CaseDeal = Figures & { time: string } & Partial<
    Record<'asset' | 'title' | 'title_zh' | 'seller' | 'buyer', string>
  >;

const figuresOf = ({ currencies }: CaseAnswer, row: Figures) =>
  FIGURES.map((name) => {
    const amount = row[name];
    if (!row.currency) return '';
    return amount ? money(amount, row.currency, currencies[row.currency]) : t('（不可见）', '(hidden)');
  });

export const caseTotals = (answer: CaseAnswer) =>
  caseRows<Figures>(answer, 'totals').map((row) => {
    const [paid, returned, held, net] = figuresOf(answer, row);
    return t(
      `涉案交易中，买方共支付 ${paid}，已退回 ${returned}，托管中 ${held}，收款方净得 ${net}。`,
      `In these deals, buyers paid ${paid} and got ${returned} back. Escrow holds ${held}, and the payees keep ${net}.`,
    );
  });

export const dealHeadings = () => [
  t('时间', 'Time'),
  t('名称', 'Title'),
  t('卖方', 'Seller'),
  t('买方', 'Buyer'),
  t('买方已付', 'Paid'),
  t('退回买方', 'Returned'),
  t('托管中', 'Held'),
  t('净额', 'Net'),
];

/** The deals, and then a total for each currency. */
export const dealLines = (answer: CaseAnswer) =>
  [
    ...caseRows<CaseDeal>(answer, 'deals').map((deal) => {
      const title = deal.title ?? deal.asset ?? '';
      return [
        dateTime(deal.time),
        t(deal.title_zh ?? title, title),
        nameIn(answer, deal.seller),
        nameIn(answer, deal.buyer),
        ...figuresOf(answer, deal),
      ];
    }),
    ...caseRows<Figures>(answer, 'totals').map((row) => [t('合计', 'Total'), '', '', '', ...figuresOf(answer, row)]),
  ].map((line) => line.map(visible));

export function caseAccount(answer: CaseAnswer): string[] {
  const [{ id, status, status_zh, sentence, sentence_zh, rows = [] }] = caseRows<Found>(answer, 'cases');
  const lines = [t(`案件 ${id}（${status_zh}）：${sentence_zh}`, `Case ${id} (${status}): ${sentence}`)];
  const shown = caseRows(answer).length;
  lines.push(...caseTotals(answer));
  if (shown && !answer.tables.some(({ name }) => name === 'totals'))
    lines.push(t('以下内容未计入这些交易的退款。', 'Refunds of these trades are not included.'));
  if (shown < rows.length)
    lines.push(
      t(
        `共 ${rows.length} 条流水，以下仅为最近 ${shown} 条。`,
        `Only the newest ${shown} of its ${rows.length} rows follow.`,
      ),
    );
  for (const table of ['opening', 'steps']) {
    for (const { time, signer, addressees, reason: value } of caseRows<Step>(answer, table)) {
      const reason = reasonText(value);
      const who = `${dateTime(time)}  ${nameIn(answer, signer)}`;
      const to = addressees?.map((one) => nameIn(answer, one)).join(t('、', ', '));
      if (table === 'opening') lines.push(t(`${who}立案：${reason}`, `${who} opened it: ${reason}`));
      else if (to) lines.push(t(`${who}移交给${to}：${reason}`, `${who} handed it to ${to}: ${reason}`));
      else lines.push(t(`${who}结案：${reason}`, `${who} closed it: ${reason}`));
    }
  }
  return lines.map(visible);
}

export const citedHeadings = () => [
  t('流水号', 'Row'),
  t(`时间（${zone.value}）`, `Time (${zone.value})`),
  t('类型', 'Kind'),
  t('资产', 'Asset'),
  t('当事方', 'Parties'),
  t('金额', 'Amount'),
  t('证明', 'Proof'),
];

export const citedLines = ({ answer, isTrade }: CaseContent) =>
  caseRows(answer).map((row, index) =>
    [
      row.id,
      dateTime(row.time),
      t(row.kind_zh ?? row.kind, row.kind),
      row.asset ?? '',
      (row.seller && row.buyer ? [row.seller, row.buyer] : [row.sender]).map((id) => nameIn(answer, id)).join(' → '),
      row.amount && row.currency ? money(row.amount, row.currency, answer.currencies[row.currency]) : '',
      isTrade[index] ? t('交易凭证', 'trade') : t('回执', 'receipt'),
    ].map(visible),
  );

export const caseLimits = () =>
  t(
    '回执证明流水所属的提交、时间，以及标为成功的操作确已成功。交易凭证另证明资产、买卖双方编号和价格。退款、合计等其余内容及流水的取舍，均为签署方的陈述。',
    'A receipt proves a row’s transaction and time, and that an accepted operation was accepted. A trade’s voucher also proves its asset, the ids of seller and buyer, and its price. All else is the signer’s word, including the refunds, the totals and the choice of rows.',
  );
