// Reads what the page of a record shows.
import type { api } from '@sanquan/client';
import { get, roleName, t } from '../../frame';
import type { Receipt } from '../../frame/signing/transact';

export interface Content {
  fields?: object;
  receipt?: Receipt;
  operations?: object[];
}

export async function loadContent(table: string, id: string): Promise<Content> {
  const escaped = encodeURIComponent(id);
  if (table === 'transaction') {
    const { height, receipt, transaction } = await get<api.Outcome>(`/v1/transactions/${escaped}`);
    return {
      fields: { height: height ?? t('尚未入账', 'Not in a block yet'), sender: transaction?.sender },
      receipt: receipt as Receipt | undefined,
      operations: transaction?.operations,
    };
  }
  if (table === 'block') return { fields: (await get<api.HeaderAnswer>(`/v1/headers/${escaped}`)).header };
  if (table === 'organisation') {
    const { organisation, roles } = await get<api.Organisation>(`/v1/organisations/${escaped}`);
    return { fields: { ...organisation, roles: roles.map(({ role }) => roleName(role)) } };
  }
  const key = `${table}/${id}`;
  const { records } = await get<api.RecordPage>('/v1/records', { key });
  const found = records.find((one) => one.key === key);
  if (!found) throw new Error(t('账本中没有这条记录。', 'The ledger has no such record.'));
  return { fields: found.record };
}
