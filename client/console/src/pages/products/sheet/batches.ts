// Tries out or registers many entries, a batch at a time. Each entry succeeds or fails alone.
import { SanquanError } from '@sanquan/client';
import { explain, t } from '../../../frame';
import { credentials } from '../../../frame/session';
import { connect } from '../../../frame/signing/keys';
import type { Receipt } from '../../../frame/signing/transact';
import { myId } from '../../../shared/records/records';
import type { Entry } from './entries';

const BATCH_ENTRIES_MAX = 100; // A node runs heavier dry runs one at a time.
const BATCH_CHARACTERS_MAX = 200_000;
const RETRIES_MAX = 30;
const RETRY_MS = 1000;

function batchesOf(entries: Entry[]): Entry[][] {
  const batches: Entry[][] = [];
  let characters = Infinity;
  for (const entry of entries) {
    if (characters > BATCH_CHARACTERS_MAX || batches.at(-1)!.length === BATCH_ENTRIES_MAX) {
      batches.push([]);
      characters = 0;
    }
    batches.at(-1)!.push(entry);
    characters += JSON.stringify(entry.operation).length;
  }
  return batches;
}

async function patiently<T>(ask: () => Promise<T>): Promise<T> {
  for (let retries = 0; ; retries++) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof SanquanError) || error.code !== 'RATE_LIMITED' || retries === RETRIES_MAX) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

function record(entry: Entry, result: Receipt['results'][number], passed: Entry['state']): void {
  entry.result = result;
  entry.state = result.code === 'OK' ? passed : result.code === 'DUPLICATE_DATASET' ? 'known' : 'refused';
  if (entry.state === 'registered') entry.asset = result.subject;
  if (entry.state === 'known') entry.asset = result.facts?.find(({ name }) => name === 'asset')?.value;
}

/** Marks the entries whose dataset an earlier release registered under another identifier. */
async function* recognise(entries: Entry[]): AsyncGenerator<number> {
  const dryRuns = entries.flatMap((entry) =>
    entry.earlier.map((operation) => ({ entry, dryRun: { ...entry, operation } })),
  );
  yield* send(
    dryRuns.map(({ dryRun }) => dryRun),
    'ready',
  );
  for (const { entry, dryRun } of dryRuns)
    if (dryRun.state === 'known' && dryRun.result) record(entry, dryRun.result, 'known');
}

/** Takes unchecked entries to `ready`, or ready ones to `registered`. Yields the fraction done before each batch. */
export async function* advance(entries: Entry[], goal: 'ready' | 'registered'): AsyncGenerator<number> {
  if (goal === 'ready') yield* recognise(entries);
  yield* send(entries, goal);
}

async function* send(entries: Entry[], goal: 'ready' | 'registered'): AsyncGenerator<number> {
  const [sender, { signer }] = [myId(), credentials.value!];
  const client = (await connect()).as(sender, signer);
  const batches = batchesOf(entries.filter(({ state }) => state === (goal === 'ready' ? 'unchecked' : 'ready')));
  for (const [done, batch] of batches.entries()) {
    yield done / batches.length;
    const built = await client.build(
      batch.map(({ operation }) => operation),
      { mode: 'INDEPENDENT' },
    );
    const answer =
      goal === 'ready'
        ? await patiently(() => client.dryRun(built))
        : await client.submit(await built.sign(signer), { wait: 'sealed' });
    const { code, results } = answer.receipt as Receipt;
    if (results?.length !== batch.length) throw new Error(explain(code));
    batch.forEach((entry, index) => record(entry, results[index], goal));
    // Each batch is tried alone, so a quota shows only now. Going on would fill the ledger with refusals.
    if (goal === 'registered' && done + 1 < batches.length && batch.some(({ state }) => state === 'refused')) {
      throw new Error(
        t(
          '账本拒绝了部分已通过检查的行，其余各行未提交。',
          'The ledger refused rows that had passed the check, so the rest were not sent.',
        ),
      );
    }
  }
}
