// A mandate lets an exchange buy or sell whole assets in the grantor's name, within limits.
import type { api, decoded } from '@sanquan/client';
import { hasPassed, parseMoney, status, t } from '../../frame';
import { action, daysField, inDays, just, makeReference, priceField, type Field, type Form } from '../forms/form';
import { loadRecord, loadRecords, myId } from '../records/records';
import { officeField } from './requests';

export type Mandate = api.MandateRecord & {
  id: string;
  terms: decoded.GrantMandate;
  budget?: decoded.MandateTotal;
};

const limit = (name: string, label: string): Field => ({ ...priceField('CNY', label), name });

/** Without an asset, the mandate covers all of them. */
function mandateForm(side: 'buy' | 'sell', asset?: string): Form {
  const reference = makeReference();
  const highest = limit('highest', t('每笔最高价', 'Highest price of one sale'));
  // A total came with rules version 2.
  const total = (status.value?.rules ?? 1) >= 2 ? [limit('total', t('累计最高金额', 'Most to spend in all'))] : [];
  const amount = (yuan?: string) => (yuan ? parseMoney(yuan) : undefined);
  return {
    note: t(
      '在以下限额内，交易中心无须再征得贵方同意即可成交。贵方可随时撤销委托。',
      'Within these limits the exchange trades without asking you again. You can revoke the mandate at any time.',
    ),
    fields: [
      ...(side === 'buy' ? [highest, ...total] : [limit('lowest', t('每笔最低价', 'Lowest price')), highest]),
      daysField('days', t('委托期限', 'Term'), 30, 364),
      officeField('EXCHANGE', t('交易中心', 'Exchange')),
    ],
    operations: (answers) => [
      {
        grant_mandate: {
          reference,
          broker: answers.office,
          may_buy: side === 'buy',
          may_sell: side === 'sell',
          price_max: amount(answers.highest),
          price_min: amount(answers.lowest),
          total: amount(answers.total),
          assets: asset ? [asset] : [],
          valid_until_ms: inDays(answers.days),
        },
      },
    ],
  };
}

export const mandateToBuy = (asset?: string) =>
  action(t('委托买入', 'Give a mandate to buy'), () => mandateForm('buy', asset));
export const mandateToSell = (asset?: string) =>
  action(t('委托卖出', 'Give a mandate to sell'), () => mandateForm('sell', asset));
export const revokeMandate = (mandate: string) =>
  action(t('撤销委托', 'Revoke'), () => just({ revoke_mandate: { mandate } }));

/** The reader's mandates that are in force, with what is left of their totals. */
export async function loadMandates(): Promise<Mandate[]> {
  const [indexes, sums] = await Promise.all([
    loadRecords<api.MandateIndexRecord>(`mandates/${myId()}/`),
    loadRecords<api.MandateTotalsRecord>(`mandate-totals/${myId()}/`),
  ]);
  const totals = sums.flatMap(({ record }) => record.totals);
  const load = async (id: string) => ({
    ...(await loadRecord<Mandate>(`mandate/${id}`)),
    id,
    budget: totals.find(({ mandate }) => mandate === id),
  });
  const all = await Promise.all(indexes.flatMap(({ record }) => record.mandates).map(load));
  return all.filter(({ revoked_ms, terms }) => !Number(revoked_ms) && !hasPassed(terms.valid_until_ms));
}
