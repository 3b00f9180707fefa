// What a key began that acts later. It ends with that key, unless an administrator keeps it.
import type { api, wire } from '@sanquan/client';
import { get, hasRules5 } from '../../../frame';
import { myId } from '../../../shared/records/records';

export type Commitment = api.Commitment;
export type Commitments = Pick<api.Commitments, 'commitments' | 'complete'>;

const KEPT_PER_OPERATION = 64;

/** Those of the reader's organisation, or only of one of its keys. */
export const loadCommitments = async (key?: string): Promise<Commitments> =>
  hasRules5()
    ? get<api.Commitments>(`/v1/organisations/${encodeURIComponent(myId())}/commitments`, key ? { key } : undefined)
    : { commitments: [], complete: true };

export const keeping = (names: string[]): wire.Operation[] =>
  Array.from({ length: Math.ceil(names.length / KEPT_PER_OPERATION) }, (_, part) => ({
    keep_commitments: { commitments: names.slice(part * KEPT_PER_OPERATION, (part + 1) * KEPT_PER_OPERATION) },
  }));
