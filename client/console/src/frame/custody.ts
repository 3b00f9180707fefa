// Days and statement lines of a custody account, as ledger/codec/bank.proto counts and names them.
import { t } from './language';

const DAY_MS = 86_400_000;
const CHINA_MS = 8 * 3_600_000;

/** The ledger counts days from 1970, and people read 2026-11-02. */
export const dayText = (day: number) => new Date(day * DAY_MS).toISOString().slice(0, 10);
export const dayNumber = (written: string) => Date.parse(written) / DAY_MS;
export const dayInChina = (ms: number) => dayText(Math.floor((ms + CHINA_MS) / DAY_MS));

export const lineKey = (currency: string, bank: string, line: string) =>
  `bank-line/${currency}/${bank}/${line.padStart(20, '0')}`;

export function lineKindName(kind = ''): string {
  const names: Record<string, string> = {
    LINE_DEPOSIT: t('入金', 'Deposit'),
    LINE_PAYOUT: t('出金已汇出', 'Payout made'),
    LINE_PAYOUT_RETURNED: t('出金退汇', 'Payout returned'),
    LINE_REVERSAL: t('冲正', 'Reversal'),
    LINE_OWN: t('银行自有收支', 'The bank’s own'),
    LINE_BY_HAND: t('已手工记账', 'Booked by hand'),
    LINE_SENT_BACK: t('退回付款人', 'Back to the payer'),
  };
  return names[kind] ?? t('待人工处理', 'Waits for a person');
}
