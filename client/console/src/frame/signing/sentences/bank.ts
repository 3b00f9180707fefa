// The custody account: its statement, members' payouts, the day's result and corrections.
import type { api, decoded } from '@sanquan/client';
import { dayText, lineKey } from '../../custody';
import { count, money } from '../../format';
import { t } from '../../language';
import { correctionDeed } from './corrections';
import type { Wordings } from './deed';
import { named } from './marks';
import type { Reading } from './reading';

const readLine = ({ currency, line, bank }: decoded.ResolveLine, read: Reading) =>
  read.record<api.BankLineRecord>(t('银行流水', 'statement line'), lineKey(currency, bank || read.actor, line));

async function meaningText(meaning: decoded.LineMeaning | undefined, read: Reading): Promise<string> {
  switch (meaning?.kind) {
    case 'LINE_DEPOSIT': {
      const who = await read.name(meaning.member);
      return t(`${who}的入金`, `a deposit of ${who}`);
    }
    case 'LINE_PAYOUT': {
      const n = count(meaning.payouts.length);
      return t(`已汇出的 ${n} 笔出金`, n === '1' ? 'a payout that was made' : `${n} payouts that were made`);
    }
    case 'LINE_PAYOUT_RETURNED':
      return t('被退汇的出金', 'a payout that came back');
    case 'LINE_REVERSAL':
      return t(`对第 ${meaning.reverses} 笔流水的冲正`, `the reversal of line ${meaning.reverses}`);
    case 'LINE_OWN':
      return t('银行自有收支', 'the bank’s own money');
    case 'LINE_BY_HAND':
      return t('已手工记账的款项', 'money that was booked by hand');
    case 'LINE_SENT_BACK':
      return t('应退回付款人的款项', 'money that goes back to its payer');
    default:
      return t('待人工处理的款项', 'money that waits for a person');
  }
}

type Line = decoded.BookLine | decoded.ResolveLine;

async function lineDeed({ currency, line, meaning }: Line, amount: string, read: Reading) {
  const [sum, what] = [money(amount, currency), await meaningText(meaning, read)];
  return {
    does: t(`将第 ${line} 笔流水（${sum}）记为${what}`, `book line ${line} (${sum}) as ${what}`),
    money: { currency, amount },
  };
}

export const bankWordings = {
  open_custody({ currency, account_name, account_number, branch, opening, day }) {
    const [name, number, place] = [account_name, account_number, branch].map(named);
    const sum = money(opening, currency);
    return {
      does: t(
        `公布存管账户：户名${name}，账号 ${number}，开户行${place}`,
        `publish the custody account ${number} of ${name} at ${place}`,
      ),
      notes: [
        t('全体会员将向此账户汇入资金', 'Every member is told to pay into this account'),
        t(`首笔流水之前的余额为 ${sum}`, `Its balance before the first line is ${sum}`),
        day > 0 && t(`流水自 ${dayText(day)} 起记账`, `Its lines are booked from ${dayText(day)}`),
      ],
    };
  },
  async book_line(entry, read) {
    const deed = await lineDeed(entry, entry.change, read);
    if (!entry.amendment) return deed;
    const reason = named(entry.amendment.reason);
    return {
      ...deed,
      notes: [
        t(`此为调账，监管方可见，理由：${reason}`, `The regulator sees this amendment, and its reason: ${reason}`),
      ],
    };
  },
  resolve_line: async (entry, read) => lineDeed(entry, (await readLine(entry, read)).open, read),
  async register_account({ bank, account }, read) {
    if (!account) return t('撤回尚未生效的收款账户变更', 'withdraw the change of the account for payouts');
    const who = bank ? await read.name(bank) : t('结算银行', 'the settlement bank');
    return {
      does: t(`向${who}登记出金的收款账户`, `register an account for payouts with ${who}`),
      notes: [
        t('账本只记录账户的指纹，不记录账号', 'The ledger keeps the account’s fingerprint, and not its number'),
        t(
          '首次登记立即生效，变更须待等待期满',
          'The first account counts at once, and a change after a waiting period',
        ),
      ],
    };
  },
  request_payout: ({ money: sum }) => ({
    does: t(`申请将 ${money(sum)} 汇至已登记的收款账户`, `ask for ${money(sum)} to be paid to the registered account`),
    notes: [
      t(
        '该款项立即从余额中扣除；银行制作付款文件前可以撤销',
        'The sum leaves the balance at once. The payout can be cancelled until the bank puts it into a file',
      ),
    ],
    money: sum,
  }),
  file_payouts: ({ file, payouts: { length } }) => ({
    does: t(
      `将 ${count(length)} 笔出金列入第 ${file} 号付款文件`,
      `put ${length === 1 ? 'one payout' : `${count(length)} payouts`} into payout file ${file}`,
    ),
    notes: [t('此后会员不能再撤销', 'Members can no longer cancel what is in a file')],
  }),
  async end_payout({ payout, paid }, read) {
    const { member, money: amount } = await read.record<api.PayoutRecord>(t('出金', 'payout'), `payout/${payout}`);
    const [sum, who] = [money(amount), member ? await read.party(member) : t('原付款人', 'the original payer')];
    if (paid)
      return {
        does: t(`认定 ${sum} 已汇给${who}`, `find that ${sum} was paid to ${who}`),
        notes: [t('该款项不再退回余额', 'Nothing returns to the balance')],
      };
    return {
      does:
        member === read.actor
          ? t(`撤销 ${sum} 的出金申请`, `cancel the payout of ${sum}`)
          : t(`认定汇给${who}的 ${sum} 未能汇出`, `state that the payout of ${sum} to ${who} has failed`),
      notes: [
        member
          ? t('该款项退回余额', 'The sum returns to the balance')
          : t('该笔流水重新等待处理', 'The line waits again'),
      ],
    };
  },
  close_bank_day({ currency, day, balance }) {
    const [sum, date] = [money(balance, currency), dayText(day)];
    return {
      does: t(
        `确认存管账户 ${date} 的日终余额为 ${sum}`,
        `confirm that the custody account held ${sum} at the end of ${date}`,
      ),
      notes: [t('监管部门将看到对账结果，如有缺口将收到预警', 'The regulator sees the result, and any shortfall')],
    };
  },
  correct_credit: correctionDeed,
  async settle_debt({ member, currency }, read) {
    const [account, code] = [await read.account(member), named(currency)];
    return {
      does: t(`从${account}清偿对银行的 ${code} 欠款`, `repay the ${code} debt to the bank from ${account}`),
      notes: [t('清偿以可用余额为限', 'No more than the free balance is taken')],
    };
  },
} satisfies Partial<Wordings>;
