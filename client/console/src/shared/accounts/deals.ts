// Payouts, corrections and sales that wait for a signature.
import type { api, wire, Having } from '@sanquan/client';
import { hasPassed, t } from '../../frame';
import type { Action } from '../forms/form';
import { answerDraft } from '../governance/decisions';
import { loadList, myId } from '../records/records';
import { ANSWER_FORM } from '../records/statements';

type Draft = Having<api.Draft, 'signed'>;

export type Deal = Draft &
  Pick<wire.Operation, 'redeem_money' | 'correct_credit'> & { sale?: wire.OrderOwnership; missing: string[] };

/** A payout's draft also closes the request for it. */
export const closedRequest = ({ make_statement }: wire.Operation) =>
  make_statement?.form === ANSWER_FORM ? make_statement.answers : undefined;

async function readDeals(): Promise<Deal[]> {
  return (await loadList('/v1/drafts', (page: api.DraftPage) => page.drafts as Draft[]))
    .filter(({ draft }) => draft.operations.slice(1).every(closedRequest) && !hasPassed(draft.expires_ms))
    .map((one) => ({
      ...one,
      ...one.draft.operations[0],
      sale: one.draft.operations[0].trade_ownership ?? one.draft.operations[0].order_ownership,
      missing: one.draft.signers.filter((id) => !one.signed.includes(id)),
    }))
    .filter((deal) => deal.redeem_money ?? deal.correct_credit ?? deal.sale);
}

let reading: Promise<Deal[]> | undefined;

/** Other drafts are in the inbox. The rows of a list ask together, and share one answer. */
export function loadDeals(): Promise<Deal[]> {
  return (reading ??= readDeals().finally(() => (reading = undefined)));
}

export function dealActions({ id, submitter, missing, sale, correct_credit }: Deal): Action[] {
  const [sign, cancel] = answerDraft(id);
  const label = t('撤回', correct_credit ? 'Drop the request' : 'Take back');
  if (!missing.includes(myId())) return submitter === myId() ? [{ ...cancel, label }] : [];
  if (correct_credit) return [{ ...sign, label: t('会签', 'Co-sign') }, cancel];
  return [{ ...sign, label: sale ? t('同意转让', 'Agree to the sale') : t('确认出金', 'Confirm the payout') }, cancel];
}
