// The node's answer for a statement.
import type { decoded } from '@sanquan/client';
import { computed } from 'vue';
import { get, status } from '../../frame';

/** An exchange or a bank closes a request on this form. */
export const ANSWER_FORM = 'account-decision';
export const hasRequests = computed(() => (status.value?.rules ?? 1) >= 3);

export interface Statement {
  id: string;
  statement: decoded.StatementRecord & { terms: decoded.MakeStatement };
  status: string;
}

export const loadStatement = (id: string) => get<Statement>(`/v1/statements/${encodeURIComponent(id)}`);
