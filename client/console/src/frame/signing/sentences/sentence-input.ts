// What the sentence of one form is made from.
import type { decoded } from '@sanquan/client';
import type { Deed } from './deed';
import type { Reading } from './reading';

export interface SentenceInput {
  read: Reading;
  terms: decoded.MakeStatement;
  /** The subject and the addressees in words. */
  about: string;
  to: string;
  /** A value that was taken is not listed again below the sentence. */
  take(name: string): string;
}
export type Own = (input: SentenceInput) => string | Deed | undefined | Promise<string | Deed | undefined>;
