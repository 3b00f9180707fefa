// The steps of a sealed order.
import { money } from '../../format';
import { t } from '../../language';
import { hasRules4 } from '../../state';
import type { Wordings } from './deed';
import { isPaid, readOrder } from './phrases';

export const undecidedNote = () =>
  t(
    '密封订单的投诉（包括质量投诉）逾期无人裁定的，向卖方付款',
    'If nobody decides a complaint about a sealed order, even one about quality, the seller is paid',
  ) + (hasRules4() ? t('，但买方已提请监管方处理的除外', ', unless the buyer has taken it to a supervisor') : '');

export const sealedNotes = () => [
  t(
    '采用密封交付：内容不符的，可举证并立即退款',
    'The delivery is sealed: wrong content can be proven, and is refunded at once',
  ),
  undecidedNote(),
];

export const sealedWordings = {
  async confirm_copy({ order }, read) {
    const { title, seller } = await readOrder(order, read);
    return {
      does: t(
        `确认已收到${seller}发来的${title}的完整加密副本`,
        `confirm that the whole sealed copy of ${title} has arrived from ${seller}`,
      ),
      notes: [t('请保管好该副本：证明内容不符只能凭它', 'Keep the copy, because nothing else can prove wrong content')],
    };
  },
  async release_key({ order }, read) {
    const { title, buyer } = await readOrder(order, read);
    return {
      does: t(`公布密钥，供${buyer}解密${title}`, `release the key with which ${buyer} can open ${title}`),
      notes: [t('即使提交被拒绝，节点运营方也能看到密钥', 'Node operators can see the key even if this is refused')],
    };
  },
  async prove_bad_chunk({ order }, read) {
    const { title, seller, price } = await readOrder(order, read);
    const refund = isPaid(price) ? t(`，收回 ${money(price)}`, ` and take ${money(price)} back`) : '';
    return {
      does:
        t(`证明${seller}交付的不是登记的${title}`, `prove that ${seller} did not deliver ${title} as registered`) +
        refund,
      notes: [t('文件中的一块将永久留在账本上', 'One chunk of the file stays on the ledger for ever')],
      money: price,
    };
  },
} satisfies Partial<Wordings>;
