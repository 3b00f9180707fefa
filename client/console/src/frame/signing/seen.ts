// Binds an office's decisions to the assets that the dialogue shows, as `sanquan approve` does.
import { assetAsSeen, type decoded, type wire } from '@sanquan/client';
import { status } from '../state';
import type { Reading } from './sentences/reading';

const FIRST_SEEN_RULES = 3;

async function decisionOf(operation: wire.Operation, read: Reading) {
  const onAsset = operation.review_grading ?? operation.certify_asset ?? operation.record_review;
  if (onAsset) return { fields: onAsset, code: onAsset.asset ?? '' };
  const fields = operation.change_listing;
  if (fields?.change !== 'APPROVE' && fields?.change !== 'DELIST') return undefined;
  const { seller, terms } = await read.listing(fields.listing ?? '');
  return seller === read.actor ? undefined : { fields, code: terms.asset };
}

/** Fills in `seen`. The ledger then refuses a decision on an asset that changed after `read` fetched it. */
export async function addSeen(operations: wire.Operation[], read: Reading, onStep: () => void): Promise<void> {
  if ((status.value?.rules ?? 1) < FIRST_SEEN_RULES) return;
  const levels = new Map<string, decoded.Level | undefined>();
  for (const operation of operations) {
    const { register_asset, aggregate_assets, revise_dataset, amend_asset, process_asset } = operation;
    // These change what the digest covers, so the present records would be the wrong ones.
    if (register_asset ?? aggregate_assets ?? revise_dataset ?? amend_asset ?? process_asset) return;
    const decision = await decisionOf(operation, read);
    if (!decision) continue;
    const { asset, dataset, details, routes_seen } = await read.asset(decision.code);
    const level = levels.get(decision.code) ?? asset.level;
    if (operation.record_review && level === asset.level) decision.fields.seen ||= routes_seen;
    decision.fields.seen ||= assetAsSeen({ ...asset, level }, dataset.dataset, details?.description, status.value);
    if (operation.review_grading) levels.set(decision.code, operation.review_grading.level);
    onStep();
  }
}
