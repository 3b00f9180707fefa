// What a bank can do with one line of its statement: say what it is, send it back, or correct its credit.
import type { decoded, wire } from '@sanquan/client';
import { parseMoney, t } from '../../frame';
import { lineKindName } from '../../frame/custody';
import { officesWith } from '../../frame/offices';
import type { Payout, Row } from '../../shared/accounts/custody';
import {
  action,
  answersTo,
  reasonField,
  sumAnswer,
  sumField,
  type Answers,
  type Field,
  type Form,
} from '../../shared/forms/form';
import { runJob, signPlan, type Plan } from './jobs';

/** A line with what only the bank's own files say about it. */
export type Line = Row<'number' | 'day' | 'amount', 'name' | 'account' | 'text' | 'why' | 'suggested'>;

const payoutsIn = (typed: string) => [...new Set(typed.toUpperCase().match(/TX\d+/g))].sort();

const checkLine = (answer: string) =>
  !/^[1-9]\d{0,14}$/.test(answer) && t('请填写流水的序号。', 'Enter the number of a line.');

function meaningFields(isDebit: boolean, suggested?: string): Field[] {
  const usual = isDebit ? ['LINE_PAYOUT'] : ['LINE_DEPOSIT', 'LINE_PAYOUT_RETURNED'];
  const kinds = [...usual, 'LINE_OWN', 'LINE_BY_HAND', 'LINE_REVERSAL'];
  return [
    {
      name: 'kind',
      label: t('款项性质', 'What it is'),
      choices: kinds.map((value) => ({ value, label: lineKindName(value) })),
      initial: isDebit ? '' : 'LINE_DEPOSIT',
    },
    {
      name: 'member',
      kind: 'party',
      label: t('会员', 'Member'),
      initial: suggested,
      asked: ({ kind }) => kind === 'LINE_DEPOSIT',
    },
    {
      name: 'payouts',
      label: t('出金编号', 'Payout numbers'),
      asked: ({ kind }) => kind.startsWith('LINE_PAYOUT'),
      check: (answer) => !payoutsIn(answer).length && t('请从“出金”栏复制编号。', 'Copy them from the tab Payouts.'),
    },
    {
      name: 'reverses',
      kind: 'number',
      label: t('被冲正流水的序号', 'Line that it reverses'),
      asked: ({ kind }) => kind === 'LINE_REVERSAL',
      check: checkLine,
    },
  ];
}

const officeField = (): Field => ({
  name: 'office',
  kind: 'party',
  label: t('会签机构', 'Second office'),
  initial: officesWith('INFORMATISATION_AUTHORITY')[0],
});

/** `bank` is the dismissed bank at which the line waits. */
export const assignLine = (currency: string, { number, amount, suggested }: Omit<Line, 'day'>, bank?: string) =>
  action(t('认定', 'Assign'), () => ({
    fields: [...meaningFields(amount.startsWith('-'), suggested), ...(bank ? [officeField()] : [])],
    signers: bank ? ({ office }: Answers) => [office] : undefined,
    operations({ kind, member, payouts, reverses }) {
      const meaning = { kind, member, payouts: payoutsIn(payouts), reverses: reverses || '0' } as wire.LineMeaning;
      return [{ resolve_line: { currency, line: number, meaning, bank } }];
    },
  }));

export const returnLine = (currency: string, { number }: Line) =>
  action(t('退回付款人', 'Return to the payer'), async () => {
    await signPlan(await runJob<Plan>('return', currency, { line: number }));
  });

export const splitLine = (currency: string, number: string) =>
  action(t('拆分或合并', 'Divide or join'), () => {
    let plan: Plan;
    return {
      note: t(
        '各部分重新挂账，差额自成一笔。理由将记入账本，请勿填写付款人。',
        'Each part waits as a line of its own, and so does any rest. The ledger keeps the reason, so name no payer.',
      ),
      fields: [
        {
          name: 'line',
          label: t('与之合并的流水序号', 'Line to join with it'),
          optional: true,
          many: true,
          check: checkLine,
        },
        { ...sumField(currency, t('其中一部分的金额', 'Sum of a part')), optional: true, many: true },
        reasonField(),
      ],
      async prepare(answers: Answers) {
        const lines = [number, ...answersTo(answers, 'line')].map(String);
        const parts = answersTo(answers, 'price').map((sum) => parseMoney(sum, currency)?.amount ?? '');
        plan = await runJob<Plan>('split', currency, { lines, parts, reason: answers.reason });
      },
      operations: () => plan.operations,
    };
  });

function correctionForm(currency: string, fields: Field[], credit: (answers: Answers) => wire.CorrectCredit): Form {
  return {
    note: t(
      '每笔入账只能更正一次，会员可以申诉。理由将记入账本，请勿填写账号或付款人姓名。',
      'A credit can be corrected once, and the member can appeal. The reason goes on the ledger, so leave out account numbers and payers’ names.',
    ),
    fields: [...fields, officeField(), reasonField()],
    signers: ({ office }) => [office],
    operations: (answers) => [
      {
        correct_credit: {
          money: parseMoney(answers.price ?? '', currency),
          ...credit(answers),
          reason: answers.reason,
        },
      },
    ],
  };
}

export const correctLine = (line: string, credited: decoded.Money) =>
  action(t('更正', 'Correct'), () => {
    const sum = sumField(credited.currency, t('扣回金额', 'Sum to take back'), credited.amount);
    return correctionForm(credited.currency, [{ ...sum, initial: sumAnswer(credited) }], () => ({ line }));
  });

/** For a payout that was marked as failed, although its money had left. */
export const correctFailure = ({ payout, currency, amount }: Payout) =>
  action(t('更正为已汇出', 'It was paid after all'), () =>
    correctionForm(currency, [], () => ({ payout, money: { currency, amount } })),
  );

export const correctByHand = (currency: string) =>
  action(t('更正手工入账', 'Correct a credit made by hand'), () =>
    correctionForm(
      currency,
      [
        { name: 'reference', label: t('银行流水号', 'Booking number') },
        sumField(currency, t('扣回金额', 'Sum to take back')),
      ],
      ({ reference }) => ({ reference }),
    ),
  );
