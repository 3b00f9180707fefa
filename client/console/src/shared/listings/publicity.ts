// A seller's choice whether visitors see its listings of a public asset.
import type { wire } from '@sanquan/client';
import { computed } from 'vue';
import { status } from '../../frame';

const FIRST_RULES = 3;

/** Under earlier rules, visitors see every listing of a public asset. */
export const hasPublicListings = computed(() => (status.value?.rules ?? 1) >= FIRST_RULES);

/** It names the asset, so it can share a transaction with the listing, whose id is not known yet. */
export const publicListing = (asset: string, isPublic: boolean): wire.Operation => ({
  make_statement: {
    form: 'public-listing',
    subject: `asset/${asset}`,
    values: [{ name: 'public', value: isPublic ? 'yes' : 'no' }],
  },
});
