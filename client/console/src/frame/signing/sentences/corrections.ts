// A bank's correction of a credit. The operation names only the credit, so the member is read from that.
import type { api, decoded } from '@sanquan/client';
import { lineKey } from '../../custody';
import { dateTime, money } from '../../format';
import { t } from '../../language';
import { hasRules5 } from '../../state';
import type { Deed } from './deed';
import type { Reading } from './reading';

type Credit = api.CreditRecord | undefined;

function creditKey(
  { money: sum, line, payout, reference, bank: former }: decoded.CorrectCredit,
  sender: string,
): string {
  const bank = former || sender;
  if (Number(line)) return lineKey(sum?.currency ?? '', bank, line);
  return payout ? `payout/${payout}` : `credit/${bank}/${reference}`;
}

/** The second office may not read the bank's records, so the node shows it the credit beside the draft. */
async function readCredit(key: string, read: Reading): Promise<Credit> {
  const what = t('入账记录', 'credit');
  for (const id of read.operations.flatMap((one) => (one.sign_draft ?? one.cancel_draft)?.draft ?? [])) {
    const { draft, submitter } = await read.draft(id);
    const at = draft.operations.findIndex(
      (one) => one.correct_credit && creditKey(one.correct_credit, submitter) === key,
    );
    if (at >= 0)
      return (await read.get<api.RecordPage>(what, '/v1/records?key=', `draft/${id}`)).records[0].credits?.[
        at
      ] as Credit;
  }
  return key.startsWith('credit/')
    ? read.record<Credit>(what, key)
    : (await read.record<api.BankLineRecord>(what, key)).credit;
}

export async function correctionDeed(terms: decoded.CorrectCredit, read: Reading): Promise<Deed> {
  const credit = await readCredit(creditKey(terms, read.actor), read);
  if (!credit?.member) throw new Error(t('账本中没有这笔入账。', 'The ledger has no such credit.'));
  const [account, time] = [await read.account(credit.member), dateTime(credit.time_ms)];
  const [sum, whole] = [money(terms.money), money(credit.money)];
  return {
    does: t(`从${account}扣回误入账的 ${sum}`, `take back a mistaken credit of ${sum} from ${account}`),
    notes: [
      t(`原入账 ${whole}，时间为 ${time}`, `The credit was ${whole}, made on ${time}`),
      terms.payout && t('原标记为失败的出金改记为已汇出', 'The payout that was marked as failed then counts as paid'),
      hasRules5() && t('余额不足的部分记为欠款', 'What the balance lacks becomes a debt'),
      t('扣回以现有余额为限，会员可以申诉', 'No more than the balance is taken, and the member can appeal'),
    ],
    money: terms.money,
  };
}

export async function correctionText(id: string, read: Reading): Promise<string> {
  const found = await read.record<api.CorrectionRecord>(t('入账更正', 'correction'), `correction/${id}`);
  const [sum, account] = [money(found.taken), await read.account(found.member)];
  return t(`从${account}扣回 ${sum} 的入账更正`, `the correction that took ${sum} from ${account}`);
}
