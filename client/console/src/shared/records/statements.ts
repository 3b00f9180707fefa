// The node's answer for a statement.
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { get, status } from '../../frame';

/** An exchange or a bank closes a request on this form. */
export const ANSWER_FORM = 'account-decision';
export const hasRequests = computed(() => (status.value?.rules ?? 1) >= 3);

export type Statement = api.StatementEntry;

export const loadStatement = (id: string) => get<api.SignedStatement>(`/v1/statements/${encodeURIComponent(id)}`);

/** A list repeats its field, and what is empty is left out. */
export const valuesOf = (fields: Record<string, string | string[] | undefined>) =>
  Object.entries(fields).flatMap(([name, given]) => [given].flat().flatMap((value) => (value ? { name, value } : [])));
