// A seller agrees with a complaint. The node says what that pays.
import { money, partyName, t } from '../../frame';
import { action, reasonField, type Answers, type Field } from '../forms/form';
import { loadCase } from './dispute';

const ownersField = (): Field => ({
  name: 'owners',
  label: t('其他所有权人的分成', 'The other owners’ parts'),
  choices: [
    { value: 'pay', label: t('由本方支付，立即退款', 'Pay them myself, and refund now') },
    { value: 'ask', label: t('请其签署放弃，签齐后退款', 'Ask them to give up their parts first') },
  ],
  initial: 'pay',
});

export const concede = (order: string) =>
  action(t('认可投诉并退款', 'Agree and refund'), async () => {
    const { refund, kept = [] } = (await loadCase(order)).hearing?.concession ?? {};
    const asks = ({ owners }: Answers) => owners === 'ask';
    const cost = ({ organisation, money: part }: (typeof kept)[number]): [string, string] => [
      t(`贵方付给${partyName(organisation)}`, `You pay ${partyName(organisation)}`),
      money(part),
    ];
    return {
      fields: [...(kept.length ? [ownersField()] : []), reasonField()],
      preview: (answers): [string, string][] => [
        [t('从托管中退还买方', 'The buyer gets back from escrow'), money(refund)],
        ...(asks(answers) ? [] : kept.map(cost)),
      ],
      signers: (answers) => (asks(answers) ? kept.map(({ organisation }) => organisation) : []),
      operations: ({ reason }) => [{ resolve_complaint: { order, reason, refund: true } }],
    };
  });
