// What has happened to a listing, and what happens next.
import type { api, decoded } from '@sanquan/client';
import { type Beat, date, explain, get, lacksHistory, t } from '../../frame';
import { isStopped, type Listing } from '../../shared/records/records';
import { type JournalRow, rowsOf, type Sheet } from '../../shared/records/tables';

const CHANGES_MAX = 12;

/** The journal does not say which change it was, and not every reader may see the operation. */
interface Change {
  row: JournalRow;
  done?: decoded.ChangeListing | null;
}

function beatOf({ row, done }: Change): Beat {
  const titles: Record<string, string> = {
    APPROVE: t('审核通过', 'Approved'),
    PAUSE: t('暂停挂牌', 'Paused'),
    UNPAUSE: t('恢复挂牌', 'Resumed'),
    DELIST: t('摘牌', 'Delisted'),
    REVOKE_LISTING: t('撤销挂牌', 'Revoked'),
  };
  const title = titles[done?.change ?? ''] ?? t('变更挂牌状态', 'Changed');
  return { title, party: row.sender, ms: row.time, quote: done?.reason };
}

function nextOf(listing: Listing): Beat[] {
  const { seller, terms, effective_status: status } = listing;
  const until = date(terms.valid_until_ms);
  const end: Beat = { title: t(`${until}到期`, `Ends on ${until}`), state: 'later' };
  const now = (title: string, detail: string, party?: string): Beat[] => [{ title, detail, party, state: 'now' }, end];
  if (status === 'LISTING_EXPIRED') return [{ title: t('挂牌到期', 'Expired'), ms: terms.valid_until_ms }];
  if (isStopped(listing)) return now(t('暂不能下单', 'Stopped'), explain(listing.blocked_by ?? ''));
  if (status === 'COMPLIANCE_CHECK')
    return now(
      t('交易中心审核', 'The exchange checks it'),
      t('审核通过后即在商城展示。', 'It appears in the shop once it is approved.'),
      terms.exchange,
    );
  if (status === 'PAUSED')
    return now(t('等待恢复', 'Waiting to resume'), t('恢复之前无法下单。', 'Nobody can order until then.'), seller);
  if (status === 'LISTED')
    return now(t('在售', 'On sale'), t('新订单会出现在卖方的待办中。', "New orders appear in the seller's inbox."));
  return [];
}

/** The latest changes, oldest first. A node that keeps no history has none. */
export async function loadChanges({ id, terms }: Listing): Promise<Change[]> {
  const query = { asset: terms.asset, kind: 'listing', order: 'desc', limit: 500 };
  const sheet = await get<Sheet>('/v1/journal', query).catch((error) =>
    lacksHistory(error) ? undefined : Promise.reject(error),
  );
  const rows = rowsOf<JournalRow>(sheet, 'journal').filter(
    ({ subject, operation }) => subject === id && operation === 'change_listing',
  );
  const changes: Change[] = [];
  for (const row of rows.slice(0, CHANGES_MAX).reverse()) {
    const { transaction } = await get<api.Outcome>(`/v1/transactions/${row.transaction}`);
    changes.push({ row, done: transaction?.operations[Number(row.id.split('.')[2])]?.change_listing });
  }
  return changes;
}

export const storyOf = (listing: Listing, changes: Change[]): Beat[] => [
  { title: t('提交挂牌', 'Offered'), party: listing.seller, ms: listing.created_ms },
  ...changes.map(beatOf),
  ...nextOf(listing),
];
