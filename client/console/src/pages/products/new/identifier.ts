// Finds the data that has a registration's identifier already.
import type { api, wire } from '@sanquan/client';
import type { Ref } from 'vue';
import { post, t } from '../../../frame';
import { myId } from '../../../shared/records/records';

/** Whoever brings next month's file needs a way on, and the ledger would only refuse. */
export async function requireNewIdentifier(registration: wire.Operation, registered: Ref<string | undefined>) {
  const dryRun = { sender: myId(), operations: [registration] };
  // The signing dialogue explains every other failure.
  const tried = await post<api.DryRun>('/v1/transactions:dry-run', dryRun).catch(() => undefined);
  const refusal = tried?.receipt.results.find(({ code }) => code === 'DUPLICATE_DATASET');
  registered.value = refusal?.facts?.find(({ name }) => name === 'asset')?.value;
  if (registered.value)
    throw new Error(
      t(
        '该内部编号已登记。请更新下方的数据；如果是另一份数据，请换一个编号。',
        'This number is already registered. Update the data below, or give other data another number of your own.',
      ),
    );
}
