// The node's answer for a statement.
import type { decoded } from '@sanquan/client';
import { get } from '../../frame';

export interface Statement {
  id: string;
  statement: decoded.StatementRecord & { terms: decoded.MakeStatement };
  status: string;
}

export const loadStatement = (id: string) => get<Statement>(`/v1/statements/${encodeURIComponent(id)}`);
