// What all pages know about the ledger and the reader.
import type { api } from '@sanquan/client';
import { computed, ref, shallowRef } from 'vue';

export type NodeStatus = api.NodeStatus;

export type Genesis = api.Genesis;

export const status = shallowRef<NodeStatus>();
export const genesis = shallowRef<Genesis>();
export const me = shallowRef<{ id: string; roles: string[] }>();
/** Rises when pages should read again: after the reader's own transaction, and when a node returns. */
export const revision = ref(0);

// Every poll replaces `status`. A useLoad that read these from it would start again each time, and a slow one would never end.
const rules = computed(() => status.value?.rules ?? 1);
export const chainId = computed(() => status.value?.chain_id);

/** Deposits, referrals, required sealing and the sale with delivery begin with rules version 4. */
export const hasRules4 = () => rules.value >= 4;
/** Calendars, accounts of orders, commitments and debts begin with rules version 5. */
export const hasRules5 = () => rules.value >= 5;
/** Data without a price, and applications for it, begin with rules version 6. */
export const hasRules6 = () => rules.value >= 6;
