// Payouts and sales that wait for a signature.
import type { wire } from '@sanquan/client';
import { hasPassed, t } from '../../frame';
import type { Action } from '../../shared/forms/form';
import { answerDraft } from '../../shared/governance/decisions';
import { loadList, myId } from '../../shared/records/records';

interface Draft {
  id: string;
  submitter: string;
  signed: string[];
  draft: Required<wire.SubmitDraft>;
}

export type Deal = Draft & Pick<wire.Operation, 'redeem_money' | 'trade_ownership'> & { missing: string[] };

/** Other drafts are on the desk. */
export async function loadDeals(): Promise<Deal[]> {
  return (await loadList<Draft>('/v1/drafts', 'drafts'))
    .filter(({ draft }) => draft.operations.length === 1 && !hasPassed(draft.expires_ms))
    .map((one) => ({
      ...one,
      ...one.draft.operations[0],
      missing: one.draft.signers.filter((id) => !one.signed.includes(id)),
    }))
    .filter((deal) => deal.redeem_money ?? deal.trade_ownership);
}

export function dealActions({ id, submitter, missing, trade_ownership: sale }: Deal): Action[] {
  const [sign, cancel] = answerDraft(id);
  if (!missing.includes(myId())) return submitter === myId() ? [{ ...cancel, label: t('撤回', 'Take back') }] : [];
  return [{ ...sign, label: sale ? t('同意转让', 'Agree to the sale') : t('确认出金', 'Confirm the payout') }, cancel];
}
