// Sorts the effective states of an asset into usable, stopped and not yet certified.
const USABLE = ['ASSET_CERTIFIED', 'ASSET_CHANGED', 'ASSET_TRANSFERRED'];
const PENDING = ['ASSET_DRAFT', 'ASSET_SUBMITTED', 'ASSET_UNDER_REVIEW', 'ASSET_PUBLIC_NOTICE'];

export function toneOf(status?: string): 'good' | 'warn' | 'bad' {
  if (status === undefined || PENDING.includes(status)) return 'warn';
  return USABLE.includes(status) ? 'good' : 'bad';
}
