// Where one edition of provided data comes from.
import type { api } from '@sanquan/client';
import { post, transact } from '../../../frame';
import type { NamedSource } from '../../../shared/downloads/arrival';
import type { Provision } from '../../../shared/provision/provision';
import { myId } from '../../../shared/records/records';

/** For a recipient. Without an edition, it is the newest. */
export const sourceOf = (
  { provider, asset, grant, content, edition, file_name }: Provision,
  named?: api.Edition,
): NamedSource => ({
  seller: provider,
  asset,
  grant,
  content: named?.content ?? content,
  edition: named?.number ?? edition,
  named,
  name: file_name,
});

/** A platform signs once for each edition that it has, so that the owner's trace shows it. */
export async function confirmReceipt({ entrusting, grant, edition }: Provision, number = edition || 1): Promise<void> {
  if (!entrusting) return;
  const operations = [
    { record_use: { grant, action: 'AGGREGATE', count: '1', reference: `fetched/${grant}/${number}` } },
  ];
  const dryRun = await post<api.DryRun>('/v1/transactions:dry-run', { sender: myId(), operations }).catch(
    () => undefined,
  );
  if (dryRun?.accepted !== false) await transact(operations);
}

export const editionPath = ({ asset, file_name }: Provision, { number, name }: api.Edition) =>
  `/open/${asset}/editions/${number}/${encodeURIComponent(name || file_name || asset)}`;
