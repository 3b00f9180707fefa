// The second transaction of one confirmation: it is put into words with the first, and sent once that has taken effect.
import type { Client, decoded, Operation, Transaction } from '@sanquan/client';
import { meaningOf, type Meaning } from './sentences';
import type { Reading } from './sentences/reading';
import type { Sequel } from './transact';

export interface ShownSequel {
  meaning: Meaning;
  operations: decoded.Operation[];
  /** SECURITY: the operations that were shown. Only the id may differ, as when another asset took the expected code. */
  naming(subject: string): Operation[];
}

/** `expected` is the id that a dry run of the `first` transaction created. */
export async function showSequel(
  client: Client,
  first: Transaction,
  sequel: Sequel,
  expected: string,
  read: Reading,
): Promise<ShownSequel | undefined> {
  const shown = JSON.stringify(sequel.operations(expected));
  const naming = (subject: string): Operation[] =>
    JSON.parse(shown, (name, value) => {
      if (['asset', 'grant'].includes(name) && value === expected) return subject;
      return name === 'subject' && value === `asset/${expected}` ? `asset/${subject}` : value;
    });
  if (!naming(expected).length) return undefined;
  const { sender, operations } = first.content;
  const { content } = await client.build(naming(expected), { sender });
  return { naming, operations: content.operations, meaning: await meaningOf(content, read.within(sender, operations)) };
}
