// The node's answer about an asset's way from its registration to a sale.
import type { decoded, RawSale } from '@sanquan/client';
import type { Text } from '../../frame';

export interface Step {
  step: string;
  state: 'done' | 'ready' | 'waiting' | 'later' | 'blocked';
  title: Text;
  sentence: Text;
  who: Text;
  by: string[];
  command?: string;
  not_before_ms?: string;
  operation?: decoded.Operation;
  refusal?: { code: string; would_pass?: { name: string; value: string }[] };
}

/** The answer of /v1/assets/{code}/steps. */
export interface Way extends Omit<RawSale, 'steps'> {
  seller: string;
  steps: Step[];
}
