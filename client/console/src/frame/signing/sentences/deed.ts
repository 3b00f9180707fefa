// What one operation does, in the reader's language.
import type { decoded } from '@sanquan/client';
import type { Reading } from './reading';

/** So many deeds stand openly below a sentence. More are folded away. */
export const OPEN_DEEDS_MAX = 5;

export interface Deed {
  /** Follows "You" or "Lake Ferry will", and has no full stop. */
  does: string;
  /** Further sentences without their full stops. Empty ones are left out. */
  notes?: (string | false | undefined)[];
  /** The code of the asset, if the operation names one. */
  asset?: string;
  /** What a sum of such deeds adds up. */
  money?: decoded.Money;
  /** The values of a statement that the words leave out. */
  statement?: Pick<decoded.MakeStatement, 'form' | 'values'>;
  /** The deeds inside a draft. */
  drafted?: Deed[];
  /** It only accompanies the transaction's other deeds, so the sentence may leave it to the list below. */
  isAside?: boolean;
  /** The sentence has its very words, so the list below gives only its terms. */
  isSaid?: boolean;
}

export type Operations = Required<decoded.Operation>;
export type Wording<Fields> = (fields: Fields, read: Reading) => string | Deed | Promise<string | Deed>;
export type Wordings = { [Name in keyof Operations]: Wording<Operations[Name]> };
