// Collects the vouchers for a proof of a right, and leaves out each one that would show another customer.
import { shownKeys, verifyVoucher, type wire } from '@sanquan/client';
import { Problem } from '../../frame';
import { chain, prove } from '../vouchers/prove';
import type { Answer } from './proof-claim';

// BOUND: more would not fit on one sheet of paper.
const GRANTS_MAX = 3;
const TELLING_KEY = /^(right|revocation|stops|freeze)\//;
/** An id of the network's own, or the shape of a social credit code. An asset's code has its sector's letter earlier. */
const ORGANISATION = /^(X-.+|..\d{6}.{10})$/;

/**
 * SECURITY: a state proof shows the keys beside its own, and the key beside a holder's is the next customer's.
 * Other tables beside the enclosed records show only that somebody is a member or has an account.
 */
const namesThirdParty = (voucher: Uint8Array, { asset, holder }: Answer) =>
  shownKeys(voucher)
    .filter((key) => TELLING_KEY.test(key))
    .flatMap((key) => key.split('/'))
    .some((id) => id !== holder && id !== asset && ORGANISATION.test(id));

export async function gatherEvidence(answer: Answer) {
  const { asset, holder, edition, height, grants } = answer;
  const vouchers = [await prove('checkpoint', { at: height })];
  // The next block shows that this one was the last.
  if (answer.isNextProvable) vouchers.push(await prove('checkpoint', { at: height + 1 }));
  const asked = new Set<string>();
  let hidden = 0;

  /** Returns the record, unless it is absent, forbidden or asked for again. */
  async function add<T>(key: string): Promise<T | undefined> {
    if (asked.has(key)) return undefined;
    asked.add(key);
    const absenceMatters = key.startsWith('right/');
    const voucher = await prove('state', { key, at: height }).catch((error: unknown) => {
      if (!(error instanceof Problem && error.code === 'FORBIDDEN')) throw error;
      if (absenceMatters || !error.detail.includes('no such record')) hidden++;
    });
    if (!voucher) return undefined;
    const { fact } = verifyVoucher(voucher, chain());
    if (fact.key !== key) throw Object.assign(new Error(`the voucher is not of ${key}`), { code: 'PROOF_INVALID' });
    if (fact.kind !== 'held-at' && !absenceMatters) return undefined;
    if (namesThirdParty(voucher, answer)) hidden++;
    else vouchers.push(voucher);
    return fact.value as T | undefined;
  }

  const keys = [`asset/${asset}`, `dataset/${asset}`, `organisation/${holder}`, `edition/${asset}/${edition}`];
  for (const key of [...keys, `freeze/asset/${asset}`, `stops/asset/${asset}`]) await add(key);
  if (!grants.length) await add(`right/${asset}/${holder}`);
  for (const id of grants.slice(0, GRANTS_MAX)) {
    const order = (await add<wire.GrantRecord>(`grant/${id}`))?.order;
    const price = order && (await add<wire.OrderRecord>(`order/${order}`))?.price;
    if (price) for (const key of [`currency/${price.currency}`, `refund/${order}`, `deposit/${order}`]) await add(key);
  }
  return { vouchers, hidden, others: Math.max(grants.length - GRANTS_MAX, 0) };
}
