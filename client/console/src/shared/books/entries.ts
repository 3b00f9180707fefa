// A line of the statement, and the name of what it books.
import { t, word } from '../../frame';

export const PARTS = ['gross', 'fee', 'tax', 'shares', 'net', 'cost'] as const;

type Cells<Name extends string> = Partial<Record<Name, string>>;
export type Entry = { entry: string } & Cells<'entry_zh' | 'kind'>;
export type Line = Entry &
  Cells<'time' | 'counterparty' | 'asset' | 'reference' | 'transaction' | 'order' | 'order_reference' | 'calls'> &
  Cells<'currency' | 'debit' | 'credit' | 'balance' | 'licence_from' | 'licence_until' | (typeof PARTS)[number]>;

const ENGLISH: Record<string, string | undefined> = {
  opening: 'Opening balance',
  closing: 'Closing balance',
  issue: 'Deposit',
  redemption: 'Withdrawal',
  prepayment: 'Paid into escrow',
  'prepayment-returned': 'Returned from escrow',
  use: 'Paid use',
};

export const isBalance = ({ entry }: { entry?: unknown }) => entry === 'opening' || entry === 'closing';

export function entryName({ entry, entry_zh, kind }: Entry): string {
  if (kind === 'meter' && entry === 'prepayment') return t('预存调用费', 'Deposit for calls');
  if (kind === 'meter' && entry === 'prepayment-returned') return t('退还预存款', 'Deposit for calls returned');
  return t(entry_zh ?? word(entry), ENGLISH[entry] ?? word(entry));
}
