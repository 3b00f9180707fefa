// Each kind of task in words. The node's sentences name ids and flags, because they are written for a terminal.
import { t } from '../../frame';

/** The English name, then the sentence in Chinese and English. The node supplies the Chinese name. */
const WORDS: Record<string, [string, string, string]> = {
  sign: ['To sign', '请审阅并签署这份待签文件，逾期失效。', 'Read and sign this draft, or it lapses.'],
  vote: ['To vote', '请对该提案表决。', 'Vote on this proposal.'],
  ratify: ['To ratify', '请追认该冻结，逾期自动解除。', 'Ratify this freeze, or it ends at the deadline.'],
  confirm: [
    'To confirm',
    '该机构由交易中心录入，请核实其密钥确由其自身掌握。',
    'An exchange entered this organisation. Confirm that it holds its own keys.',
  ],
  reveal: ['Bids to reveal', '请公开贵方报价，否则不能中标。', 'Reveal your bid, or it cannot win.'],
  award: ['To award', '招标已开标，请定标或取消。', 'Bidding is over. Award or cancel the tender.'],
  'close-tender': [
    'Tenders to cancel',
    '该招标已无法定标，请取消。',
    'Cancel this tender, which can no longer be awarded.',
  ],
  approve: [
    'Listings to check',
    '请审核该挂牌，通过后方可下单。',
    'Check this listing. Nobody can order until you approve it.',
  ],
  negotiate: ['Prices to answer', '对方的报价正等待贵方答复。', 'It is your turn to answer this price.'],
  deliver: [
    'To deliver',
    '请交付该订单，逾期买方可取消订单并收回款项。',
    'Deliver this order, or the buyer can cancel it and take the money back.',
  ],
  accept: [
    'To accept',
    '请验收或提出投诉，逾期视为验收并全额付款。',
    'Accept the delivery or complain. If you stay silent, you pay the full price.',
  ],
  'confirm-copy': [
    'Sealed copies to fetch',
    '请下载并确认加密副本，逾期订单可被取消。',
    'Fetch and confirm the sealed copy, or the order can be cancelled.',
  ],
  'release-key': [
    'Keys to release',
    '买方已确认加密副本。请让交付服务保持运行以公布密钥，逾期买方可收回款项。',
    'The buyer has confirmed its copy. Keep your service running to release the key, or the buyer can take the money back.',
  ],
  'check-copy': [
    'Sealed copies to check',
    '请解密并核对文件，逾期视为验收并全额付款。',
    'Open and check the file. If you stay silent, you pay the full price.',
  ],
  'claim-meter': [
    'Calls to claim',
    '计量账户已终止。请让交付服务保持运行以结算调用，逾期买方可取回预存款。',
    'A meter has ended. Keep your service running to claim its calls, or the buyer can take the deposit back.',
  ],
  'close-meter': [
    'Meters to close',
    '该计量账户已不能继续调用，关闭后可取回未用部分。',
    'This meter allows no more calls. Close it to get back what you have not used.',
  ],
  complaint: ['Complaints to decide', '请处理买方的投诉。', 'Decide the buyer’s complaint.'],
  complained: [
    'Complaints against you',
    '买方提出了投诉，裁定前贵方可答辩并提交证据。',
    'The buyer has complained. You can answer and give evidence until there is a ruling.',
  ],
  panel: ['Panels to convene', '请为该争议组成评审组。', 'Convene a panel for this dispute.'],
  opinion: [
    'Opinions to give',
    '贵方是评审组成员，请就应退还的价款发表意见。',
    'You sit on the panel. Say how much of the price the buyer should get back.',
  ],
  ruling: [
    'Rulings',
    '评审组已作出裁定，逾期无人申诉即生效。',
    'The panel has ruled. The ruling becomes final unless somebody appeals.',
  ],
  settle: [
    'To settle',
    '结算后卖方收款、买方取得使用权。',
    'Settling pays the seller and gives the buyer its licence.',
  ],
  refund: ['To refund', '取消该订单后，款项退回买方。', 'Cancel this order to return the buyer’s money.'],
  agree: [
    'Agreements to sign',
    '请核对协议所涉数据并签署，逾期要约失效。',
    'Check the agreement’s data and sign it, or the offer lapses.',
  ],
  breach: ['Breaches to decide', '请裁定该协议的违约主张是否成立。', 'Decide whether this agreement was broken.'],
  accused: [
    'Breaches claimed',
    '对方主张贵方违约，成立后贵方的许可将终止。',
    'The other party claims that you broke the agreement. You may lose your licences.',
  ],
  'agreement-ends': [
    'Agreements ending',
    '协议即将到期，或一方已通知解除。',
    'The agreement is about to expire, or a party has given notice.',
  ],
  objection: ['Objections to decide', '请处理对该资产的异议。', 'Decide the objection to this asset.'],
  objected: [
    'Objections against you',
    '有人对贵方资产提出异议，处理完毕前不能交易。',
    'Somebody objects to your asset. It cannot be traded until an authority decides.',
  ],
  appeal: [
    'Open to appeal',
    '该决定对贵方不利，逾期不申诉即为最终决定。',
    'The decision went against you, and becomes final unless you appeal.',
  ],
  certify: ['To certify', '公示期满，请发证。', 'The public notice has ended. Certify the asset.'],
  grade: [
    'To grade',
    '请复核申报的级别，复核前不能交易。',
    'Check the declared level. The asset cannot be traded until then.',
  ],
  review: [
    'To review',
    '请审查该资产，没有有效的审查结论不能出售。',
    'Review this asset. It cannot be sold without your review in force.',
  ],
  renew: [
    'To renew',
    '请续证，证书过期后不能使用或交易。',
    'Renew the certificate, or nobody can use or trade the asset.',
  ],
  'certificate-ends': [
    'Certificates ending',
    '请向行业主管部门申请续证，证书过期后不能使用或交易。',
    'Ask the sector’s authority to renew the certificate, or nobody can use or trade the asset.',
  ],
  'review-ends': [
    'Reviews ending',
    '审查结论即将到期，如需继续出售请重新送审。',
    'A review ends soon. Ask for a new one to keep selling.',
  ],
  'grant-ends': [
    'Licences ending',
    '授权即将到期，继续使用须重新授权。',
    'The licence ends soon. Further use needs a new one.',
  ],
  'listing-ends': [
    'Listings ending',
    '挂牌即将到期，如需继续出售请重新挂牌。',
    'The listing ends soon. Offer the asset again to keep selling.',
  ],
  'mandate-ends': [
    'Mandates ending',
    '委托即将到期，如需继续代理交易请重新委托。',
    'The mandate ends soon. Your broker needs a new one to keep trading for you.',
  ],
  'franchise-ends': [
    'Franchises ending',
    '特许经营即将到期，续期须重新招标。',
    'The franchise ends soon. A new one needs a tender.',
  ],
  'key-ends': [
    'Keys ending',
    '贵方的一把密钥即将到期，请在到期前登记新密钥。',
    'One of your keys expires soon. Add a new one while you can still sign.',
  ],
  answer: ['To answer', '该事项正等待贵方答复。', 'This waits for your answer.'],
  'stand-in': [
    'To answer for others',
    '该事项逾期未获答复，贵方可代为办理。',
    'This is overdue, so you may now answer it.',
  ],
  unanswered: ['Unanswered', '贵方签署的该事项逾期未获答复。', 'You signed this, and it was not answered in time.'],
  'statement-ends': [
    'Statements ending',
    '该声明即将到期，届时相关业务须重新取得。',
    'This ends soon. Operations that require it will need a new one.',
  ],
  'decide-stop': ['Appeals to decide', '请裁定对该停止措施的申诉。', 'Decide the appeal against this stop.'],
  'judge-answer': [
    'Answers to judge',
    '请确认该答复，逾期视为认可。',
    'Accept or reject the answer. Silence counts as acceptance.',
  ],
  step: ['Steps to a listing', '挂牌前还有步骤需要贵方办理。', 'It is your turn on the way to a listing.'],
};

export interface Kind {
  kind: string;
  kind_zh?: string;
}

export const kindName = ({ kind, kind_zh = '' }: Kind) => t(kind_zh, WORDS[kind]?.[0] ?? kind);

/** Empty for a kind that a newer node has added. */
export const kindSentence = (kind: string) => t(WORDS[kind]?.[1] ?? '', WORDS[kind]?.[2] ?? '');
