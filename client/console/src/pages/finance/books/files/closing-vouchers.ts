// The vouchers of a month's closing balances, checked against what the node's table says.
import { type api, verifyVoucher, type VerifiedVoucher, type wire } from '@sanquan/client';
import { get, getBytes, Problem, status, t, type Query } from '../../../../frame';

export type Balance = Record<'party' | 'state' | 'currency' | 'closing' | 'closing_height', string>;
export type Enclosure = VerifiedVoucher & { voucher: Uint8Array };

async function loadEnclosure(kind: 'state' | 'checkpoint', query: Query): Promise<Enclosure> {
  const voucher = await getBytes(`/v1/proofs/${kind}`, query);
  return { ...verifyVoucher(voucher, status.value?.chain_id ?? ''), voucher };
}

/** Nothing for a balance of zero whose proof would show a neighbour's account. */
async function loadAt({ party, currency, closing }: Balance, at: string): Promise<Enclosure | undefined> {
  const key = `balance/${party}/${currency}`;
  const found = await loadEnclosure('state', { key, at }).catch((error) =>
    closing === '0' && error instanceof Problem && error.status === 403 ? undefined : Promise.reject(error),
  );
  const { amount = '0' } = (found?.fact.value ?? {}) as wire.BalanceRecord;
  if (!found || (found.fact.key === key && found.fact.at === at && amount === closing)) return found;
  throw new Error(
    t(
      '凭证与节点报告的期末余额不符，未保存任何文件。',
      'The voucher does not show the closing balance that the node reported, so nothing was saved.',
    ),
  );
}

/** Only a later block proves a block's state, and none follows an empty one. The block before then has the same balance. */
async function loadClosing(balance: Balance): Promise<Enclosure | undefined> {
  const last = BigInt(balance.closing_height);
  if (!last)
    throw new Error(
      t('该月账本尚未启用，请选择之后的月份。', 'The ledger had not begun in this month. Choose a later one.'),
    );
  const atLast = () => loadAt(balance, String(last));
  const { height } = await get<api.NodeStatus>('/v1/status');
  return BigInt(height) > last ? atLast() : loadAt(balance, String(last - 1n)).catch(atLast);
}

/** Checkpoints follow the balances, because only they prove the date of a height. */
export async function loadClosingVouchers(balances: Balance[]): Promise<Enclosure[]> {
  const found = (await Promise.all(balances.map(loadClosing))).filter((one) => !!one);
  const heights = [...new Set(found.map(({ fact }) => fact.at))];
  return [...found, ...(await Promise.all(heights.map((at) => loadEnclosure('checkpoint', { at }))))];
}
